import { formatMoment } from '#common/format/clock.ts';
import { capitalize, formatList, getFirstSentence, uncapitalize } from '#common/utils/text.ts';
import type { FixText } from '#engine/failures/failureTexts.ts';
import { isIdempotency } from '#engine/narration/fix.ts';
import { plainText } from '#engine/narration/wording.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import type { Difference } from '../forks/comparison.ts';
import { nameFix } from './actionPhrases.ts';
import { type Action, findReplacement } from './actions.ts';
import type { Attempt } from './attempts.ts';
import { type FixEffect, helps } from './effects.ts';
import type { Cure, Suspect } from './failure.ts';
import { describeAmount, describeEndlessWait, joinSentences, nameHarm, tellHarm } from './figurePhrases.ts';
import { type Findings, type HarmFindings, isFailover, type OutageFindings } from './findings.ts';
import { isLevel, isTrouble } from './harms.ts';
import type { Replays } from './replays.ts';
import { describeRecovery } from './stoppagePhrases.ts';

/* The first screen's *What helps*: what the fix does, its usual name, its measured result and its cost. */

export function describeHelp(replays: Replays, findings: Findings): string | undefined {
  const { kind, stoppage, recovery } = findings;
  const hasFix =
    kind === 'prevention' ||
    (kind === 'harm' && [...findings.attempts, ...(findings.failure?.cures ?? [])].some(helps));
  const resumption = stoppage && describeRecovery(replays, stoppage, recovery, kind === 'outage' || !hasFix);
  if (kind === 'outage') return joinSentences(resumption, findings.damage && describeDamage(replays, findings.damage));
  // A failure's advice would only repeat the recovery in general terms.
  return recovery
    ? joinSentences(resumption, hasFix && describeFixes(replays, findings))
    : describeFixes(replays, findings);
}

/** The fix for what an outage has left behind. It's no cure on its own, so it has no figure. */
function describeDamage(replays: Replays, { outcome, failure }: HarmFindings): string | undefined {
  const cure = failure?.cures.find(helps);
  const harm = nameHarm(outcome, replays.measure(outcome, replays.actual).amount);
  return cure && `For ${harm}, you need a fix as well: ${uncapitalize(introduce(getFixText(replays, cure.fix.id)))}`;
}

function describeFixes(replays: Replays, findings: Exclude<Findings, OutageFindings>): string | undefined {
  if (findings.kind === 'survival') return undefined;
  if (findings.kind === 'prevention') {
    const { outcome, amount, fixes, failure, cost } = findings;
    const result = `Without that, ${tellHarm(outcome, amount)}.`;
    return joinSentences(introduceApplied(replays, fixes, failure), result, describeCost(cost));
  }
  const attempt = findings.attempts.find(helps);
  if (attempt) return describeAttempt(replays, findings, attempt);
  const cures = findings.failure?.cures ?? [];
  const cure = cures.find(helps);
  const wasTried = findings.attempts.some(({ action }) => action.option && action.option === cure?.fix.setting?.option);
  if (cure) return joinSentences(describeCure(replays, cure, wasTried), describeIdempotency(cure, cures));
  if (isFailover(replays, findings))
    return 'Nothing needs fixing, because a short pause is the normal cost of a new leader.';
  return describeWithoutCure(replays, findings);
}

export function getFixText({ run }: Pick<Replays, 'run'>, id: string): FixText {
  const { fixTexts, procedures } = getExplanations(run.world.id);
  return fixTexts[id] ?? procedures[id]!;
}

/** "Wait longer before each retry (“backoff”), so that jobs still have tries left." */
const introduce = ({ name, phrase = name, term, soThat }: FixText): string =>
  `${phrase}${term ? ` (“${term}”)` : ''}${soThat ? `, so that ${soThat}` : ''}.`;

/** As it stands after "with": "health checks". */
export function nameCure(replays: Replays, { fix }: Cure): string {
  return getFixText(replays, fix.id).term ?? 'the fix';
}

/** The catalogue's fix that an action is a form of. If it could be several, the failure decides. */
function findAppliedText(replays: Replays, { row, option, replaced }: Action, failure: Suspect | undefined) {
  const ids = option?.fixIds ?? [];
  const others = row?.options.filter((other) => other !== option && !other.isUnlisted) ?? [];
  const ownId = ids.find((id) => !others.some(({ fixIds }) => fixIds?.includes(id)));
  const addedIds = ids.filter((id) => !replaced?.fixIds?.includes(id));
  const standardIds = failure?.match.fixes?.flatMap((fix) => (fix ? fix.id : [])) ?? [];
  const id = ownId ?? standardIds.find((standard) => (addedIds.length > 0 ? addedIds : ids).includes(standard));
  return id === undefined ? undefined : getFixText(replays, id);
}

function introduceApplied(replays: Replays, fixes: readonly Action[], failure: Suspect | undefined): string {
  const [fix] = fixes as [Action];
  const text = fixes.length === 1 ? findAppliedText(replays, fix, failure) : undefined;
  const end = findReplacement(replays.actions, fix);
  const period = `from ${formatMoment(fix.atMicros)} ${end ? `to ${formatMoment(end.atMicros)}` : 'on'}`;
  if (text) return `${introduce(text)} This run did so ${period}.`;
  const names = formatList([...new Set(fixes.map((other) => nameFix(replays, other)))]);
  if (fix.row === undefined) return `${capitalize(names)} helped.`;
  const purpose = fixes.length === 1 && fix.option?.purpose && getFirstSentence(fix.option.purpose);
  return joinSentences(`This run used ${names}${fixes.length === 1 ? ` ${period}` : ''}.`, purpose)!;
}

function describeAttempt(replays: Replays, { outcome, failure }: HarmFindings, attempt: Attempt): string {
  const { action, horizon, evidence, cost } = attempt;
  const results = {
    total: `Without that, ${tellHarm(outcome, evidence.other)}.`,
    end: describeEnd(replays, evidence),
    ahead: describeLater(replays, attempt),
    repaired: describeLater(replays, attempt),
  };
  return joinSentences(introduceApplied(replays, [action], failure), results[horizon], describeCost(cost))!;
}

/** `wasTried`: the run switched the same fix on later, which didn't help. */
function describeCure(replays: Replays, cure: Cure, wasTried: boolean): string {
  const text = getFixText(replays, cure.fix.id);
  const knownCost = `The cost: ${uncapitalize(getFirstSentence(text.price).replaceAll('`', ''))}`;
  return joinSentences(
    introduce(text),
    wasTried && 'It has to be in place beforehand.',
    describeResult(replays, cure),
    describeCost(cure.cost) ?? knownCost,
  )!;
}

/** The figure is always that of the story's period. One from beyond it is an extra. */
function describeResult(replays: Replays, cure: Cure): string {
  const { replay, horizon, evidence } = cure;
  const { outcome } = evidence;
  // Its figure for the story's period looks good only because the jobs are still waiting.
  if (cure.paysOffLater)
    return `At first, that only postpones ${nameHarm(outcome, evidence.other)}. ${describeLater(replays, cure)}`;
  const { amount, end } = replays.measure(outcome, replay);
  const stillGrows = isLevel(outcome) && isTrouble(outcome, end) && end === amount;
  const isSmall = !stillGrows && horizon === 'total';
  const result = `With that, ${tellHarm(outcome, amount, isSmall)}`;
  const isNormal = isLevel(outcome) && amount > 0 && !isTrouble(outcome, amount);
  if (horizon === 'total' && stillGrows) return `${result}, so it isn’t enough on its own.`;
  if (horizon === 'total') return `${result}${isNormal ? ', which is normal' : ''}.`;
  if (horizon === 'end') return `${result} too. ${describeEnd(replays, evidence)}`;
  const isSameLater =
    evidence.amount === amount && (amount === 0 || evidence.other === replays.measure(outcome, replays.actual).amount);
  if (isSameLater) return joinSentences(`${result}.`, describeEndlessWait(replays, cure))!;
  return `${result} during this run. ${describeLater(replays, cure)}`;
}

const contrast = ({ outcome, amount, other }: Difference): string =>
  amount === 0 ? tellHarm(outcome, 0) : `${tellHarm(outcome, amount)} instead of ${formatOutcome(outcome, other)}`;

const describeEnd = ({ isOngoing }: Replays, { outcome, amount, other }: Difference): string =>
  `The run ${isOngoing ? 'now has' : 'ends with'} ${describeAmount(outcome, amount)} instead of ${formatOutcome(outcome, other)}.`;

function describeLater(replays: Replays, effect: FixEffect): string {
  const replay = effect.horizon === 'repaired' ? 'a longer replay in which the fault ends' : 'a longer replay';
  return joinSentences(`In ${replay}, ${contrast(effect.evidence)}.`, describeEndlessWait(replays, effect))!;
}

function describeCost(cost: Difference | undefined): string | undefined {
  if (cost === undefined) return undefined;
  const { outcome, amount, other } = cost;
  return `The cost: ${tellHarm(outcome, amount)}${other > 0 ? ` instead of ${formatOutcome(outcome, other)}` : ''}.`;
}

/** Idempotency removes duplicates whatever their cause, so it's named even if another fix comes first. */
function describeIdempotency(first: Cure, cures: readonly Cure[]): string | undefined {
  const complete = cures.find(({ fix, verdict }) => isIdempotency(fix.id) && verdict === 'prevented');
  if (complete === undefined || complete === first) return undefined;
  return `Ignoring a second result (“idempotency”) ${first.verdict === 'prevented' ? 'works too' : 'prevents them all'}.`;
}

/** No standard fix has helped in a replay. */
function describeWithoutCure(replays: Replays, { outcome, failure }: HarmFindings): string | undefined {
  if (failure === undefined) return undefined;
  const { untried, cures, match } = failure;
  if (untried[0])
    return `${introduce(getFixText(replays, untried[0].id))} This run is too long for us to measure that.`;
  const falseCure = cures.find(({ verdict }) => verdict === 'moved' || verdict === 'postponed');
  const advice = match.advice && plainText(match.advice).replaceAll('`', '');
  return advice ?? (falseCure && describeFalseCure(replays, outcome, falseCure));
}

function describeFalseCure(replays: Replays, outcome: Outcome, { fix, evidence }: Cure): string {
  const { name, phrase = name } = getFixText(replays, fix.id);
  const { movedTo } = evidence;
  const instead = movedTo && `then ${tellHarm(movedTo.outcome, movedTo.amount)} instead`;
  const result =
    movedTo?.outcome.kind === 'done'
      ? 'then the work stopped'
      : (instead ?? `that only postponed ${nameHarm(outcome, evidence.other)}`);
  return `No usual fix helped here. We tried to ${uncapitalize(phrase)}, but ${result}.`;
}
