import { formatExactMs } from '#common/format/duration.ts';
import { getPeriodMs } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { usesLeases } from '../../model/parameters.ts';
import { COORDINATOR, REQUEST_TIMEOUT_MS } from '../../model/protocol/constants.ts';
import { findOffset, type Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { describeBlock, describeFailures, describeForward, describeJump, RETRY_DELAY } from './failures.ts';
import { type AssignmentEntry, explainHandover, findEndOfMembership } from './handovers.ts';
import {
  findBatch,
  findForward,
  findOffsetChange,
  getPeriod,
  isAt,
  joinSentences,
  type Moment,
  type StreamsHistory,
} from './history.ts';
import { findPartitionImpediments } from './impediments.ts';
import { explainOverrun, findOverrunOn } from './pollLimit.ts';
import { explainRebalance, findRebalanceAround } from './rebalances.ts';

/** The slow batch that has kept a partition's offset from moving, if there is one. */
export function explainRepeatedBatch(
  append: Entry<'recordAppended'>,
  untilId: number,
  run: StreamsHistory,
): ExplanationSentence | undefined {
  const { partition } = append.data;
  const changeId = findOffsetChange(partition, run, untilId)?.id ?? 0;
  const overrun = findOverrunOn(partition, run, changeId, untilId);
  // A batch that was committed ahead of its work doesn't come again.
  if (overrun === undefined || findBatch(overrun, run)!.id < changeId) return undefined;
  const repeats = cite('Without a commit, the next owner reads the same records again.');
  return joinSentences(explainOverrun(overrun, run), repeats);
}

/** What held a record up between its append and a later moment. It reads only the trace, so the moment may be past. */
export function explainDelay(append: Entry<'recordAppended'>, until: Moment, run: StreamsHistory): ExplanationSentence {
  const { itemId, partition, offset } = append.data;
  const isMeanwhile = ({ id }: TraceEntry) => id > append.id && id <= until.id;
  const middleMicros = (append.atMicros + until.atMicros) / 2;

  const wipe = run.first('diskWiped', isAt(BROKER, append.id, until.id));
  if (wipe !== undefined) return run.explainFault(wipe);
  const forward = findForward(itemId, 'retryTopic', run, until.id);
  if (forward !== undefined)
    return joinSentences(describeFailures(itemId, run, until.id), describeForward(forward, run), RETRY_DELAY);
  const stop = run.last(
    ['partitionBlocked', 'pollFailed'],
    (entry) =>
      isMeanwhile(entry) &&
      entry.atMicros >= middleMicros &&
      entry.data.partition === partition &&
      entry.data.offset <= offset,
  );
  if (stop?.kind === 'partitionBlocked') return describeBlock(stop, run);
  if (stop !== undefined) return describeJump(stop, run);
  const repeated = explainRepeatedBatch(append, until.id, run);
  if (repeated !== undefined) return repeated;

  const assignments = run.all(
    'partitionsAssigned',
    ({ id, data }) => id <= until.id && findOffset(data.offsets, partition) !== undefined,
  );
  const owners = assignments.slice(
    Math.max(
      0,
      assignments.findLastIndex(({ id }) => id < append.id),
    ),
  );
  const rebalance = findRebalanceAround(middleMicros, run);
  const [handover] = [
    ...owners.flatMap((owner, index) => explainOwnerFault(owner, partition, owners[index + 1] ?? until, run) ?? []),
    ...(rebalance === undefined ? [] : [joinSentences(...(explainRebalance(rebalance, run)?.sentences ?? []))]),
  ];
  const owner = owners.at(-1)?.address;
  const faults = describeFaults(findPartitionImpediments(partition, run, append.id, until.id), run, [handover]);
  return (handover ?? faults) === undefined
    ? explainThroughput(append, until, run)
    : joinSentences(faults, handover, owner === undefined ? undefined : describeStuckCommit(owner, until, run));
}

/** What kept an owner from its partition before `until`. A fault that came later explains no wait. */
function explainOwnerFault(
  assignment: AssignmentEntry,
  partition: Partition,
  until: Moment,
  run: StreamsHistory,
): ExplanationSentence | undefined {
  const fault = explainHandover(assignment, partition, run, until);
  if (!fault?.evidence.some(({ id }) => id <= until.id)) return undefined;
  const end = findEndOfMembership(assignment, partition, run, until.id);
  if (end?.kind !== 'crashed' || !hasGoneUnnoticed(end, assignment, run)) return fault;
  const timeout = formatExactMs(run.setting('sessionTimeoutMs', end.id));
  if (usesLeases(run.recorded.end.parameters))
    return run.first('leasesFreed', isAt(COORDINATOR, end.id, until.id))
      ? fault
      : joinSentences(fault, cite(`A lease stays valid for ${timeout} after its last renewal.`));
  return joinSentences(fault, cite(`A silent member stays in the group for the session timeout of ${timeout}.`));
}

/** Whether a consumer went down without a `leave`, and did not return as a static member. */
function hasGoneUnnoticed(
  { address, id }: Entry<'crashed'>,
  assignment: AssignmentEntry,
  run: StreamsHistory,
): boolean {
  const leave = run.first(
    'messageSent',
    (sent) => isAt(address, assignment.id, id)(sent) && sent.data.message.kind === 'leave',
  );
  const next = run.first(
    ['memberRemoved', 'memberReturned'],
    (entry) => entry.id > id && entry.data.consumer === address,
  );
  return leave === undefined && next?.kind !== 'memberReturned';
}

function describeStuckCommit(consumer: Address, until: Moment, run: StreamsHistory): ExplanationSentence | undefined {
  const last = run.last(['stateEntered', 'crashed', 'paused'], isAt(consumer, 0, until.id + 1));
  if (last?.kind !== 'stateEntered' || last.data.state !== 'committing') return undefined;
  if (getPeriodMs(getPeriod(last, until)) <= REQUEST_TIMEOUT_MS) return undefined;
  return cite(`${run.capitalisedName(consumer)} sent a commit ${timeLink(last)}, and waited for the answer.`, last);
}

/** Why a partition is slow without any fault. */
function explainThroughput(append: Entry<'recordAppended'>, until: Moment, run: StreamsHistory) {
  const rule = cite('Only one consumer reads a partition, one record after the other.');
  const workMs = run.setting('processingMs', until.id);
  const isLong = workMs > getPeriodMs(getPeriod(append, until));
  return isLong ? joinSentences(cite(`A record takes ${formatExactMs(workMs)} of work.`), rule) : rule;
}
