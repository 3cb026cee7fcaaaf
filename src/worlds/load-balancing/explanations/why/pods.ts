import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import { formatList } from '#common/utils/text.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { withFaults } from '../../../common/explanations/jobImpediments.ts';
import { getCopyId, getWorkerNumber } from '../../model/protocol/index.ts';
import type { JobCopy } from '../../model/protocol/job.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { explainMissingWorkers } from './availability.ts';
import { findCopyImpediments } from './impediments.ts';
import { type DistributionHistory, isAboutJob } from './queries.ts';

/* The answers that differ if the workers are nodes. */

export const findPending = (copy: JobCopy, run: DistributionHistory) =>
  run.first('podPending', ({ data }) => getCopyId(data) === getCopyId(copy));

/** "The nodes had 2, 2 and 1 free. That is 5 in all, …", or why no node can ever hold it. */
function describeRoom({ data: { cpus, free } }: Entry<'podPending'>, nodeCpus: number): string {
  if (cpus > nodeCpus) return `A node has only ${nodeCpus}.`;
  if (free.length === 0) return 'No node was available.';
  const total = sumBy(free, (room) => room);
  const each = free.length > 6 ? `at most ${Math.max(...free)} each` : formatList(free);
  const room = `The ${free.length === 1 ? 'only available node' : 'available nodes'} had ${each} free.`;
  return total >= cpus ? `${room} That is ${total} in all, but a pod needs them on one node.` : room;
}

export const describePending = (pending: Entry<'podPending'>, nodeCpus: number): string =>
  `Pod ${pending.data.itemId} requests ${formatCounted(pending.data.cpus, 'CPU')}, and found no node ${timeLink(pending)}. ${describeRoom(pending, nodeCpus)}`;

export function explainPending(pending: Entry<'podPending'>, run: DistributionHistory): Reason<Distribution> {
  const { itemId, cpus } = pending.data;
  const nodeCpus = run.setting('nodeCpus');
  const placed = run.first('jobDispatched', ({ data }) => getCopyId(data) === getCopyId(pending.data));
  const overtakers = run.all(
    'jobDispatched',
    ({ id, data }) =>
      id > pending.id &&
      id < (placed?.id ?? Infinity) &&
      run.first('itemCreated', isAboutJob(data.itemId))!.data.cpus! < cpus,
  );
  return {
    kind: 'wait',
    question:
      placed === undefined
        ? `Why is pod ${itemId} Pending?`
        : `Why was pod ${itemId} Pending for ${formatMs(getEntryMs(placed) - getEntryMs(pending))}?`,
    sentences: withFaults(
      [
        cite(describePending(pending, nodeCpus), pending),
        cpus <= nodeCpus && overtakers.length > 0
          ? cite(`After that, ${formatCounted(overtakers.length, 'smaller pod')} filled the gaps.`, ...overtakers)
          : undefined,
        ...(cpus <= nodeCpus ? explainMissingWorkers(run, pending.id) : []),
      ],
      cpus <= nodeCpus ? findCopyImpediments(pending.data, run) : [],
      run,
    ),
  };
}

export function explainNode(
  address: Address,
  policy: ExplanationSentence,
  run: DistributionHistory,
): Reason<Distribution> {
  const pods = getProcess(run.recorded.end, 'worker', address)?.data?.pods ?? [];
  const usage = `It runs ${formatCounted(pods.length, 'pod')}, with ${sumBy(pods, ({ cpus = 1 }) => cpus)} of its ${run.setting('nodeCpus')} CPUs requested.`;
  return {
    kind: 'neutral',
    question: `What does node ${getWorkerNumber(address)} run?`,
    sentences: [cite(usage), policy],
  };
}
