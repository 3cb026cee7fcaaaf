import { formatMoment } from '#common/format/clock.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { nameFix } from './actionPhrases.ts';
import { type Action, findReplacement } from './actions.ts';
import type { Attempt } from './attempts.ts';
import { helps, isAimedAt } from './effects.ts';
import { describeContrast, describeHarm, joinSentences, nameHarm, nameTrouble } from './figurePhrases.ts';
import type { Findings } from './findings.ts';
import { isHarm, isLevel } from './harms.ts';
import type { Replays } from './replays.ts';

/** What came of the run's own fix, if it didn't help. *What helps* tells of one that did. */
export function describeFailedAttempt(replays: Replays, findings: Findings): string | undefined {
  const attempt = findings.kind === 'harm' ? findings.attempts[0] : undefined;
  if (attempt === undefined || helps(attempt)) return undefined;
  const { action, verdict, relief } = attempt;
  const isMisaimed = action.row !== undefined && !isAimedAt(replays, action.option, findings.outcome);
  const isUseless = verdict === 'unclear' || (verdict === 'worsened' && relief === undefined);
  return joinSentences(
    `${nameAttempt(replays, action)} ${describeResult(replays, attempt)}.`,
    isMisaimed && isUseless && describeAim(replays, action),
  );
}

/** "“Health checks”, added at 8 s,". */
function nameAttempt(replays: Replays, action: Action): string {
  const name = capitalize(nameFix(replays, action));
  const when = formatMoment(action.atMicros);
  if (action.row === undefined) return name.endsWith(when) ? name : `${name} at ${when}`;
  const end = findReplacement(replays.actions, action);
  return end ? `${name}, in use from ${when} to ${formatMoment(end.atMicros)},` : `${name}, added at ${when},`;
}

/** It follows the fix's name. */
function describeResult(replays: Replays, { verdict, evidence, relief, isLate }: Attempt): string {
  const { outcome, amount, other, movedTo } = evidence;
  const without = `without it, there would have been ${describeHarm(outcome, other)}`;
  const harm = nameHarm(outcome, amount);
  if (movedTo) return `only moved the problem: ${without}, but it brought ${describeContrast(movedTo)}`;
  if (verdict === 'postponed') return `mostly postponed ${harm} until after ${formatMoment(replays.endMicros)}`;
  if (verdict === 'worsened' && relief)
    return `was a trade-off: ${without}, but ${describeHarm(relief.outcome, relief.other)}`;
  if (verdict === 'worsened') return `made this ${other === 0 ? 'possible' : 'worse'}: ${without}`;
  if (isLate) return `came too late, after ${isLevel(outcome) ? 'the peak' : harm}`;
  return amount === other ? `didn’t reduce ${harm}` : `made no clear difference: ${without}`;
}

/** The counted harm that a fix is meant for, or else its control's problem. */
function describeAim({ run }: Replays, { row, option }: Action): string {
  const isAim = (harm: Outcome) => isHarm(harm) && !isLevel(harm) && option?.improves?.[0] === harm.id;
  const aim = run.playground.outcomes.find(isAim);
  return aim ? `It’s meant to prevent ${nameTrouble(aim)}.` : `It’s meant for ${row!.against}.`;
}
