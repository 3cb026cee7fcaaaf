import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { agree, type CaptionContext, getAddresses } from '#engine/narration/captionContext.ts';
import {
  type CaptionRule,
  type CaptionSentence,
  createRuleBuilder,
  Priority,
  unchanged,
} from '#engine/narration/captionRule.ts';
import { createFaultRules } from '#engine/narration/faultCaptions.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import { getDataOrDisk, getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { isPlaygroundId } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { hasLockService, LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { Entry, LeaderElection } from '../../model/types.ts';
import { getJobId, getToken } from '../entries.ts';
import { getGapMs, getLeaderlessGaps } from '../why/leadershipHistory.ts';
import { findExpiry } from '../why/lockState.ts';

type ElectionCaptionContext = CaptionContext<LeaderElection>;
const rule = createRuleBuilder<LeaderElection>();

/** The most recent election result before an entry. Earlier leaders that still act are stale. */
const findLatestLeadership = (run: ElectionCaptionContext, beforeId = Number.POSITIVE_INFINITY) =>
  run.last('leadershipBegan', ({ id }) => id < beforeId);

/** The coordinators that believe that they lead, including paused ones. */
const listLeaders = ({ view }: ElectionCaptionContext): readonly Address[] =>
  getProcesses(view, 'coordinator').flatMap(({ address, data }) => (data?.role === 'leading' ? [address] : []));

const isAssigning = (run: ElectionCaptionContext): boolean => listLeaders(run).some(run.isUp);

const countUnassigned = ({ view }: ElectionCaptionContext): number =>
  getDataOrDisk(getProcess(view, BROKER))?.waiting.length ?? 0;

/** Reads the lock service's memory, because `lockDelayEnded` is only recorded a disk sync after the lock opens. */
const isLockDelayed = ({ view }: ElectionCaptionContext): boolean =>
  getProcess(view, LOCK_SERVICE)?.data?.isDelayed === true;

/** Whether a stopped coordinator led when it stopped, and has not been replaced. */
function wasLeader(address: Address, run: ElectionCaptionContext): boolean {
  const began = findLatestLeadership(run);
  const ended = run.last(['leadershipEnded', 'restarted'], (entry) => entry.address === address);
  return began?.address === address && (ended?.id ?? 0) < began.id;
}

/** For how long nobody had led when a leadership began. */
function getLeaderlessMs(began: Entry<'leadershipBegan'>, run: ElectionCaptionContext): number | undefined {
  const gap = getLeaderlessGaps(run).findLast(({ ended }) => ended?.id === began.id);
  return gap?.began && getGapMs(gap);
}

/** The subject of a new leader's caption, after the expiry that let it take over, if there was one. */
function introduceLeader(began: Entry<'leadershipBegan'>, run: ElectionCaptionContext): string {
  const previous = findLatestLeadership(run, began.id)?.address;
  if (previous === undefined || previous === began.address || findExpiry(previous, began, run) === undefined)
    return run.subject(began.address);
  return `The old ${run.parameters.strategy === 'lease' ? 'lease' : 'session'} expired, so ${run.name(began.address)}`;
}

/** The sentence for a leader that was replaced during its pause. */
function describeResume(address: Address, run: ElectionCaptionContext): CaptionSentence | undefined {
  const resumed = run.last('resumed', (entry) => entry.address === address)!;
  const before = run.last(
    ['leadershipBegan', 'leadershipEnded', 'crashed'],
    (entry) => entry.address === address && entry.id < resumed.id,
  );
  if (before?.kind !== 'leadershipBegan' || findLatestLeadership(run)?.address === address) return undefined;
  const subject = run.subject(address);
  const assigned = run.last('assignmentPrepared', (entry) => entry.address === address && entry.id > resumed.id);
  const believes = () => listLeaders(run).includes(address);
  const isSameBelief = unchanged(believes);
  const holds = () => run.isUp(address) && isSameBelief();
  if (assigned !== undefined) {
    const write = `its write for job ${getJobId(assigned)}`;
    return {
      text: `${subject} wakes up and sends ${write} as if it still led.`,
      holds,
      past: `${subject} woke up and sent ${write}.`,
    };
  }
  const belief = believes() ? 'thinks that it still leads' : 'notices that it no longer leads';
  return {
    text: `${subject} wakes up and ${belief}.`,
    holds,
    past: `${subject} woke up after it had been replaced.`,
  };
}

function describeStepDown({ address, data }: Entry<'leadershipEnded'>, run: ElectionCaptionContext): string {
  const subject = run.subject(address);
  const { strategy, releasesOnStop } = run.parameters;
  const noun = strategy === 'lease' ? 'lease' : 'lock';
  switch (data.because) {
    case 'released':
      if (!hasLockService(strategy)) return `${subject} shuts down.`;
      return releasesOnStop
        ? `${subject} shuts down, and releases the ${noun} first.`
        : `${subject} shuts down without releasing the ${noun}.`;
    case 'deadline':
      return `${subject} hasn’t renewed its lease in time, and steps down.`;
    case 'rule':
      return `The rule says that ${run.name(address)} may no longer act. It steps down.`;
    case 'higherToken':
    case 'learned': {
      const others = listLeaders(run).filter((leader) => leader !== address);
      return `${subject} hears of ${others.length === 1 ? run.name(others[0]) : 'another leader'}, and steps down.`;
    }
    default:
      return `${subject} learns that its lease is gone, and steps down.`;
  }
}

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<LeaderElection>({
    wasLeader,
    describeResume,
    describeCrash: (address, run) =>
      wasLeader(address, run) && !isAssigning(run)
        ? { text: 'Nobody assigns jobs now.', holds: () => !isAssigning(run) }
        : undefined,
  }),
  rule({
    id: 'leaderElected',
    on: ['leadershipBegan'],
    priority: () => Priority.Key,
    format(entry, run, batch) {
      const leaders = getAddresses(batch);
      const subject = run.subject(leaders);
      const isSameLeaders = unchanged(() => listLeaders(run));
      const holds = () =>
        isSameLeaders() && leaders.every((leader) => run.isUp(leader) && listLeaders(run).includes(leader));
      if (leaders.length > 1)
        return { text: `${subject} each think that they lead.`, holds, past: `${subject} each took the lead.` };
      const hasToken = run.scenario.headline === 'stale' && run.parameters.storageChecksTokens;
      const token = hasToken ? `, with fencing token ${getToken(entry)}` : '';
      const opening = introduceLeader(entry, run);
      const text = `${opening} leads${run.ordinal(entry) === 1 ? '' : ' now'}${token}.`;
      const past = `${opening} took the lead${token}.`;
      const others = listLeaders(run).filter((leader) => leader !== entry.address);
      // A playground's caption has no room for the expiry and a second sentence. Its meters show the leaders and the gap.
      if (opening !== subject && isPlaygroundId(run.scenario.preset))
        return { text: past, holds, past, ...(others.length === 0 && { about: { kind: 'noLeader' } }) };
      if (others.length > 0)
        return { text: `${text} ${run.subject(others)} ${agree(others, 'hasn’t', 'haven’t')} noticed.`, holds, past };
      const gapMs = getLeaderlessMs(entry, run);
      if (gapMs === undefined) return { text, holds, past };
      const gap = `Before that, nobody led for ${formatMs(gapMs)}.`;
      return { text: `${text} ${gap}`, holds, past: `${past} ${gap}`, about: { kind: 'noLeader' } };
    },
  }),
  rule({
    id: 'leaderSuspected',
    on: ['leaderSuspected'],
    maxCount: 3,
    priority(entry, run) {
      const began = findLatestLeadership(run);
      if (began?.address !== entry.data.who) return undefined;
      const first = run.first('leaderSuspected', ({ id, data }) => id > began.id && data.who === began.address);
      return first === entry ? Priority.High : undefined;
    },
    format({ address, data: { who } }, run) {
      const subject = run.subject(address);
      const isSameState = unchanged(() => [run.isUp(address), run.isUp(who), findLatestLeadership(run)?.id]);
      if (run.parameters.strategy === 'lease') return { text: `${subject} saw no renewal of the lease in time.` };
      return {
        text: `${subject} suspects that ${run.name(who)} has crashed.${run.isUp(who) ? ' It hasn’t.' : ''}`,
        holds: isSameState,
        past: `${subject} suspected that ${run.name(who)} had crashed.`,
      };
    },
  }),
  rule({
    id: 'writeRefused',
    on: ['writeRefused'],
    maxCount: 2,
    priority: () => Priority.Key,
    format(entry, run) {
      const { from, highestToken, byRule } = entry.data;
      const token = getToken(entry);
      const reason = token < highestToken ? `fencing token ${token} is below ${highestToken}` : 'its lease had expired';
      return {
        text: `Storage refuses job ${getJobId(entry)} from ${run.name(from)}: ${byRule ? 'the rule says no' : reason}.`,
      };
    },
  }),
  rule({
    id: 'staleWrite',
    on: ['writeAccepted'],
    maxCount: 2,
    priority: (entry, run) =>
      getToken(entry) < getToken(findLatestLeadership(run, entry.id) ?? entry) ? Priority.Key : undefined,
    format(entry, run) {
      const { from } = entry.data;
      const leader = findLatestLeadership(run, entry.id)!.address;
      const write = `job ${getJobId(entry)} from ${run.name(from)}`;
      const { storageChecksTokens, storageRemembersToken } = run.parameters;
      if (
        storageChecksTokens &&
        !storageRemembersToken &&
        run.last('restarted', ({ address }) => address === 'storage')
      )
        return { text: `Storage accepts ${write}: it restarted, and forgot the highest fencing token.` };
      if (leader === from) return { text: `Storage accepts ${write}, sent with an old fencing token.` };
      return {
        text: `Storage accepts ${write}, although ${run.name(leader)} has replaced it.`,
        holds: run.untilNext('leadershipBegan'),
        past: `Storage accepted ${write}, which had been replaced.`,
      };
    },
  }),
  rule({
    id: 'doneAgain',
    on: ['effectApplied'],
    maxCount: 3,
    priority({ data }, run) {
      if (data.times === 1) return undefined;
      return run.all('effectApplied', (entry) => entry.data.times > 1).length === 1 ? Priority.Key : Priority.Normal;
    },
    format(entry, run) {
      const job = getJobId(entry);
      const writers = new Set(
        run.all('writeAccepted', (write) => getJobId(write) === job).map(({ data }) => data.from),
      );
      return {
        text: `Job ${job} is done a ${formatOrdinal(entry.data.times)} time${writers.size === 2 ? ': two leaders assigned it' : ''}.`,
      };
    },
  }),
  rule({
    id: 'steppedDown',
    on: ['leadershipEnded'],
    priority: () => Priority.High,
    format(entry, run) {
      const isSameState = unchanged(() => run.isUp(entry.address));
      return {
        text: describeStepDown(entry, run),
        holds: () => isSameState() && !listLeaders(run).includes(entry.address),
        past: `${run.subject(entry.address)} stepped down.`,
      };
    },
  }),
  rule({
    id: 'unassigned',
    on: ['jobAdded'],
    maxCount: 3,
    priority: (_, run) => (countUnassigned(run) >= 3 && !isAssigning(run) ? Priority.Normal : undefined),
    format: (_, run) => ({
      text: 'Jobs are piling up. Nobody assigns them.',
      holds: () => !isAssigning(run) && countUnassigned(run) >= 3,
    }),
  }),
  rule({
    id: 'lockDelay',
    on: ['lockDelayBegan'],
    priority: () => Priority.Key,
    format({ data }, run) {
      const isUninterrupted = run.untilNext('leadershipBegan', 'crashed');
      return {
        text: `The lock is free, but nobody may take it for ${formatExactMs(data.forMs)}.`,
        holds: () => isLockDelayed(run) && isUninterrupted(),
        past: `A lock delay of ${formatExactMs(data.forMs)} began.`,
      };
    },
  }),
  rule({
    id: 'watchFired',
    on: ['watchFired'],
    priority: () => Priority.High,
    format: ({ data }, run, batch) => ({
      text: agree(
        batch,
        `The lock service notifies ${run.name(data.to)}, and nobody else.`,
        `The lock service notifies ${batch.length} coordinators. Only one can lead.`,
      ),
      holds: run.untilNext('watchFired', 'leadershipBegan'),
      past: `The lock service notified ${agree(batch, `only ${run.name(data.to)}`, `${batch.length} coordinators`)}.`,
    }),
  }),
];
