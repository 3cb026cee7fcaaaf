import type { Address, TraceEntry } from '../../../../src/simulation/kernel/types.ts';
import type { Truth } from '../truth.ts';
import { bothOf, diskOf, isStoredTwice } from './held.ts';
import type { Look, Promises } from './reading.ts';

/** Coordinators that are up and believe that they lead. */
const leaders = (truth: Truth): readonly Address[] =>
  truth.all('coordinator').flatMap(({ address, status, data }) => {
    return status === 'up' && (data as { isLeading: boolean } | undefined)?.isLeading ? [address] : [];
  });

const hasLockService = ({ view }: Truth): boolean =>
  ['lease', 'session', 'lockDelay'].includes(view.parameters.strategy as string);

/** Time passes while some lead wrongly, or one of them writes. A leader that steps down at the same instant did no harm. */
function lasting(wrongOf: (leading: readonly Address[], truth: Truth) => readonly Address[]): Look {
  let isWrong = false;
  let lastMicros = 0;
  return (truth, news) => {
    const hasLasted = isWrong && truth.view.nowMicros > lastMicros;
    const writers = news
      .filter(({ kind, data }) => kind === 'messageSent' && (data.message as { kind: string }).kind === 'write')
      .map(({ address }) => address);
    const now = leaders(truth);
    const wrong = wrongOf([...new Set([...now, ...writers])], truth);
    isWrong = wrongOf(now, truth).length > 0;
    lastMicros = truth.view.nowMicros;
    return hasLasted || writers.some((writer) => wrong.includes(writer));
  };
}

type Line = { readonly token: number; readonly from: Address; readonly accepted: boolean };

/** Every job that anybody has, or that is in a message. A list of a coordinator counts: it may still assign what is there. */
function somewhere(truth: Truth): ReadonlySet<number> {
  type Task = { readonly jobId: number };
  const tasks: (Task | undefined)[] = [];
  const ids: number[] = bothOf(truth, 'result-store').flatMap(({ ledger }) => [...ledger.keys()]);
  for (const { waiting } of bothOf(truth, 'broker')) ids.push(...waiting);
  for (const { open } of bothOf(truth, 'storage'))
    tasks.push(...open.filter(({ isFinished }: { isFinished: boolean }) => !isFinished));
  for (const { address, kind, data } of truth.view.addresses().map(truth.process, truth)) {
    if (data === undefined) continue;
    const held = truth.kept(address);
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

/** Whether a coordinator could lead: nothing is wrong with it, nor with what it needs. */
function someoneCouldLead(truth: Truth): boolean {
  const { strategy, messageLossProbability } = truth.view.parameters;
  const isSound = (address: Address): boolean => {
    const process = truth.view.process(address);
    return process?.status === 'up' && process.clock.ratePpm === 1_000_000 && process.slowFactor === 1;
  };
  const isSlow = (one: Address): boolean =>
    truth.view
      .rules()
      .some(
        (rule) => rule.kind === 'slowLink' && [one, 'lock-service'].every((end) => [rule.from, rule.to].includes(end)),
      );
  const all = truth.all('coordinator').map(({ address }) => address);
  if (!hasLockService(truth)) return (strategy === 'static' ? all.slice(0, 1) : all).some(isSound);
  return (
    messageLossProbability !== 1 &&
    isSound('lock-service') &&
    all.some((one) => isSound(one) && truth.talk(one, 'lock-service') && !isSlow(one))
  );
}

/** Something failed, was repaired or was changed. */
const isUnrest = ({ kind, address }: TraceEntry): boolean =>
  address === 'script'
    ? !['commandGiven', 'commandMissed', 'messageNotAwaited'].includes(kind)
    : kind === 'parameterChanged' ||
      (/^(coordinator-|lock-service)/.test(address) &&
        /^(started|crashed|restarted|paused|resumed|skewed|slowed|diskWiped|left|commanded)$/.test(kind));

export const leaderElectionPromises: Promises = {
  atMostOneLeader: () => lasting((leading) => (leading.length > 1 ? leading : [])),

  /** The lock service has another one's name on its disk. Without one, who began last is in charge. */
  leaderKnowsItLeads() {
    let inOrder: readonly Address[] = [];
    return lasting((leading, truth) => {
      inOrder = [...inOrder.filter((one) => leading.includes(one)), ...leading.filter((one) => !inOrder.includes(one))];
      const inCharge = hasLockService(truth) ? diskOf(truth, 'lock-service')?.grant?.holder : inOrder.at(-1);
      return inCharge === undefined ? [] : leading.filter((one) => one !== inCharge);
    });
  },

  /** An accepted write has a lower token than an earlier one, or the same, and another leader has written with it since. */
  noStaleWriteAccepted() {
    const accepted: Line[] = [];
    return (truth) => {
      const ledger: readonly Line[] = diskOf(truth, 'storage')?.ledger ?? [];
      return ledger
        .filter((line) => line.accepted && !accepted.includes(line))
        .map((line) => {
          const own = accepted.findLastIndex(({ token, from }) => token === line.token && from === line.from);
          const isStale = accepted.some(
            ({ token, from }, place) =>
              token > line.token || (own >= 0 && place > own && token === line.token && from !== line.from),
          );
          accepted.push(line);
          return isStale;
        })
        .includes(true);
    };
  },

  eachJobTakesEffectOnce: () => isStoredTwice,

  /** A job that the job board had has no result, and is nowhere. */
  noJobLost() {
    const open = new Set<number>();
    const done = new Set<number>();
    return (truth, news) => {
      for (const { kind, data } of news) if (kind === 'jobAdded') open.add(data.jobId as number);
      for (const jobId of diskOf(truth, 'result-store')?.ledger.keys() ?? []) done.add(jobId);
      for (const jobId of done) open.delete(jobId);
      const found = somewhere(truth);
      return [...open].some((jobId) => !found.has(jobId));
    };
  },

  /**
   * For longer than the limit nobody led, nothing failed or was repaired, and somebody could have led. While messages get lost at
   * random the limit is longer, and only the watcher knows how long.
   */
  someoneLeadsEventually() {
    let leaderlessMicros: number | undefined = 0;
    let quietMicros = 0;
    let dueMicros = Number.POSITIVE_INFINITY;
    return (truth, news) => {
      const isLate = truth.view.nowMicros > dueMicros;
      const { someoneLeadsWithinMs, messageLossProbability } = truth.view.parameters;
      if (news.some(isUnrest)) quietMicros = truth.view.nowMicros;
      leaderlessMicros = leaders(truth).length > 0 ? undefined : (leaderlessMicros ?? truth.view.nowMicros);
      const isOverdue = leaderlessMicros !== undefined && someoneCouldLead(truth);
      dueMicros = isOverdue
        ? Math.max(leaderlessMicros!, quietMicros) + 1_000 * (someoneLeadsWithinMs as number)
        : Number.POSITIVE_INFINITY;
      return isLate && (messageLossProbability === 0 || undefined);
    };
  },
};
