import { formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { countedHarm, countedWere, durationHarm, type Harm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';

/* The harms that several worlds have. `id` is the world's metric. */

export const lostJobs = <Id extends string>(id: Id, noun = 'job'): Harm<Id> =>
  countedHarm(id, SEVERITY.wrongData, `lost ${noun}`, {
    unit: 'jobs',
    outcome: 'lost',
    invariantIds: ['noJobLost'],
    summarize: (count) => `${countedWere(count, noun)} lost`,
  });

export const duplicates = <Id extends string>(id: Id): Harm<Id> =>
  countedHarm(id, SEVERITY.wrongData, 'duplicate', {
    unit: 'jobs',
    outcome: 'duplicate',
    invariantIds: ['eachJobTakesEffectOnce'],
  });

export const ignoredDuplicates = <Id extends string>(id: Id): Harm<Id> =>
  countedHarm(id, SEVERITY.waste, 'ignored duplicate', { isResidual: true });

export const deadLetters = <Id extends string>(id: Id): Harm<Id> =>
  countedHarm(id, SEVERITY.failedJobs, 'dead letter', { unit: 'jobs', outcome: 'failed' });

export const backlog = <Id extends string>(id: Id): Harm<Id> =>
  countedHarm(id, SEVERITY.failedJobs, 'unfinished job', {
    unit: 'backlog',
    summarize: (count) => `${formatCounted(count, 'job')} ${count === 1 ? 'is' : 'are'} still not done`,
  });

export const leaderChanges = <Id extends string>(id: Id, invariantIds: readonly string[] = []): Harm<Id> =>
  countedHarm(
    id,
    invariantIds.length > 0 ? SEVERITY.delay : SEVERITY.waste,
    ['change of leader', 'changes of leader'],
    { invariantIds },
  );

/** `getElectionMs` is how long the first election may take before it counts as harm. `leader` names what is missing. */
export const leaderlessTime = (
  invariantId: string,
  getElectionMs: (parameters: Parameters) => number,
  leader = 'leader',
): Harm<'leaderlessMs'> =>
  durationHarm(
    'leaderlessMs',
    SEVERITY.delay,
    {
      describe: (time) => `${time} without a ${leader}`,
      summarize: (time) => `In total, there was no ${leader} for ${time}`,
    },
    {
      invariantIds: [invariantId],
      getNormalAmount(bands, parameters) {
        const firstMs = microsToMs(bands.find(({ kind }) => kind === 'leader')?.fromMicros ?? 0);
        return firstMs <= getElectionMs(parameters) ? firstMs : 0;
      },
    },
  );

export const sumOf = (parameters: Parameters, names: readonly string[]): number =>
  sumBy(names, (name) => Number(parameters[name]));
