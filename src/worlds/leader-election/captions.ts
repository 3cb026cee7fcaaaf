import { createLineBuilder, type Line } from '../../narration/commentator.ts';
import { faultLines } from '../../narration/faults.ts';
import { getEntryMs, type LiveStory, type Story } from '../../narration/story.ts';
import { capitalise, formatOrdinal, formatProcesses, formatSpan } from '../../narration/wording.ts';
import { getDataOrDisk, getProcess } from '../../simulation/kernel/processLookup.ts';
import type { Address } from '../../simulation/kernel/types.ts';
import { BROKER } from '../shared/addresses.ts';
import { getJobId, getToken } from './entries.ts';
import type { Entry, LeaderElection } from './types.ts';

const line = createLineBuilder<LeaderElection>();

/** The one that began to lead last is the rightful leader, whoever else thinks that it leads. */
const newest = (
  story: Story<LeaderElection>,
  beforeId = Number.POSITIVE_INFINITY,
): Entry<'leadershipBegan'> | undefined => story.last('leadershipBegan', ({ id }) => id < beforeId);

/** Those who think that they lead; one that is paused thinks so still. */
const believers = ({ view }: LiveStory<LeaderElection>): readonly Address[] =>
  view.addresses().filter((address) => {
    const process = view.process(address)!;
    return process.kind === 'coordinator' && process.data?.role === 'leading';
  });

const thinksItLeads = (address: Address, story: LiveStory<LeaderElection>): boolean =>
  believers(story).includes(address);

/** Whether it was the rightful leader when it crashed or was paused. */
const wasLeader = (address: Address, story: Story<LeaderElection>): boolean => {
  const stopped = story.last(['crashed', 'paused'], (one) => one.address === address);
  const began = stopped && newest(story, stopped.id);
  const isSince = (one: Entry) => one.address === address && one.id > began!.id && one.id < stopped!.id;
  return began?.address === address && story.last(['leadershipEnded', 'restarted'], isSince) === undefined;
};

const isAssigning = (story: LiveStory<LeaderElection>): boolean =>
  believers(story).some((one) => story.getStatus(one) === 'up');

const doneTwice = (story: Story<LeaderElection>): number =>
  new Set(story.all('effectApplied', ({ data }) => data.times > 1).map(getJobId)).size;

function unassigned({ view }: LiveStory<LeaderElection>): number {
  return getDataOrDisk(getProcess(view, BROKER))?.waiting.length ?? 0;
}

/** How long nobody had led when this one began. */
function gapBefore(entry: Entry, story: Story<LeaderElection>): number | undefined {
  const before = newest(story, entry.id);
  const end =
    before &&
    story.last(
      ['leadershipEnded', 'crashed'],
      ({ address, id }) => address === before.address && id > before.id && id < entry.id,
    );
  return end && getEntryMs(entry) - getEntryMs(end);
}

/** What may be said of an election with a lock service. */
export const lines: readonly Line[] = [
  ...faultLines<LeaderElection, { readonly assigning: number }>({
    wasLeader,
    crash: {
      claim: (address, story) => (wasLeader(address, story) && !isAssigning(story) ? { assigning: 0 } : undefined),
      say: () => 'Nobody assigns jobs now.',
    },
  }),
  line({
    id: 'opening',
    hears: ['opened'],
    weight: () => 2,
    claim(_, story) {
      const leaders = believers(story);
      return leaders.length === 0 ? undefined : { leaders };
    },
    say: ({ leaders }, name) =>
      leaders.length === 1
        ? `${capitalise(name(leaders[0]))} leads. It assigns the jobs.`
        : `${capitalise(formatProcesses(leaders, name))} ${leaders.length === 2 ? 'both' : 'all'} assign jobs.`,
  }),
  line({
    id: 'leads',
    hears: ['leadershipBegan'],
    figures: ['leaders', 'splitBrain'],
    weight: (_, story) => (believers(story).length > 1 ? 5 : 4),
    claim(entries, story) {
      const entry = entries.at(-1)!;
      const who = entry.address;
      // A write that was refused since then says it too.
      const isToldBy = story.last('writeRefused', ({ id }) => id > entry.id) !== undefined;
      if (isToldBy || !thinksItLeads(who, story)) return undefined;
      const suspected = story.last(
        'leaderSuspected',
        ({ address, atMicros, id }) => address === who && atMicros === entry.atMicros && id < entry.id,
      )?.data.who;
      return {
        who,
        others: believers(story).filter((one) => one !== who),
        isFirst: newest(story, entry.id) === undefined,
        isAgain: story.last('leadershipBegan', ({ address, id }) => address === who && id < entry.id) !== undefined,
        ...(story.scenario.headline === 'stale' && { token: getToken(entry) }),
        ...(suspected !== undefined && story.getStatus(suspected) === 'up' && { suspected }),
      };
    },
    say({ who, others, isFirst, isAgain, token, suspected }, name) {
      const withToken = token === undefined ? '' : `, with token ${token}`;
      const leader = capitalise(name(who));
      if (others.length > 0)
        return `${leader} leads now${withToken}. ${capitalise(formatProcesses(others, name))} ${others.length === 1 ? 'hasn’t' : 'haven’t'} noticed.`;
      if (suspected !== undefined) return `${leader} thinks that ${name(suspected)} has crashed, and leads now.`;
      return `${leader} leads${isFirst ? '' : isAgain ? ' again' : ' now'}${withToken}.`;
    },
  }),
  line({
    id: 'gap',
    isSilence: true,
    hears: ['leadershipBegan'],
    keeps: true,
    figures: ['leaderless', 'jobs'],
    weight: (entry, story) => (gapBefore(entry, story) === undefined ? 0 : 3),
    claim(entries, story) {
      const entry = entries.at(-1)!;
      return newest(story) === entry && thinksItLeads(entry.address, story)
        ? { gapMs: gapBefore(entry, story)! }
        : undefined;
    },
    say: ({ gapMs }) => `Nobody led for ${formatSpan(gapMs)}.`,
  }),
  line({
    id: 'suspects',
    hears: ['leaderSuspected'],
    figures: ['suspicions'],
    weight: ({ data }, story) => (newest(story)?.address === data.who ? 4 : 0),
    claim([entry], story, told) {
      const { address: by, data } = entry!;
      const who = data.who;
      if (newest(story)?.address !== who) return undefined;
      if (story.parameters.strategy !== 'lease') return { by, who, isUp: story.getStatus(who) === 'up' };
      if (told > 1) return undefined;
      const renewed = story.last(
        ['leaseRenewed', 'leaseGranted'],
        ({ data, id }) => data.holder === who && id < entry!.id,
      );
      const silentMs = renewed ? getEntryMs(entry!) - getEntryMs(renewed) : story.parameters.leaseDurationMs;
      return { by, who, silentMs };
    },
    say({ by, who, isUp, silentMs }, name) {
      const suspects = capitalise(name(by));
      if (silentMs !== undefined) return `${suspects} has seen no renewal for ${formatSpan(silentMs)}.`;
      return `${suspects} thinks that ${name(who)} has crashed.${isUp ? ' It hasn’t.' : ''}`;
    },
  }),
  line({
    id: 'resumed',
    hears: ['resumed'],
    weight: (entry, story) => (thinksItLeads(entry.address, story) || !story.isExcessRandomFault(entry) ? 5 : 0),
    claim([entry], story) {
      const who = entry!.address;
      if (story.getStatus(who) !== 'up') return undefined;
      const led = story.last(
        ['leadershipBegan', 'leadershipEnded'],
        ({ address, id }) => address === who && id < entry!.id,
      );
      const isOutdated = led?.kind === 'leadershipBegan' && newest(story)?.address !== who;
      // It may notice in the same instant, because its lease has run out by its own clock: after what it had begun.
      const assigned = story.last('assignmentPrepared', ({ address, id }) => address === who && id > entry!.id);
      const job = isOutdated && assigned ? getJobId(assigned) : null;
      return { who, isOutdated, stillLeads: thinksItLeads(who, story), job };
    },
    say({ who, isOutdated, stillLeads, job }, name) {
      if (!isOutdated) return `${capitalise(name(who))} continues where it stopped.`;
      if (job !== null)
        return `${capitalise(name(who))} continues, thinks that it still leads, and assigns job ${job}.`;
      return `${capitalise(name(who))} continues, and ${stillLeads ? 'thinks that it still leads' : 'notices that it no longer leads'}.`;
    },
  }),
  line({
    id: 'refused',
    hears: ['writeRefused'],
    weight: () => 5,
    most: 2,
    figures: ['stale'],
    claim([entry], _, told) {
      const { from, highestToken, byRule } = entry!.data;
      const why = byRule === true ? 'rule' : getToken(entry!) < highestToken ? 'token' : 'lease';
      return { from, job: getJobId(entry!), token: getToken(entry!), highestToken, why, isAgain: told > 0 };
    },
    say({ from, job, token, highestToken, why, isAgain }, name) {
      const refuses = `Storage refuses job ${job} from ${name(from)}`;
      if (isAgain) return `${refuses}, too.`;
      if (why === 'rule') return `${refuses}: the rule says no.`;
      return `${refuses}: ${why === 'token' ? `token ${token} is older than ${highestToken}` : 'its lease is over'}.`;
    },
  }),
  line({
    id: 'lateWrite',
    hears: ['writeAccepted'],
    weight: (entry, story) => (getToken(entry) < getToken(newest(story, entry.id) ?? entry) ? 5 : 0),
    most: 2,
    figures: ['stale'],
    claim([entry], story, told) {
      const from = entry!.data.from;
      const leader = newest(story, entry!.id)!.address;
      const checksTokens = story.parameters.storageChecksTokens;
      if (told > 0) return believers(story).length > 1 && !checksTokens ? { writers: believers(story) } : undefined;
      const hasForgotten =
        checksTokens && story.last('restarted', ({ address }) => address === 'storage') !== undefined;
      return { from, leader, job: getJobId(entry!), hasForgotten };
    },
    say({ writers, from, leader, job, hasForgotten }, name) {
      if (writers !== undefined)
        return `Storage accepts what ${writers.length === 2 ? 'both' : 'all'} write: it compares no tokens.`;
      if (hasForgotten)
        return `Storage accepts job ${job} from ${name(from)}: it restarted, and forgot the newer token.`;
      return leader === from
        ? `Storage accepts an old write of ${name(from)}: job ${job}.`
        : `Storage accepts job ${job} from ${name(from)}, although ${name(leader)} has replaced it.`;
    },
  }),
  line({
    id: 'doneAgain',
    hears: ['effectApplied'],
    weight: ({ data }) => (data.times > 1 ? 4 : 0),
    keeps: true,
    count: doneTwice,
    figures: ['splitBrain', 'stale'],
    claim([entry], story, told) {
      if (told > 0) return { count: doneTwice(story) };
      const job = getJobId(entry!);
      const writers = new Set(story.all('writeAccepted', (one) => getJobId(one) === job).map(({ data }) => data.from));
      return { count: doneTwice(story), job, time: entry!.data.times, writers: writers.size };
    },
    say: ({ count, job, time, writers }) =>
      job === undefined
        ? `${count} jobs have been done twice by now.`
        : `Job ${job} is done a ${formatOrdinal(time!)} time${writers === 2 ? ': two leaders assigned it' : ''}.`,
  }),
  line({
    id: 'ended',
    hears: ['leadershipEnded'],
    weight: ({ data }) => (data.because === 'released' ? 5 : 4),
    claim([entry], story) {
      const who = entry!.address;
      const other = [newest(story)?.address, ...believers(story)].find((one) => one !== who);
      const isLease = story.parameters.strategy === 'lease';
      return { who, because: entry!.data.because, isLease, ...(other !== undefined && { other }) };
    },
    say({ who, because, isLease, other }, name) {
      const leader = capitalise(name(who));
      switch (because) {
        case 'released':
          return `${leader} shuts down, and releases the ${isLease ? 'lease' : 'lock'} first.`;
        case 'deadline':
          return `${leader} can’t renew its lease, and steps down.`;
        case 'rule':
          return `The rule says that ${name(who)} may no longer act. It steps down.`;
        case 'higherToken':
        case 'learned':
          return `${leader} hears of ${other === undefined ? 'another leader' : name(other)}, and steps down.`;
        default:
          return `${leader} learns that its lease is gone, and steps down.`;
      }
    },
  }),
  line({
    id: 'unassigned',
    hears: ['jobAdded'],
    keeps: true,
    count: unassigned,
    most: 3,
    figures: ['jobs', 'leaderless'],
    weight: (_, story) => (isAssigning(story) || unassigned(story) < 3 ? 0 : 3),
    claim: (_, story) =>
      isAssigning(story) || unassigned(story) < 3 ? undefined : { waiting: unassigned(story), assigning: 0 },
    say: ({ waiting }) => `${waiting} jobs wait. Nobody assigns them.`,
  }),
  line({
    id: 'firstAssigned',
    hears: ['writeAccepted'],
    most: 1,
    weight: (_, story) => (story.isUntouched() ? 2 : 0),
    claim: ([entry]) => ({
      from: entry!.data.from,
      job: getJobId(entry!),
      worker: entry!.data.worker,
    }),
    say: ({ from, job, worker }, name) => `${capitalise(name(from))} assigns job ${job} to ${name(worker)}.`,
  }),
  line({
    id: 'lockDelay',
    hears: ['lockDelayBegan'],
    weight: () => 5,
    claim: ([entry], story) =>
      story.last('lockDelayEnded', ({ id }) => id > entry!.id) === undefined ? { forMs: entry!.data.forMs } : undefined,
    say: ({ forMs }) => `The lock is free, but nobody may take it for ${formatSpan(forMs)}.`,
  }),
  line({
    id: 'lockDelayOver',
    hears: ['lockDelayEnded'],
    weight: () => 3,
    claim: ([entry]) => ({ who: entry!.address }),
    say: () => 'The lock delay is over.',
  }),
  // Before the new leader that follows from it.
  line({
    id: 'told',
    hears: ['watchFired'],
    key: ({ atMicros }) => String(atMicros),
    weight: () => 4.5,
    figures: ['watches'],
    claim: (entries) => ({ told: entries.map(({ data }) => data.to) }),
    say: ({ told }, name) =>
      told.length > 1
        ? `The lock service tells ${told.length} coordinators. Only one can lead.`
        : `The lock service tells ${name(told[0])}, and nobody else.`,
  }),
];
