import { group } from 'd3-array';
import { formatMoment } from '#common/format/clock.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Diagnosis, Fix } from '#engine/narration/fix.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { describeFailure, describeStandardFix, MAX_SHOWN_FIXES } from '../analysis/fixes/diagnose.ts';
import type { LeadingDiagnosis } from '../analysis/fixes/findFixes.ts';
import type { Difference } from '../forks/comparison.ts';
import { openReplays } from './draftStory.ts';
import { helps } from './effects.ts';
import type { Cure, FailureFindings } from './failure.ts';
import { describeAmount, describeHarm, joinSentences, tellHarm } from './figurePhrases.ts';
import { investigate } from './findings.ts';
import type { Replays } from './replays.ts';
import type { StoryRequest } from './storyRequest.ts';

const MAX_OTHER_FAILURES = 2;

/**
 * A playground's story as the commands `why` and `fixes` print it, so that all three name the same failure, fix and
 * figure. The failures of its other harms follow. Undefined if the story names none, or can't afford its fixes.
 */
export function diagnoseStory(request: StoryRequest): LeadingDiagnosis | undefined {
  const examine = (outcomeId?: string) => {
    const replays = openReplays({ ...request, outcomeId });
    const findings = investigate(replays, outcomeId);
    if (findings.kind !== 'harm' || findings.failure === undefined || findings.failure.untried.length > 0)
      return undefined;
    return {
      findings,
      harm: findings.failure.harm,
      diagnosis: toDiagnosis(replays, findings.outcome, findings.failure),
    };
  };
  const first = examine(request.outcomeId);
  if (first === undefined) return undefined;
  const others = first.findings.otherHarms.flatMap(({ outcome }) => examine(outcome.id)?.diagnosis ?? []);
  const byFailure = group([first.diagnosis, ...others], ({ failure }) => failure!.id);
  return {
    harm: first.harm,
    failures: [...byFailure.values()].map(([diagnosis]) => diagnosis!).slice(0, 1 + MAX_OTHER_FAILURES),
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
    harm: applyTerms(
      world,
      `${capitalize(tellHarm(replays, outcome, replays.measure(outcome, replays.actual).amount))}.`,
    ),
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
function describeEffect(replays: Replays, { replay, horizon, evidence, cost }: Cure): string {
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
    repaired: `If the fault ends at ${formatMoment(replays.endMicros)}, ${change(evidence)} in all.`,
  };
  const loss = evidence.movedTo ?? cost;
  return joinSentences(
    `${capitalize(change({ outcome, amount, other }))}.`,
    extras[horizon],
    loss && `But ${change(loss)}.`,
  )!;
}
