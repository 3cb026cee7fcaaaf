import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { GroundTruth } from '../groundTruth.ts';
import type { InvariantOracle, InvariantOracles } from './oracle.ts';
import { getMemoryAndDisk, getProcessDisk, isStoredTwice } from './processState.ts';

/** The running coordinators that consider themselves leader. */
const leaders = (truth: GroundTruth): readonly Address[] =>
  truth.processesOfKind('coordinator').flatMap(({ address, status, data }) => {
    return status === 'up' && (data as { isLeading: boolean } | undefined)?.isLeading ? [address] : [];
  });

const hasLockService = ({ view }: GroundTruth): boolean =>
  ['lease', 'session', 'lockDelay'].includes(view.parameters.strategy as string);

/**
 * An oracle that is violated if time passes while there are illegitimate leaders, or one of them writes. A leader that
 * steps down at the same instant is harmless.
 */
function createLeaderOracle(
  getIllegitimate: (leading: readonly Address[], truth: GroundTruth) => readonly Address[],
): InvariantOracle {
  let isWrong = false;
  let lastMicros = 0;
  return (truth, newEntries) => {
    const hasLasted = isWrong && truth.view.nowMicros > lastMicros;
    const writers = newEntries
      .filter(({ kind, data }) => kind === 'messageSent' && (data.message as { kind: string }).kind === 'write')
      .map(({ address }) => address);
    const now = leaders(truth);
    const wrong = getIllegitimate([...new Set([...now, ...writers])], truth);
    isWrong = getIllegitimate(now, truth).length > 0;
    lastMicros = truth.view.nowMicros;
    return hasLasted || writers.some((writer) => wrong.includes(writer));
  };
}

type LedgerRow = { readonly token: number; readonly from: Address; readonly accepted: boolean };

/**
 * The ids of all jobs held by a process or carried by a message. A coordinator's list counts, because it may still
 * assign those.
 */
function findExistingJobs(truth: GroundTruth): ReadonlySet<number> {
  type Task = { readonly jobId: number };
  const tasks: (Task | undefined)[] = [];
  const ids: number[] = getMemoryAndDisk(truth, 'result-store').flatMap(({ ledger }) => [...ledger.keys()]);
  for (const { waiting } of getMemoryAndDisk(truth, 'broker')) ids.push(...waiting);
  for (const { open } of getMemoryAndDisk(truth, 'storage'))
    tasks.push(...open.filter(({ isFinished }: { isFinished: boolean }) => !isFinished));
  for (const { address, kind, data } of truth.view.addresses().map(truth.process, truth)) {
    if (data === undefined) continue;
    const held = truth.memoryOrDisk(address);
    if (kind === 'worker') tasks.push(held.task, ...held.line);
    if (kind === 'producer') ids.push(...held.pending.map(({ item }: { item: { id: number } }) => item.id));
    if (kind === 'coordinator') {
      ids.push(...held.jobs);
      tasks.push(...(held.round?.assignments ?? []), ...held.writing);
    }
  }
  for (const { message } of truth.view.inFlight()) {
    const { kind, jobId, itemId, jobs } = message as Record<string, unknown>;
    if (['assignment', 'write', 'jobAdded'].includes(kind as string)) ids.push(jobId as number);
    if (kind === 'store') ids.push(itemId as number);
    if (kind === 'listed') ids.push(...(jobs as number[]));
  }
  return new Set([...ids, ...tasks.flatMap((task) => (task === undefined ? [] : [task.jobId]))]);
}

/** Whether some coordinator, and everything that it depends on, is free of faults. */
function someoneCouldLead(truth: GroundTruth): boolean {
  const { strategy, messageLossProbability } = truth.view.parameters;
  const isHealthy = (address: Address): boolean => {
    const process = truth.view.process(address);
    return process?.status === 'up' && process.clock.ratePpm === 1_000_000 && process.slowFactor === 1;
  };
  const isSlow = (one: Address): boolean =>
    truth.view
      .rules()
      .some(
        (rule) => rule.kind === 'slowLink' && [one, 'lock-service'].every((end) => [rule.from, rule.to].includes(end)),
      );
  const all = truth.processesOfKind('coordinator').map(({ address }) => address);
  if (!hasLockService(truth)) return (strategy === 'static' ? all.slice(0, 1) : all).some(isHealthy);
  return (
    messageLossProbability !== 1 &&
    isHealthy('lock-service') &&
    all.some((one) => isHealthy(one) && truth.areConnected(one, 'lock-service') && !isSlow(one))
  );
}

/** Whether an entry is a fault, a repair or a parameter change. */
const isDisturbance = ({ kind, address }: TraceEntry): boolean =>
  address === 'script'
    ? !['commandGiven', 'commandMissed', 'messageNotAwaited'].includes(kind)
    : kind === 'parameterChanged' ||
      (/^(coordinator-|lock-service)/.test(address) &&
        /^(started|crashed|restarted|paused|resumed|skewed|slowed|diskWiped|left|commanded)$/.test(kind));

export const leaderElectionOracles: InvariantOracles = {
  atMostOneLeader: () => createLeaderOracle((leading) => (leading.length > 1 ? leading : [])),

  /**
   * The legitimate leader is the holder on the lock service's disk. Without a lock service, it is the most recent one.
   */
  leaderKnowsItLeads() {
    let inOrder: readonly Address[] = [];
    return createLeaderOracle((leading, truth) => {
      inOrder = [...inOrder.filter((one) => leading.includes(one)), ...leading.filter((one) => !inOrder.includes(one))];
      const inCharge = hasLockService(truth) ? getProcessDisk(truth, 'lock-service')?.grant?.holder : inOrder.at(-1);
      return inCharge === undefined ? [] : leading.filter((one) => one !== inCharge);
    });
  },

  /**
   * Violated if an accepted write has a lower token than an earlier one, or the same token after another leader has
   * written with it.
   */
  noStaleWriteAccepted() {
    const accepted: LedgerRow[] = [];
    return (truth) => {
      const ledger: readonly LedgerRow[] = getProcessDisk(truth, 'storage')?.ledger ?? [];
      return ledger
        .filter((line) => line.accepted && !accepted.includes(line))
        .map((line) => {
          const own = accepted.findLastIndex(({ token, from }) => token === line.token && from === line.from);
          const isStale = accepted.some(
            ({ token, from }, index) =>
              token > line.token || (own >= 0 && index > own && token === line.token && from !== line.from),
          );
          accepted.push(line);
          return isStale;
        })
        .includes(true);
    };
  },

  eachJobTakesEffectOnce: () => isStoredTwice,

  /** Violated if a job that was on the job board has no result and exists nowhere. */
  noJobLost() {
    const open = new Set<number>();
    const done = new Set<number>();
    return (truth, newEntries) => {
      for (const { kind, data } of newEntries) if (kind === 'jobAdded') open.add(data.jobId as number);
      for (const jobId of getProcessDisk(truth, 'result-store')?.ledger.keys() ?? []) done.add(jobId);
      for (const jobId of done) open.delete(jobId);
      const found = findExistingJobs(truth);
      return [...open].some((jobId) => !found.has(jobId));
    };
  },

  /**
   * Violated if no leader exists for longer than the limit, without faults or repairs, although one was possible. With
   * random message loss the limit is longer and only the checker knows it, so the oracle is undecided.
   */
  someoneLeadsEventually() {
    let leaderlessMicros: number | undefined = 0;
    let quietMicros = 0;
    let dueMicros = Number.POSITIVE_INFINITY;
    return (truth, newEntries) => {
      const isLate = truth.view.nowMicros > dueMicros;
      const { someoneLeadsWithinMs, messageLossProbability } = truth.view.parameters;
      if (newEntries.some(isDisturbance)) quietMicros = truth.view.nowMicros;
      leaderlessMicros = leaders(truth).length > 0 ? undefined : (leaderlessMicros ?? truth.view.nowMicros);
      const isOverdue = leaderlessMicros !== undefined && someoneCouldLead(truth);
      dueMicros = isOverdue
        ? Math.max(leaderlessMicros!, quietMicros) + 1_000 * (someoneLeadsWithinMs as number)
        : Number.POSITIVE_INFINITY;
      return isLate && (messageLossProbability === 0 || undefined);
    };
  },
};
