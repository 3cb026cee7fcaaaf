import { group } from 'd3-array';
import { formatMoment } from '#common/format/clock.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Diagnosis, Fix } from '#engine/narration/fix.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { describeFailure, describeStandardFix, MAX_SHOWN_FIXES, toUndiagnosed } from '../analysis/fixes/diagnose.ts';
import type { LeadingDiagnosis } from '../analysis/fixes/findFixes.ts';
import type { Difference } from '../forks/comparison.ts';
import { type Examination, examine } from './draftStory.ts';
import { helps } from './effects.ts';
import type { Cure, FailureFindings } from './failure.ts';
import { describeAmount, describeEndlessWait, describeHarm, joinSentences, tellHarm } from './figurePhrases.ts';
import type { Findings } from './findings.ts';
import type { Replays } from './replays.ts';
import { hasStopped } from './stoppage.ts';
import { describeRecovery, describeStoppage, explainStoppage } from './stoppagePhrases.ts';
import type { StoryRequest } from './storyRequest.ts';

const MAX_OTHER_FAILURES = 2;

/**
 * A playground's story as the commands `why` and `fixes` print it, so that all three name the same failure, fix and
 * figure. The failures of its other harms follow. Undefined if the story names none, or can't afford its fixes.
 */
export function diagnoseStory(request: StoryRequest, examination: Examination): LeadingDiagnosis | undefined {
  const diagnose = ({ replays, findings }: Examination) => {
    const failure = findings.kind === 'harm' && findings.failure?.untried.length === 0 ? findings.failure : undefined;
    return { harm: failure?.harm, diagnosis: failure && toDiagnosis(replays, findings.outcome, failure) };
  };
  const { replays, findings } = examination;
  const { harm, diagnosis } = diagnose(examination);
  const first = findings.stoppage ? withStoppage(replays, findings, diagnosis) : diagnosis;
  if (first === undefined) return undefined;
  const others = findings.otherHarms.flatMap(
    ({ outcome }) => diagnose(examine({ ...request, outcomeId: outcome.id })).diagnosis ?? [],
  );
  const byFailure = group([first, ...others], ({ failure }) => failure?.id);
  return { harm, failures: [...byFailure.values()].map(([one]) => one!).slice(0, 1 + MAX_OTHER_FAILURES) };
}

/** Adds that the work has stopped, and what ends that. Without a named failure, that is the whole diagnosis. */
function withStoppage(replays: Replays, { stoppage, recovery }: Findings, diagnosis: Diagnosis | undefined): Diagnosis {
  const { world } = replays.run;
  const reword = (text = '') => applyTerms(world, text);
  const base = diagnosis ?? toUndiagnosed(world.id, '', reword(explainStoppage(stoppage!, recovery)));
  return {
    ...base,
    harm: joinSentences(reword(describeStoppage(replays, stoppage!)), base.harm)!,
    advice: joinSentences(reword(describeRecovery(replays, stoppage!, recovery, false)), base.advice),
  };
}

function toDiagnosis(replays: Replays, outcome: Outcome, failure: FailureFindings): Diagnosis {
  const { world, scenario } = replays.run;
  const { match, cures, run, onsetMs } = failure;
  const describe = ({ fix }: Cure) => describeStandardFix(fix.id, fix.changes, { ...run, scenario }, onsetMs);
  const fixes = cures.filter(helps).map(
    (cure): Fix => ({
      ...describe(cure),
      outcome: cure.verdict === 'prevented' && cure.horizon === 'total' ? 'ends' : 'helps',
      effect: applyTerms(world, describeEffect(replays, cure)),
      scenario: replays.toScenario(replays.endMicros, cure.replay),
    }),
  );
  const rejectedFixes = cures
    .filter((cure) => !helps(cure))
    .map((cure) => {
      const { title, description } = describe(cure);
      return {
        title,
        description,
        reason: applyTerms(world, `${REJECTIONS[cure.verdict]} ${describeEffect(replays, cure)}`),
      };
    });
  const advice = fixes.length === 0 ? match.advice : match.adviceWithFixes;
  return {
    world: world.id,
    failure: describeFailure(match, run),
    isOnlyPresent: false,
    harm: applyTerms(world, `${capitalize(tellHarm(outcome, replays.measure(outcome, replays.actual).amount))}.`),
    cause: applyTerms(world, match.cause),
    explanation: applyTerms(world, match.explanation),
    advice: advice && applyTerms(world, advice.replaceAll('`', '')),
    fixes: fixes.slice(0, MAX_SHOWN_FIXES),
    foldedFixes: fixes.slice(MAX_SHOWN_FIXES),
    rejectedFixes,
  };
}

const REJECTIONS: { readonly [Verdict in Cure['verdict']]?: string } = {
  unclear: 'It doesn’t help enough.',
  worsened: 'It backfires.',
  postponed: 'It only postpones the problem.',
  moved: 'It only moves the problem.',
};

/** "2 lost jobs (was 13). But 3 rejected jobs (was 0)." */
function describeEffect(replays: Replays, cure: Cure): string {
  const { replay, horizon, evidence, cost } = cure;
  const { outcome } = evidence;
  const [amount, other] = [replay, replays.actual].map((run) => replays.measure(outcome, run).amount) as [
    number,
    number,
  ];
  const change = (difference: Pick<Difference, 'outcome' | 'amount' | 'other'>, describe = describeHarm) =>
    `${describe(difference.outcome, difference.amount)} (was ${formatOutcome(difference.outcome, difference.other)})`;
  const extras = {
    total: undefined,
    end: `At the end, ${change(evidence, describeAmount)}.`,
    ahead: `Another ${formatMoment(replays.aheadMicros)} later, ${change(evidence)}.`,
    repaired:
      (evidence.amount !== amount || evidence.other !== other) &&
      `If the fault ends at ${formatMoment(replays.endMicros)}, ${change(evidence)} by ${formatMoment(replays.endMicros + replays.aheadMicros)}.`,
  };
  const loss = evidence.movedTo ?? cost;
  return joinSentences(
    hasStopped(replays, replay) && 'On its own, this doesn’t get the work going again.',
    horizon === 'repaired' && cure.paysOffLater && 'It only postpones the problem, unless the fault ends.',
    `${capitalize(change({ outcome, amount, other }))}.`,
    extras[horizon],
    describeEndlessWait(replays, cure),
    loss && `But ${change(loss)}.`,
  )!;
}
