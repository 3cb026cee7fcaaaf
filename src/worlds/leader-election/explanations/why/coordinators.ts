import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { findProcessFault, getParametersAt } from '#engine/narration/activeFaults.ts';
import { findRoundTripImpediments } from '#engine/narration/impediments.ts';
import {
  describeImpediments,
  explainLostMessages,
  explainTotalLoss,
  explainUnreachable,
  getPeriodMs,
} from '#engine/narration/lostContact.ts';
import { cite } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import { MAY_STILL_ACT } from '../../model/protocol/rules.ts';
import { getLeaseTiming, isJudgedByService } from '../../model/protocol/timing.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { findLeadershipStart, getLeadershipStarts } from './leadershipHistory.ts';
import { findGrant, findLastLockEntry, findLockDelay } from './lockState.ts';
import { explainLeadershipEnd, findSlowLockService } from './stepDown.ts';
import { formatInterval, formatOwnClock, getLeaseNoun, getLockNoun, usesLockService } from './strategy.ts';
import { explainTwoLeaders } from './twoLeaders.ts';

/** What a coordinator does or waits for. */
export function explainCoordinator(address: Address, run: ElectionHistory, atMicros: Micros): Reason<LeaderElection> {
  const start = findLeadershipStart(address, run);
  if (start !== undefined) return explainLeader(start, run);
  return {
    kind: 'neutral',
    question: `What does ${run.name(address)} wait for?`,
    sentences: explainStandby(address, run, atMicros),
  };
}

function explainLeader(start: Entry<'leadershipBegan'>, run: ElectionHistory): Reason<LeaderElection> {
  const { address } = start;
  const successor = getLeadershipStarts(run).findLast(({ id }) => id > start.id);
  if (successor !== undefined)
    return {
      kind: 'trouble',
      question: `Why does ${run.name(address)} still lead?`,
      sentences: explainTwoLeaders(address, successor, run).sentences,
    };
  const question = `What does ${run.name(address)} do?`;
  const leads = cite(`${run.capitalisedName(address)} has led since {${start.atMicros}}.`, start);
  const { parameters } = run.events;
  if (!usesLockService(run)) {
    const hasStandbys = parameters.strategy !== 'static' && parameters.coordinators > 1;
    const text = `It sends a heartbeat ${formatInterval(parameters.heartbeatIntervalMs)}${formatOwnClock(address, run)}.`;
    return {
      kind: 'neutral',
      question,
      sentences: [leads, hasStandbys ? cite(text) : undefined, explainTotalLoss(run)],
    };
  }
  const { deadlineMs, renewEveryMs } = getLeaseTiming(parameters);
  const ending =
    run.events.scenario.rule?.name === MAY_STILL_ACT.name
      ? 'It steps down when its rule says so.'
      : parameters.leaderStopsAtDeadline
        ? `If it gets no answer for ${formatExactMs(deadlineMs)}${formatOwnClock(address, run)}, it steps down.`
        : 'It doesn’t step down, even if no answer comes.';
  return {
    kind: 'neutral',
    question,
    sentences: [
      leads,
      explainUnreachable(address, LOCK_SERVICE, run) ??
        cite(`It renews its ${getLeaseNoun(run)} ${formatInterval(renewEveryMs)}.`),
      cite(ending),
    ],
  };
}

const findState = (address: Address, run: ElectionHistory) =>
  run.last('stateEntered', (entry) => entry.address === address);

function explainStandby(address: Address, run: ElectionHistory, atMicros: Micros): Reason['sentences'] {
  const { strategy } = run.events.parameters;
  if (strategy === 'static') return [cite('There is no election: only coordinator 1 may lead.')];
  if (!usesLockService(run)) return explainHeartbeatWatcher(address, run, atMicros);
  const fault = explainUnreachable(address, LOCK_SERVICE, run);
  const end = run.last('leadershipEnded', (entry) => entry.address === address);
  if (end !== undefined && findState(address, run)?.data.state === 'steppedDown') {
    const stepDown = explainLeadershipEnd(end, run);
    const retries = cite(`It’s still trying to renew its ${getLeaseNoun(run)}.`);
    // A newer fault keeps it from renewing now.
    if (fault !== undefined && !fault.evidence.every((entry) => stepDown[0]?.evidence.includes(entry)))
      return [fault, cite(`Without the lock service, ${run.name(address)} can’t lead.`)];
    return [...stepDown, retries];
  }
  if (fault !== undefined) return [fault, cite(`Without the lock service, ${run.name(address)} can’t lead.`)];
  return strategy === 'session' ? explainQueuedSession(address, run) : explainLeaseWatcher(address, run, atMicros);
}

/** The last message of a kind that a coordinator has received since it started. */
function findLastDelivery(
  address: Address,
  run: ElectionHistory,
  isWanted: (delivery: Entry<'messageDelivered'>) => boolean,
) {
  const crash = run.last('crashed', (entry) => entry.address === address);
  return run.last(
    'messageDelivered',
    (entry) => entry.address === address && entry.id > (crash?.id ?? 0) && isWanted(entry),
  );
}

function explainHeartbeatWatcher(address: Address, run: ElectionHistory, atMicros: Micros): Reason['sentences'] {
  const state = findState(address, run);
  if (state?.data.state === 'campaigning')
    return [cite(`It asked those with higher numbers ${timeLink(state)}. If none of them answers, it leads.`, state)];
  const heartbeat = findLastDelivery(address, run, ({ data }) => ['heartbeat', 'victory'].includes(data.message.kind));
  // The running timer was started with the settings at the last heartbeat.
  const { strategy, coordinators, failureTimeoutMs, detector } =
    heartbeat === undefined ? run.events.parameters : getParametersAt(run, heartbeat.id);
  const condition =
    detector === 'fixed'
      ? `If no heartbeat comes for ${formatExactMs(failureTimeoutMs)}`
      : 'If the silence lasts too long';
  // The standbys take over one after another, in the order of their numbers.
  const takeover = coordinators <= 2 ? 'it takes over' : 'one of the standbys takes over';
  const outlook = cite(`${condition}, ${strategy === 'bully' ? 'it holds an election' : takeover}.`);
  const name = run.capitalisedName(address);
  if (heartbeat === undefined) return [cite(`${name} has not heard from a leader since it started.`), outlook];
  const { from } = heartbeat.data;
  const silence = { address, sinceMicros: heartbeat.atMicros, untilMicros: atMicros };
  const text = `${name} last heard from the leader, ${run.name(from)}, ${formatMs(getPeriodMs(silence))} ago.`;
  return [{ ...cite(text, heartbeat), silence }, explainLostMessages(from, address, silence, run), outlook];
}

function explainLeaseWatcher(address: Address, run: ElectionHistory, atMicros: Micros): Reason['sentences'] {
  const lockDelay = findLockDelay(run);
  if (lockDelay !== undefined)
    return [
      cite('Nobody may take the lock until the lock delay ends.', lockDelay),
      cite(`The delay lasts ${formatExactMs(lockDelay.data.forMs)}, so that writes in flight can finish.`),
    ];
  const lock = getLockNoun(run);
  const name = run.capitalisedName(address);
  const grant = findGrant(run);
  if (grant === undefined)
    return [cite(`The ${lock} is free. ${name} asks for it, and leads if it is the first.`, findLastLockEntry(run))];
  const { holder } = grant.data;
  if (holder === address)
    return [
      cite(
        `The ${lock} is still recorded for ${run.name(address)}, which leads when the lock service confirms that.`,
        grant,
      ),
    ];
  const fault = findProcessFault(holder, run);
  const { durationMs } = getLeaseTiming(getParametersAt(run, grant.id));
  const duration = formatMs(durationMs);
  // Once the lease is overdue, what holds up this standby matters too.
  const recent = { sinceMicros: atMicros - durationMs * 1_000, untilMicros: atMicros };
  const impediments =
    grant.atMicros < recent.sinceMicros
      ? [...findRoundTripImpediments(address, LOCK_SERVICE, recent, run), ...findSlowLockService(recent, run)]
      : [];
  const age = formatMs((atMicros - grant.atMicros) / 1_000);
  return [
    cite(`${run.capitalisedName(holder)} last renewed its ${getLeaseNoun(run)} ${age} ago.`, grant),
    describeImpediments([fault && run.explainFault(fault), ...impediments], run),
    cite(
      isJudgedByService(run.events.parameters)
        ? `If no renewal comes for ${duration}, the lock service ends its ${getLeaseNoun(run)}.`
        : `If ${run.name(address)} sees no renewal for ${duration}${formatOwnClock(address, run)}, it asks for the lease itself.`,
    ),
  ];
}

const getQueuePosition = ({ data: { message } }: Entry<'messageDelivered'>) =>
  (message.kind === 'standing' || message.kind === 'pong') && message.node !== null ? message : undefined;

/** With sessions, a standby waits until those with lower numbers are gone. */
function explainQueuedSession(address: Address, run: ElectionHistory): Reason['sentences'] {
  const name = run.capitalisedName(address);
  const delivery = findLastDelivery(address, run, (entry) => getQueuePosition(entry) !== undefined);
  const position = delivery && getQueuePosition(delivery);
  const process = run.recorded.end.process(address);
  const node = process?.kind === 'coordinator' ? process.data?.node : undefined;
  if (position === undefined || position.node !== node)
    return [cite(`${name} waits for a sequence number from the lock service.`)];
  const leader = findGrant(run)?.data.holder;
  if (leader === undefined || leader === address)
    return [cite(`${name} has sequence number ${node}, and waits for the lock service to say who leads.`, delivery)];
  const watched = run.events.parameters.watchesPredecessorOnly ? 'the one just before it' : run.name(leader);
  return [
    cite(`${name} has sequence number ${node}. The lowest leads: that of ${run.name(leader)}.`, delivery),
    cite(`The lock service notifies it when ${watched} is gone.`),
  ];
}
