import { formatCounted } from '#common/format/format.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import type { ProcessFault } from '#engine/narration/activeFaults.ts';
import { findObstacle } from '#engine/narration/obstacles.ts';
import { cite } from '#engine/narration/runHistory.ts';
import type { PartialReason } from '#engine/narration/why.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { explainDown, explainDraining } from '../../../common/explanations/faultExplanations.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { usesLeases } from '../../model/parameters.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { findOwner } from '../../model/protocol/coordinator.ts';
import { formatPartition, type Partition } from '../../model/protocol/records.ts';
import { type Consumer, getGroup, getLag, getPartitions, getTopics } from '../../model/queries.ts';
import type { Streams } from '../../model/types.ts';
import { formatPartitions, formatRecords } from '../wording.ts';
import { findRecordsToRepeat } from './duplicates.ts';
import { explainBlock, explainJump } from './failures.ts';
import { isAboutRecord, isAt, joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';
import { describeLeaseEnd, explainLeaseEnd, explainLeaseStore, findLeaseEnd } from './leases.ts';
import { explainLoss } from './losses.ts';
import {
  explainAbsence,
  explainPendingRebalance,
  explainRebalance,
  explainTrigger,
  findRebalance,
} from './rebalances.ts';
import { explainMissedPoll, explainRemoval, explainRemoved, findRemoval } from './removals.ts';
import { describeActivity, findObstacles, findStop } from './waits.ts';

/* What each process does or waits for now. */

export function explainProcess(address: Address, run: StreamsHistory): StreamsReason | undefined {
  const view = run.recorded.end;
  const process = view.process(address);
  switch (process?.kind) {
    case 'consumer': {
      const { sentences, ...reason } = explainConsumer(process, run);
      const [first, ...rest] = sentences;
      const obstacles = findObstacles(address, run).filter(
        ({ text }) => !sentences.some((sentence) => sentence?.text.includes(text)),
      );
      return { ...reason, sentences: [joinSentences(first, explainDraining(address, run), ...obstacles), ...rest] };
    }
    case 'coordinator':
      return usesLeases(view.parameters) ? explainLeaseStore(run) : explainCoordinator(run);
    case 'broker': {
      const lags = getPartitions(view).map(
        (partition) => `${getLag(view, partition)} in ${formatPartition(partition)}`,
      );
      return {
        kind: 'neutral',
        question: 'What does the broker do?',
        sentences: [
          cite('It appends each record to a log, and sends copies. Reading deletes nothing.'),
          cite(`The lag is ${formatList(lags)}.`),
        ],
      };
    }
    case 'producer': {
      const pending = process.data?.pending.map(({ item }) => item.id) ?? [];
      return {
        kind: 'neutral',
        question: 'What does the producer do?',
        sentences: [
          cite('It sends each upload with a key, which decides the partition.'),
          pending.length > 0 ? cite(`The broker has not confirmed ${formatRecords(pending)} yet.`) : undefined,
          findObstacle(address, BROKER, run),
        ],
      };
    }
    case 'result-store': {
      const recognises = view.parameters.idempotent || view.parameters.commit === 'withResult';
      return {
        kind: 'neutral',
        question: 'What does the album do?',
        sentences: [
          cite(`It has ${formatCounted(process.data?.ledger.size ?? 0, 'record')}.`),
          cite(
            recognises
              ? 'It recognises a result that comes again.'
              : 'It stores every result, even one that comes again.',
          ),
        ],
      };
    }
    default:
      return undefined;
  }
}

function explainCoordinator(run: StreamsHistory): StreamsReason {
  const { members } = getGroup(run.recorded.end);
  const absences = members.flatMap((member) => explainAbsence(member, run) ?? []);
  const rebalance =
    members.length > 0 && (absences.length === 0 || getGroup(run.recorded.end).isRebalancing)
      ? explainRebalance(findRebalance(run), run)
      : undefined;
  if (rebalance !== undefined) return rebalance;
  if (absences.length > 0) return { kind: 'trouble', question: 'Why has no rebalance begun?', sentences: absences };
  const lastRemoval = run.last('memberRemoved');
  return {
    kind: 'neutral',
    question: 'What does the coordinator do?',
    sentences: [
      cite('The group has no members.'),
      lastRemoval && explainRemoval(lastRemoval, run),
      cite('Its offsets are kept, and can be reset.'),
    ],
  };
}

function explainConsumer(consumer: Consumer, run: StreamsHistory): StreamsReason {
  const { address, data } = consumer;
  const name = run.name(address);
  const lastJoin = run.last(['memberJoined', 'memberReturned'], (entry) => entry.data.consumer === address);
  const start = run.last(['started', 'restarted'], isAt(address));
  const removal = findRemoval(address, run, Math.max(lastJoin?.id ?? 0, start?.id ?? 0));
  const isMember = getGroup(run.recorded.end).members.some(({ id }) => id === data?.memberId);
  if (removal !== undefined && !isMember) return explainRemoved(removal, run);
  const lastCommit = run.last('offsetsCommitted', (entry) => entry.data.consumer === address);
  const overrun = run.last('pollIntervalExceeded', isAt(address, Math.max(lastCommit?.id ?? 0, start?.id ?? 0)));
  if (overrun !== undefined) return explainMissedPoll(overrun, run);
  const owned = data?.partitions.map(({ partition }) => partition) ?? [];
  if (consumer.state === 'joining' || (owned.length === 0 && data?.pendingJoin !== undefined)) {
    const rebalance = getGroup(run.recorded.end).isRebalancing ? findRebalance(run) : undefined;
    return {
      kind: 'wait',
      question: `Why does ${name} wait?`,
      sentences: [
        joinSentences(
          cite(
            `It has asked ${usesLeases(run.recorded.end.parameters) ? 'for leases' : 'to join the group'}, and has no partitions until the answer comes.`,
          ),
          explainPendingRebalance(run),
        ),
        rebalance && explainTrigger(rebalance, run),
      ],
    };
  }
  const [leaseEnd] =
    data?.partitions.flatMap(
      ({ partition, lease }) => (lease !== undefined && findLeaseEnd(partition, lease, run)) || [],
    ) ?? [];
  if (leaseEnd !== undefined) return explainLeaseEnd(address, leaseEnd, run);
  const [stop] = owned.flatMap((partition) => findStop(consumer, partition, run) ?? []);
  if (stop !== undefined) return stop.kind === 'pollFailed' ? explainJump(stop, run) : explainBlock(stop, run);
  if (owned.length === 0) return explainNoPartitions(address, run);
  const activity = describeActivity(consumer, run);
  const topics = getTopics(run.recorded.end);
  const isCaughtUp = data?.partitions.every(
    ({ partition, position }) => position === getLog(topics, partition).endIndex,
  );
  if (consumer.state === 'polling' && isCaughtUp) return explainCaughtUp(address, owned, run);
  return {
    kind: 'neutral',
    question: `What does ${name} do?`,
    sentences: [
      joinSentences(
        activity ?? cite('It asks the broker for its next batch.'),
        cite(`It reads ${formatPartitions(owned)}.`),
      ),
      explainPendingRebalance(run),
    ],
  };
}

function explainNoPartitions(address: Address, run: StreamsHistory): StreamsReason {
  const { parameters } = run.recorded.end;
  const { members } = getGroup(run.recorded.end);
  const isSpare = members.length > parameters.partitions;
  const counts = `The group has ${members.length} members, but the topic only ${formatCounted(parameters.partitions, 'partition')}. Each partition has one owner.`;
  const isWithheld = run.last('rebalanceCompleted')?.data.withheld.length;
  return {
    kind: 'neutral',
    question: `Why is ${run.name(address)} idle?`,
    sentences: [
      cite('It has no partition.'),
      isSpare
        ? cite(counts)
        : isWithheld
          ? cite('A partition that moves must first be given up, and is assigned in a second rebalance.')
          : undefined,
    ],
  };
}

function explainCaughtUp(address: Address, owned: readonly Partition[], run: StreamsHistory): StreamsReason {
  const view = run.recorded.end;
  const [busiest] = getPartitions(view)
    .filter((partition) => !owned.includes(partition) && getLag(view, partition) > view.parameters.maxPollRecords)
    .sort((a, b) => getLag(view, b) - getLag(view, a));
  const owner = busiest === undefined ? undefined : findOwner(getGroup(view), busiest);
  const elsewhere =
    busiest !== undefined &&
    owner &&
    `${capitalize(formatPartition(busiest))} has a lag of ${getLag(view, busiest)}, but belongs to ${run.name(owner.address)}.`;
  return {
    kind: 'neutral',
    question: `Why is ${run.name(address)} idle?`,
    sentences: [
      cite(`It has read all of ${formatPartitions(owned)}.`),
      elsewhere ? joinSentences(cite(elsewhere), explainAbsence(owner, run)) : undefined,
    ],
  };
}

/** What a consumer's crash, stop or pause means for the group, and for its records. */
export function explainInactive(fault: ProcessFault, run: StreamsHistory): PartialReason<Streams> | undefined {
  const { address } = fault;
  if (run.recorded.end.process(address)?.kind !== 'consumer') return undefined;
  const member = getGroup(run.recorded.end).members.find((candidate) => candidate.address === address);
  const removal = findRemoval(address, run, fault.id);
  const down = fault.kind === 'crashed' ? explainDown(fault, run).toReversed() : [run.explainFault(fault)];
  const expiry = run.last(
    'leasesFreed',
    ({ id, data }) => id > fault.id && data.consumer === address && data.reason === 'expired',
  );
  const membership = removal
    ? explainRemoval(removal, run)
    : expiry
      ? describeLeaseEnd(expiry, run)
      : member && explainAbsence(member, run);
  const first = joinSentences(
    ...down.filter((sentence) => !membership?.text.includes(sentence?.text ?? '')),
    membership,
  );
  const loss = run.first('jobLost', (entry) => entry.address === address && entry.causeId === fault.id);
  if (loss !== undefined) {
    const reason = explainLoss(loss, run);
    return { sentences: [first, reason?.sentences[0]] };
  }
  const works = findRecordsToRepeat(address, run).filter(
    (work) => run.all('workFinished', isAboutRecord(work.data.itemId)).length === 1,
  );
  const text = `It had processed ${formatRecords(works.map(({ data }) => data.itemId))} without committing. The next owner repeats that work.`;
  return { sentences: [first, works.length > 0 ? cite(text, ...works) : undefined] };
}
