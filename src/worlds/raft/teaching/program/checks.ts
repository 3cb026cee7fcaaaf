import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { describeFailedShare, describeWholeWait } from '../../../common/programs/extent.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Check } from '../../../common/programs/program.ts';
import type { RaftRun, ReplicatedQueue } from '../../model/types.ts';
import {
  describeDuplicate,
  describeInventedRead,
  describeStaleRead,
  describeUncommitted,
  describeWait,
  type Wait,
} from './harms.ts';
import { type Commit, listCommits, listQuorumLosses } from './history.ts';

/* The checks compare what the apps were told with what the cluster has committed. */

const MAX_WAIT_SECONDS = 25;

export const listEffects = (run: RaftRun): readonly Commit[] =>
  listCommits(run).filter(({ original }) => original === undefined);

const findEffect = (run: RaftRun, id: unknown, untilMicros: Micros): Commit | undefined =>
  listEffects(run).find(({ requestId, atMicros }) => requestId === id && atMicros <= untilMicros);

export const confirmedAfterCommit: Check<ReplicatedQueue> = {
  title: 'Confirm only what is committed',
  findHarm(run) {
    const answers = listEntries(run, 'appAnswered').filter(({ data }) => data.op !== 'read');
    const early = answers.filter(({ atMicros, data }) => findEffect(run, data.id, atMicros) === undefined);
    const extent = describeFailedShare(early.length, answers.length, 'confirmations');
    return early[0] && { ...describeUncommitted(run, early[0]), extent };
  },
};

export const noDuplicates: Check<ReplicatedQueue> = {
  title: 'No job is in the log twice',
  findHarm(run) {
    // Writing the same value again does no harm.
    if (run.end.parameters.workload !== 'jobs') return undefined;
    const effects = listEffects(run);
    const getFirst = ({ requestId, atMicros }: Commit) => findEffect(run, requestId, atMicros)!;
    const repeats = effects.filter((effect) => getFirst(effect) !== effect);
    const [second] = repeats;
    if (second === undefined) return undefined;
    const extent = describeFailedShare(new Set(repeats.map(getFirst)).size, effects.length - repeats.length, 'jobs');
    return { ...describeDuplicate(run, getFirst(second), second), extent };
  },
};

export const readsAreFresh: Check<ReplicatedQueue> = {
  title: 'A read sees every confirmed write',
  findHarm(run) {
    const requests = listEntries(run, 'appAsked');
    const answers = listEntries(run, 'appAnswered');
    const reads = answers.filter(({ data }) => data.op === 'read');
    const harms = reads.flatMap((read) => {
      const { value } = read.data;
      if (value !== null && findEffect(run, value, read.atMicros) === undefined) return describeInventedRead(run, read);
      const start = requests.findLast(({ data }) => data.id === read.data.id)!;
      const write = answers.findLast(({ id, data }) => data.op === 'write' && id < start.id);
      return write !== undefined && Number(value) < write.data.id ? describeStaleRead(run, read, write) : [];
    });
    return harms[0] && { ...harms[0], extent: describeFailedShare(harms.length, reads.length, 'reads') };
  },
};

/** The clock stops while the cluster has no quorum. */
function getDueMicros(run: RaftRun, startMicros: Micros): Micros {
  let dueMicros = startMicros + MAX_WAIT_SECONDS * MICROS_PER_SECOND;
  for (const { fromMicros, toMicros } of listQuorumLosses(run))
    if (fromMicros < dueMicros && toMicros > startMicros) dueMicros += toMicros - Math.max(fromMicros, startMicros);
  return dueMicros;
}

/** An app waits first for its client to take a request, and then for the answer. A restart doesn't reset the clock. */
function findLongWait(run: RaftRun, client: Address): Wait | undefined {
  const requests = listEntries(run, 'appAsked').filter(({ address }) => address === client);
  const answers = listEntries(run, 'appAnswered').filter(({ address }) => address === client);
  for (let turn = 0; turn < run.end.parameters.operationCount && turn <= answers.length; turn++) {
    const previous = answers[turn - 1];
    const asked = requests.find(({ id }) => id > (previous?.id ?? 0));
    const phases = [
      { request: undefined, fromMicros: previous?.atMicros ?? 0, end: asked },
      ...(asked ? [{ request: asked.data, fromMicros: asked.atMicros, end: answers[turn] }] : []),
    ];
    for (const { request, fromMicros, end } of phases) {
      const dueMicros = getDueMicros(run, fromMicros);
      if (dueMicros < (end?.atMicros ?? run.end.nowMicros))
        return { client, request, fromMicros, dueMicros, endMicros: end?.atMicros };
    }
  }
  return undefined;
}

export const answeredInTime: Check<ReplicatedQueue> = {
  title: `Answer within ${MAX_WAIT_SECONDS} s if there’s a quorum`,
  findHarm(run) {
    const [wait] = getProcesses(run.end, 'client')
      .flatMap(({ address }) => findLongWait(run, address) ?? [])
      .sort((a, b) => a.dueMicros - b.dueMicros);
    if (wait === undefined) return undefined;
    return {
      ...describeWait(run, wait, MAX_WAIT_SECONDS),
      extent: describeWholeWait(wait.fromMicros, wait.endMicros),
    };
  },
};
