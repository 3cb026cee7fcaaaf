import { formatAddress } from '../../../../simulation/kernel/addresses.ts';
import { MICROS_PER_SECOND } from '../../../../simulation/kernel/time.ts';
import { listEntries } from '../../../shared/programs/levelHelpers.ts';
import type { Check } from '../../../shared/programs/program.ts';
import type { LeaderElection } from '../../model/types.ts';

/* The checks read only what the job board and storage have recorded. */

export const assignedOnce: Check<LeaderElection> = {
  title: 'No job is assigned twice',
  findHarm(run) {
    const writers = new Map<number, string>();
    for (const { atMicros, data } of listEntries(run, 'writeAccepted')) {
      const [first, writer] = [writers.get(data.jobId), formatAddress(data.from)];
      const sentence = `Job ${data.jobId} is assigned twice: by ${first}, and now by ${writer}.`;
      if (first !== undefined) return { atMicros, subject: `job ${data.jobId}`, sentence };
      writers.set(data.jobId, writer);
    }
    return undefined;
  },
};

export const assignedWithin = (seconds: number): Check<LeaderElection> => ({
  title: `Every job is assigned within ${seconds} s`,
  findHarm(run) {
    const writes = listEntries(run, 'writeAccepted');
    for (const added of listEntries(run, 'jobAdded')) {
      const { jobId } = added.data;
      const atMicros = added.atMicros + seconds * MICROS_PER_SECOND;
      const assignedMicros = writes.find(({ data }) => data.jobId === jobId)?.atMicros ?? run.end.nowMicros;
      if (assignedMicros > atMicros)
        return { atMicros, sentence: `Job ${jobId} has waited for ${seconds} s, and nobody has assigned it.` };
    }
    return undefined;
  },
});
