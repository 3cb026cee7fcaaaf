import type { RecordedRun } from '../../../../narration/runHistory.ts';
import { msToMicros } from '../../../../simulation/kernel/time.ts';
import type { Micros } from '../../../../simulation/kernel/types.ts';
import type { Check, Harm } from '../../../shared/programs/program.ts';
import type { Entry, Kind, WorkQueue } from '../../model/types.ts';

/* The checks read what happened at the queue and the stores. They never look at how a program is written. */

type Run = RecordedRun<WorkQueue>;

const all = <K extends Kind>({ entries }: Run, kind: K, job?: number) =>
  entries.filter(
    (entry) => entry.kind === kind && (job === undefined || ('itemId' in entry.data && entry.data.itemId === job)),
  ) as readonly unknown[] as readonly Entry<K>[];

const harm = (job: number, atMicros: Micros, predicate: string): Harm => ({
  atMicros,
  subject: `job ${job}`,
  sentence: `Job ${job} ${predicate}.`,
});

/** The earliest harm among the good jobs, or among the broken ones. */
function findFirst(run: Run, which: 'good' | 'broken', find: (job: number) => Harm | undefined): Harm | undefined {
  return all(run, 'itemEnqueued')
    .filter(({ data }) => run.scenario.parameters.poisonItems.includes(data.itemId) === (which === 'broken'))
    .flatMap(({ data }) => find(data.itemId) ?? [])
    .sort((a, b) => a.atMicros - b.atMicros)[0];
}

function describeUnfinished(run: Run, job: number): Harm {
  const [deleted] = all(run, 'itemDeleted', job);
  const [lost] = all(run, 'jobLost', job);
  if (deleted === undefined) return harm(job, run.end.nowMicros, 'is still in the queue when the run ends');
  if (lost === undefined) return harm(job, run.end.nowMicros, 'was deleted, and is not saved when the run ends');
  const why =
    all(run, 'resultIgnored', job).length > 0 ? 'the album had seen its key before' : 'deleted, but never saved';
  return harm(job, lost.atMicros, `is lost: ${why}`);
}

export const everyPhotoSaved: Check<WorkQueue> = {
  title: 'Every good photo is saved',
  findHarm: (run) =>
    findFirst(run, 'good', (job) => {
      if (all(run, 'effectApplied', job).length > 0) return undefined;
      const [letter] = all(run, 'letterArrived', job);
      return letter
        ? harm(job, letter.atMicros, 'is a dead letter, but its photo is fine')
        : describeUnfinished(run, job);
    }),
};

export const queueEndsEmpty: Check<WorkQueue> = {
  title: 'The queue ends empty',
  findHarm: (run) =>
    findFirst(run, 'good', (job) =>
      all(run, 'itemDeleted', job).length + all(run, 'letterArrived', job).length > 0
        ? undefined
        : describeUnfinished(run, job),
    ),
};

/** A job that is back in the queue counts as retried, because the program can't help it if all workers are busy. */
export const retriedWithin = (seconds: number): Check<WorkQueue> => ({
  title: `First retry within ${seconds} s`,
  findHarm: (run) =>
    findFirst(run, 'good', (job) => {
      const [failed] = all(run, 'workFailed', job);
      if (failed === undefined) return undefined;
      const dueMicros = failed.atMicros + msToMicros(seconds * 1_000);
      const retries = [
        ...all(run, 'callArrived', job),
        ...all(run, 'itemVisible', job),
        ...all(run, 'visibilityExpired', job),
        ...all(run, 'itemReleased', job).filter(({ data }) => data.delayMs === 0),
      ];
      if (dueMicros > run.end.nowMicros || retries.some(({ id, atMicros }) => id > failed.id && atMicros <= dueMicros))
        return undefined;
      return harm(job, dueMicros, `failed ${seconds} s ago, and still waits for a retry`);
    }),
});

export const refusedAtMost = (limit: number): Check<WorkQueue> => ({
  title: `At most ${limit} calls during the outage`,
  findHarm(run) {
    const refused = all(run, 'callRefused');
    const over = refused[limit];
    const sentence = `The photo store gets ${refused.length} calls while it is down.`;
    return over && { atMicros: over.atMicros, subject: `job ${over.data.itemId}`, sentence };
  },
});

export const poisonSetAside: Check<WorkQueue> = {
  title: 'Broken ones are dead letters within 4 min',
  findHarm: (run) =>
    findFirst(run, 'broken', (job) => {
      if (all(run, 'letterArrived', job).length > 0) return undefined;
      const failures = all(run, 'workFailed', job);
      if (failures.length < 2 || all(run, 'itemDeleted', job).length > 0) return describeUnfinished(run, job);
      return harm(job, failures.at(-1)!.atMicros, `has failed ${failures.length} times, and is still in the queue`);
    }),
};

export const savedOnce: Check<WorkQueue> = {
  title: 'No photo is saved twice',
  findHarm(run) {
    const again = all(run, 'effectApplied').find(({ data }) => data.times > 1);
    return again && harm(again.data.itemId, again.atMicros, 'is in the album twice');
  },
};

/** Restarts hide this from every other check. */
export const staysUp: Check<WorkQueue> = {
  title: 'No worker stops by itself',
  findHarm({ entries }) {
    const exit = entries.find(({ kind }: { readonly kind: string }) => kind === 'programExited');
    return (
      exit && {
        atMicros: exit.atMicros,
        processes: [exit.address],
        sentence: 'A worker has stopped, though nobody killed it.',
      }
    );
  },
};
