import type { RecordedRun } from '../../../../narration/runHistory.ts';
import { formatAddress } from '../../../../simulation/kernel/addresses.ts';
import { getProcesses } from '../../../../simulation/kernel/processLookup.ts';
import { MICROS_PER_SECOND } from '../../../../simulation/kernel/time.ts';
import type { Micros } from '../../../../simulation/kernel/types.ts';
import { listEntries } from '../../../shared/programs/levelHelpers.ts';
import type { Check, Harm } from '../../../shared/programs/program.ts';
import { EMPTY_LOG, entriesFrom } from '../../model/protocol/log.ts';
import type { ReplicatedQueue } from '../../model/types.ts';

/* The checks compare what the apps were told with what the cluster has committed. */

type Run = RecordedRun<ReplicatedQueue>;

const harm = (id: number, atMicros: Micros, sentence: string): Harm => ({
  atMicros,
  subject: `request ${id}`,
  sentence,
});

/** Read from the disks, because every server may be down. The most up-to-date log has all committed entries. */
function listCommitted(run: Run) {
  const [log = EMPTY_LOG] = getProcesses(run.end, 'server')
    .flatMap(({ disk }) => disk?.log ?? [])
    .sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  const commits = listEntries(run, 'committed');
  return entriesFrom(log, 1, log.lastIndex).flatMap((entry) => {
    const commit = commits.find(({ data }) => data.to >= entry.index);
    return commit && entry.kind === 'command' ? [{ ...entry.command.operation, atMicros: commit.atMicros }] : [];
  });
}

function listQueuedJobs(run: Run) {
  const submits = listCommitted(run).filter((operation) => operation.op === 'submit');
  const keys = submits.map(({ idempotencyKey }) => idempotencyKey);
  return submits.filter(({ idempotencyKey }, k) => idempotencyKey === undefined || keys.indexOf(idempotencyKey) === k);
}

export const answeredWithin = (seconds: number): Check<ReplicatedQueue> => ({
  title: `No app waits for ${seconds} s`,
  findHarm(run) {
    for (const { address } of getProcesses(run.end, 'client')) {
      const answers = listEntries(run, 'appAnswered').filter((answer) => answer.address === address);
      let dueMicros = seconds * MICROS_PER_SECOND;
      for (const { atMicros } of answers) if (atMicros <= dueMicros) dueMicros = atMicros + seconds * MICROS_PER_SECOND;
      const sentence = `The app of ${formatAddress(address)} has had no answer for ${seconds} s.`;
      if (dueMicros < run.end.nowMicros) return { atMicros: dueMicros, processes: [address], sentence };
    }
    return undefined;
  },
});

export const confirmedJobsQueued: Check<ReplicatedQueue> = {
  title: 'Every confirmed job is in the queue',
  findHarm(run) {
    const jobs = listQueuedJobs(run);
    const lie = listEntries(run, 'appAnswered').find(
      ({ atMicros, data }) => !jobs.some((job) => job.jobId === data.id && job.atMicros <= atMicros),
    );
    return lie && harm(lie.data.id, lie.atMicros, `Job ${lie.data.id} is confirmed, but it is not in the queue.`);
  },
};

export const queuedOnce: Check<ReplicatedQueue> = {
  title: 'No job is in the queue twice',
  findHarm(run) {
    const again = listQueuedJobs(run).find((job, k, jobs) => jobs.findIndex(({ jobId }) => jobId === job.jobId) < k);
    return again && harm(again.jobId, again.atMicros, `Job ${again.jobId} is in the queue twice.`);
  },
};

/** A write's value is its request's id, so later writes have higher values. */
export const readsAreFresh: Check<ReplicatedQueue> = {
  title: 'A read sees every confirmed write',
  findHarm(run) {
    const writes = listCommitted(run).filter((operation) => operation.op === 'write');
    const oldestAllowed = new Map<number, number>();
    let confirmed = 0;
    for (const { kind, atMicros, data } of run.entries) {
      if (kind === 'appAsked' && data.op === 'read') oldestAllowed.set(data.id, confirmed);
      else if (kind === 'appAnswered') {
        const oldest = oldestAllowed.get(data.id);
        const read = `A read returns ${JSON.stringify(data.value)}`;
        if (oldest === undefined) confirmed = data.id;
        else if (
          data.value !== null &&
          !writes.some((write) => write.value === data.value && write.atMicros <= atMicros)
        )
          return harm(data.id, atMicros, `${read}, which nobody has written.`);
        else if (Number(data.value) < oldest)
          return harm(data.id, atMicros, `${read}, but the write of ${oldest} was confirmed before it began.`);
      }
    }
    return undefined;
  },
};
