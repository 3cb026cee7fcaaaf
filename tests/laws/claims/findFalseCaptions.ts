import type { Caption } from '#engine/narration/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { CaptionVerifier } from './captionVerifier.ts';
import { distributionVerifiers } from './distribution.ts';
import { faultVerifiers } from './faults.ts';
import type { GroundTruth } from './groundTruth.ts';
import { GroundTruthRun } from './groundTruthRun.ts';
import { leaderElectionVerifiers } from './leaderElection.ts';
import { hasWrongPlural } from './plurals.ts';
import { replicatedQueueVerifiers } from './replicatedQueue.ts';
import { sharedStateVerifiers } from './sharedState.ts';
import { streamsVerifiers } from './streams.ts';
import { toAddressWords, webAppVerifiers } from './webApp.ts';
import { workQueueVerifiers } from './workQueue.ts';

const VERIFIERS: { readonly [world: string]: readonly CaptionVerifier[] } = {
  'work-queue': workQueueVerifiers,
  distribution: distributionVerifiers,
  'leader-election': leaderElectionVerifiers,
  'replicated-queue': replicatedQueueVerifiers,
  streams: streamsVerifiers,
  'shared-state': sharedStateVerifiers,
  'web-app': webAppVerifiers,
};

/** Their text comes from the event log or the scenario, not from a caption rule. */
const QUOTING_RULES = ['action', 'parameterChanged', 'watch'];

/** The jobs of an import have no numbers. A caption about one has to be true of some job of the import, all the time. */
function getReadings(text: string, truth: GroundTruth): readonly string[] {
  const counted = text.replaceAll(/(\d+) import jobs/g, '$1 jobs');
  const [first = '', ...rest] = counted.split(/an import job/i);
  if (rest.length === 0) return [counted];
  const ids = [...truth.jobs('itemCreated', { isBulk: true })];
  return ids.map((id) => [first, ...rest].join(`job ${id}`));
}

/** Checks each caption's text when it appears, and after every instant while it is on screen. */
export function findFalseCaptions(scenario: Scenario, captions: readonly Caption[]): string[] {
  const run = new GroundTruthRun(scenario);
  const verifiers = [...faultVerifiers, ...VERIFIERS[scenario.world]!];
  return captions.flatMap(({ text, ruleId, atMs, untilMs }) => {
    if (QUOTING_RULES.includes(ruleId) || atMs > scenario.untilMs) return [];
    // “The album” is not the same process in every world.
    const wording = ['work-queue', 'leader-election', 'streams', 'shared-state'].includes(scenario.world)
      ? text.replaceAll(/(?<=the )album/gi, 'result store')
      : text;
    let readings = getReadings(scenario.world === 'web-app' ? toAddressWords(text) : wording, run.runUntil(atMs)).map(
      (reading) =>
        verifiers.flatMap(([pattern, check]) =>
          [...reading.matchAll(pattern)].map(([clause, ...groups]) => ({ clause, groups, check })),
        ),
    );
    if (!readings[0]?.length) return `No verifier for “${text}”`;
    if (hasWrongPlural(text)) return `Wrong plural in “${text}”`;
    for (
      let ms = atMs;
      ms < untilMs && ms <= scenario.untilMs;
      ms = (run.simulation.nextAtMicros() ?? Infinity) / 1_000
    ) {
      const truth = run.runUntil(ms);
      const falseClaims = readings.map((claims) => claims.find(({ check, groups }) => !check(truth, ...groups)));
      readings = readings.filter((_, i) => falseClaims[i] === undefined);
      if (readings.length === 0) return `At ${ms} ms, “${falseClaims[0]!.clause}” is false in “${text}”`;
    }
    return [];
  });
}
