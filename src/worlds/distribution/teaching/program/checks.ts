import { MICROS_PER_SECOND } from '../../../../simulation/kernel/time.ts';
import { listEntries } from '../../../shared/programs/levelHelpers.ts';
import type { Check } from '../../../shared/programs/program.ts';
import type { Distribution } from '../../model/types.ts';

/* The checks read only what the clients have seen. */

export const nobodyGivesUp: Check<Distribution> = {
  title: 'No client gives up',
  findHarm(run) {
    const [first] = listEntries(run, 'clientGaveUp');
    const subject = `job ${first?.data.itemId}`;
    return (
      first && { atMicros: first.atMicros, subject, sentence: `The client of ${subject} gives up without an answer.` }
    );
  },
};

/** The harm is the first job that is one too many. */
export function succeedAtLeast(percent: number, seconds?: number): Check<Distribution> {
  const succeed = seconds === undefined ? 'succeed' : `succeed within ${seconds} s`;
  return {
    title: `${percent}% of the jobs ${succeed}`,
    findHarm(run) {
      const ends = (['clientAnswered', 'clientRefused', 'clientGaveUp'] as const).flatMap((kind) =>
        listEntries(run, kind),
      );
      const endsByJob = new Map(ends.map((end) => [end.data.itemId, end]));
      const jobs = listEntries(run, 'itemCreated');
      const misses = jobs.flatMap(({ atMicros, data: { itemId } }) => {
        const end = endsByJob.get(itemId);
        const dueMicros = seconds === undefined ? run.end.nowMicros : atMicros + seconds * MICROS_PER_SECOND;
        if (end?.data.isDone && end.atMicros <= dueMicros) return [];
        return [{ atMicros: Math.min(dueMicros, end?.atMicros ?? dueMicros), subject: `job ${itemId}` }];
      });
      const miss = misses.sort((a, b) => a.atMicros - b.atMicros)[Math.floor((jobs.length * (100 - percent)) / 100)];
      const sentence = `Only ${jobs.length - misses.length} of ${jobs.length} jobs ${succeed}, and ${miss?.subject} is not among them.`;
      return miss && { ...miss, sentence };
    },
  };
}
