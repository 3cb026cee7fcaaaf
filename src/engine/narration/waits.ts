import { areConnected } from '../simulation/kernel/network.ts';
import type { Address, Micros } from '../simulation/kernel/types.ts';
import { findArrival } from './impediments.ts';
import type { ExplanationSentence, RunHistory } from './runHistory.ts';

/* Counts unfinished work by what it waits for at the end of a run. Each world classifies its own in `waitGroups.ts`. */

type WaitReason =
  | 'inProgress'
  | 'freeWorker'
  | 'slowProcess'
  | 'stoppedProcess'
  | 'brokenLink'
  | 'lostMessage'
  | 'hangingCall'
  | 'retry'
  | 'visibilityTimeout'
  | 'lock'
  | 'blocked'
  | 'rebalance'
  | 'commit'
  | 'leader'
  | 'quorum';

/** What one job or process is doing. */
export type Wait = {
  readonly reason: WaitReason;
  /** "waits for a lock", and "wait for a lock". Equal phrases make one group. */
  readonly singular: string;
  readonly plural: string;
  /** The steps that name its mechanism. */
  readonly explain?: Mechanism | undefined;
};

export type Mechanism = () => readonly (string | ExplanationSentence | undefined)[];

export type Backlog = {
  /** "unfinished job". */
  readonly noun: string;
  /** The oldest first. */
  readonly waits: readonly Wait[];
  /** Replaces the mechanism of the waits, unless it is empty. */
  readonly explain?: Mechanism | undefined;
};

type WaitGroup = { readonly reason: WaitReason; readonly count: number };

/** A question about a playground's meter or status line. */
export type MeterQuestion = {
  /**
   * `state` and `case` trace the question's subject, and `outage` adds the work that it holds up. `backlog` explains the
   * largest group of waiting work, and `age` the group of the oldest. `faults` explains only work that a fault holds up.
   */
  readonly kind: 'state' | 'outage' | 'case' | 'backlog' | 'age' | 'faults';
  readonly metricId: string | undefined;
  /** The page states the arrivals and completions since `sinceMicros`. */
  readonly hasFlow: boolean;
  readonly sinceMicros: Micros;
};

export const waitsFor = (reason: WaitReason, object: string, explain?: Mechanism): Wait => ({
  reason,
  singular: `waits for ${object}`,
  plural: `wait for ${object}`,
  explain,
});

export const inState = (reason: WaitReason, state: string, explain?: Mechanism): Wait => ({
  reason,
  singular: `is ${state}`,
  plural: `are ${state}`,
  explain,
});

const FAULT_REASONS: readonly WaitReason[] = [
  'slowProcess',
  'stoppedProcess',
  'brokenLink',
  'lostMessage',
  'hangingCall',
  'retry',
  'visibilityTimeout',
  'blocked',
  'leader',
];

/** A healthy system has the other waits too. */
export const isDueToFault = ({ reason }: Wait): boolean => FAULT_REASONS.includes(reason);

export const IN_PROGRESS = inState('inProgress', 'in progress');

export const LOST_MESSAGE = inState('lostMessage', 'held up by a lost message', () => [
  'Nobody is told of a lost message, so only a timeout ends the wait.',
]);

export function findStoppedState(address: Address, run: RunHistory): 'down' | 'frozen' | undefined {
  const status = run.recorded.end.process(address)?.status;
  if (status === 'up') return undefined;
  return status === 'paused' ? 'frozen' : 'down';
}

export function findStoppedWait(address: Address, run: RunHistory, explain?: Mechanism): Wait | undefined {
  const state = findStoppedState(address, run);
  return state && waitsFor('stoppedProcess', `${run.name(address)} (${state})`, explain);
}

export function findSlowWait(address: Address, run: RunHistory, explain?: Mechanism): Wait | undefined {
  const factor = run.recorded.end.process(address)?.slowFactor ?? 1;
  return factor > 1 ? waitsFor('slowProcess', `${run.name(address)} (${factor}× slower)`, explain) : undefined;
}

/** Undefined if the callee runs, and the network connects the two. */
export function findUnreachableWait(caller: Address, callee: Address, run: RunHistory): Wait | undefined {
  const stopped = findStoppedWait(callee, run);
  if (stopped || areConnected(run.recorded.end.rules(), caller, callee)) return stopped;
  return inState('brokenLink', `held up by a broken link to ${run.name(callee)}`);
}

/** Undefined unless the latest message between two processes was dropped. */
export function findLostMessageWait(a: Address, b: Address, run: RunHistory): Wait | undefined {
  const sent = run.last(
    'messageSent',
    ({ address, data }) => (address === a && data.to === b) || (address === b && data.to === a),
  );
  return sent && findArrival(sent, run)?.kind === 'messageDropped' ? LOST_MESSAGE : undefined;
}

/** Work that awaits only its commit is normal, so it must outnumber a group this many times to come before it. */
const MIN_UNCOMMITTED_LEAD = 3;

/** The largest first, but the work in progress last. */
export function groupWaits(waits: readonly Wait[]): readonly (Wait & WaitGroup)[] {
  const groups = new Map<string, Wait & WaitGroup>();
  for (const wait of waits) {
    const group = groups.get(wait.plural) ?? { ...wait, count: 0 };
    groups.set(wait.plural, { ...group, count: group.count + 1 });
  }
  const rank = ({ reason }: Wait) => Number(reason === 'inProgress');
  const weigh = ({ reason, count }: WaitGroup) => (reason === 'commit' ? count / MIN_UNCOMMITTED_LEAD : count);
  return [...groups.values()].sort((a, b) => rank(a) - rank(b) || weigh(b) - weigh(a));
}
