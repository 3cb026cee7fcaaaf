import { formatMoment } from '#common/format/clock.ts';
import { capitalize, uncapitalize } from '#common/utils/text.ts';
import { isSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { nameFix, nameMove } from './actionPhrases.ts';
import { type Action, findReplacement } from './actions.ts';
import {
  describeAmount,
  describeContrast,
  describeDisplacement,
  describeHarm,
  joinSentences,
  nameHarm,
  nameTrouble,
} from './figurePhrases.ts';
import type { HarmFindings } from './findings.ts';
import {
  type Attempt,
  type Contrast,
  type Cure,
  type Effect,
  hasHelped,
  isAimedAt,
  isCompleteIdempotency,
} from './fixes.ts';
import type { Replays } from './replays.ts';
import { isHarm, isLevel, isTrouble } from './thresholds.ts';

/** A difference within chance can be large if both figures are small. */
const MAX_SMALL_SHARE = 1 / 3;

/** The summary's line about the fix: what was tried, when, and with what result. Unless that helped, the best fix follows. */
export function describeFixes(replays: Replays, findings: HarmFindings): string | undefined {
  const [attempt] = findings.attempts;
  if (attempt === undefined) return describeAlternative(replays, findings);
  const tried = `${nameAttempt(replays, attempt.action)} ${describeResult(replays, findings, attempt)}.`;
  const { cost } = attempt;
  const toldCost =
    findToldCost(findings) && (hasHelped(attempt) ? describeCost(attempt) : `It brought ${describeContrast(cost!)}.`);
  const isMisaimed = attempt.action.row !== undefined && !isAimedAt(replays, attempt.action.option, findings.outcome);
  const isUseless = attempt.verdict === 'unclear' || (attempt.verdict === 'worsened' && attempt.relief === undefined);
  const aim = isMisaimed && isUseless && describeAim(replays, attempt.action);
  return joinSentences(tried, toldCost || aim, !hasHelped(attempt) && describeAlternative(replays, findings));
}

/** The cost of the tried fix that this line names. */
export function findToldCost({ attempts: [attempt], outcome }: HarmFindings): Contrast | undefined {
  if (attempt?.verdict === 'cleared') return attempt.evidence.outcome === outcome ? attempt.cost : undefined;
  return attempt?.verdict === 'reduced' || attempt?.verdict === 'unclear' ? attempt.cost : undefined;
}

export const describeCost = ({ cost }: Pick<Effect, 'cost'>): string | undefined =>
  cost && `The cost: ${describeContrast(cost)}.`;

/** "“Health checks”, added at 8 s,". */
function nameAttempt(replays: Replays, action: Action): string {
  const name = capitalize(nameFix(replays, action));
  const when = formatMoment(action.atMicros);
  if (action.row === undefined) return name.endsWith(when) ? name : `${name} at ${when}`;
  const end = findReplacement(replays.actions, action);
  return end ? `${name}, in use from ${when} to ${formatMoment(end.atMicros)},` : `${name}, added at ${when},`;
}

/** It follows the fix's name. */
function describeResult(replays: Replays, findings: HarmFindings, attempt: Attempt): string {
  const { outcome } = findings;
  const { row, replaced } = attempt.action;
  const { amount } = replays.measure(outcome, replays.actual);
  const other = replays.measure(outcome, attempt.replay).amount;
  const otherwise = row && replaced && !isSwitch(row) ? `with “${replaced.label}”` : 'without it';
  const without = `${otherwise}, there would have been ${describeHarm(outcome, other)}`;
  const harm = nameHarm(outcome, amount);
  switch (attempt.verdict) {
    case 'prevented':
    case 'reduced':
      return `${describeReduction(replays, findings, attempt.action)}: ${without}`;
    case 'cleared': {
      const { outcome: cleared, amount: left, other: otherLeft } = attempt.evidence;
      const verb = replays.isOngoing ? 'now has' : 'ends with';
      const ending = `the run ${verb} ${describeAmount(cleared, left)} instead of ${formatOutcome(cleared, otherLeft)}`;
      return cleared === outcome ? `worked: ${ending}` : `didn’t clearly reduce ${harm}, but it did help: ${ending}`;
    }
    case 'postponed':
      return 'evidence' in attempt
        ? `mostly postponed ${harm}: ${without}, but ${describeDisplacement(attempt.evidence)}`
        : `mostly postponed ${harm} until after the end of the run`;
    case 'moved':
      return `only moved the problem: ${without}, but ${describeDisplacement(attempt.evidence)}`;
    case 'late':
      return `came too late, after ${isLevel(outcome) ? 'the peak' : harm}`;
    case 'worsened':
      if (attempt.relief === undefined) return `made this ${other === 0 ? 'possible' : 'worse'}: ${without}`;
      return `was a trade-off: ${without}, but ${describeHarm(attempt.relief.outcome, attempt.relief.other)}`;
    case 'pending':
    case 'unclear': {
      if (amount === other) return `didn’t reduce ${harm}`;
      const isSmall = Math.abs(amount - other) <= MAX_SMALL_SHARE * Math.max(amount, other);
      return `made ${isSmall ? 'only a small difference' : 'a difference that may be chance'}: ${without}`;
    }
  }
}

function describeReduction(replays: Replays, { outcome, continues, isEndedByFix }: HarmFindings, fix: Action): string {
  const { amount, series, peakMicros } = replays.measure(outcome, replays.actual);
  const harm = nameHarm(outcome, amount);
  if (isLevel(outcome)) return `limited ${harm}`;
  const isAfterOnset = isTrouble(outcome, series[replays.times.indexOf(fix.atMicros - 1)] ?? 0);
  const deadline = peakMicros > fix.atMicros ? ` by ${formatMoment(peakMicros)}` : '';
  if (isEndedByFix && isAfterOnset) return `put an end to ${harm}${deadline}`;
  const isInUse = findReplacement(replays.actions, fix) === undefined;
  return continues && isInUse ? `helped, but didn’t stop ${harm}` : `limited ${harm}`;
}

/** The counted harm that a fix is meant for, or else its control's problem. */
function describeAim({ run }: Replays, { row, option }: Action): string {
  const isAim = (harm: Outcome) => isHarm(harm) && !isLevel(harm) && option?.improves?.[0] === harm.id;
  const aim = run.playground.outcomes.find(isAim);
  return aim ? `It’s meant to prevent ${nameTrouble(aim)}.` : `It’s meant for ${row!.against}.`;
}

/** What would have helped, or that nothing would. */
function describeAlternative(replays: Replays, findings: HarmFindings): string | undefined {
  const { outcome, attempts, cures, falseCure, undone, isComplete } = findings;
  if (cures[0]) return joinSentences(describeCure(replays, findings, cures[0]), describeIdempotency(replays, findings));
  if (undone) {
    const { row, replaced } = undone.action;
    const setting = isSwitch(row!) ? replaced!.id : `at “${replaced!.label}”`;
    const rest = describeHarm(outcome, replays.measure(outcome, undone.replay).amount);
    return joinSentences(`With “${row!.label}” left ${setting}, there would have been ${rest}.`, describeCost(undone));
  }
  const { amount, end } = replays.measure(outcome, replays.actual);
  const harm = nameHarm(outcome, amount);
  const { cleanupButton } = replays.run.playground;
  const needsCleanup = outcome.describeRemaining !== undefined && end > 0 && attempts.length === 0;
  const cleanup = needsCleanup && cleanupButton && `“${cleanupButton.label}” ${uncapitalize(cleanupButton.sentence)}`;
  if (falseCure) {
    const deed = falseCure.verdict === 'moved' ? 'moved the problem' : `postponed ${harm}`;
    return joinSentences(`${nameMove(falseCure.move)} would mostly have ${deed}.`, cleanup);
  }
  if (attempts.length > 0) return isComplete ? 'No other fix clearly helps either.' : undefined;
  return joinSentences(isComplete && `We replayed the run with each fix, and none clearly reduces ${harm}.`, cleanup);
}

function describeCure(replays: Replays, { outcome, attempts: [attempt] }: HarmFindings, cure: Cure): string {
  const subject = nameCure(replays, cure, attempt);
  if (cure.verdict === 'pending') return `${subject} would pay off in the next ${formatMoment(replays.aheadMicros)}.`;
  const harm = nameHarm(outcome, replays.measure(outcome, replays.actual).amount);
  const { amount, end } = replays.measure(outcome, cure.replay);
  const lowered = amount === 0 ? `prevented ${harm}` : `cut ${harm} to ${formatOutcome(outcome, amount)}`;
  const result = cure.verdict === 'cleared' ? `left ${describeAmount(outcome, end)} at the end` : lowered;
  return joinSentences(`${subject} would have ${result}.`, describeCost(cure))!;
}

/** Idempotency removes duplicates whatever their cause, so the summary names it even if another fix does better here. */
function describeIdempotency(replays: Replays, { outcome, cures: [best, ...others] }: HarmFindings) {
  const cure = others.find((other) => isCompleteIdempotency(replays, outcome, other));
  if (cure === undefined || isCompleteIdempotency(replays, outcome, best!)) return undefined;
  const harm = nameHarm(outcome, replays.measure(outcome, replays.actual).amount);
  const also = replays.measure(outcome, best!.replay).amount === 0 ? 'also ' : '';
  return `${nameMove(cure.move)} would ${also}have prevented ${harm}.`;
}

function nameCure({ actions }: Replays, { move }: Cure, attempt: Attempt | undefined): string {
  if (attempt === undefined) return `The fix ${nameMove(move)}`;
  if (move.setting === undefined || move.setting.option !== attempt.action.option) return nameMove(move);
  return findReplacement(actions, attempt.action) ? 'For the whole run, it' : 'From the start, it';
}
