import { createLineBuilder, type Line } from '../../narration/commentator.ts';
import { faultLines } from '../../narration/faults.ts';
import { getEntryMs, type LiveStory, type Story } from '../../narration/story.ts';
import { capitalise, formatJobs, formatOrdinal, formatSpan, formatTimes } from '../../narration/wording.ts';
import { getDataOrDisk, getProcess } from '../../simulation/kernel/processLookup.ts';
import type { Address, EntryOf } from '../../simulation/kernel/types.ts';
import { BROKER } from '../shared/addresses.ts';
import { type BrokerDisk, DEAD_LETTER_QUEUE } from './protocol/index.ts';
import { getItemId, isAboutItem, type JobEntry } from './runQueries.ts';
import type { WorkQueue } from './types.ts';

const line = createLineBuilder<WorkQueue>();

const itemsOf = (entries: readonly JobEntry[]): number[] => [...new Set(entries.map(getItemId))];
const isAre = (count: number): string => (count === 1 ? 'is' : 'are');

/** The job that a worker has in hand; a crashed one has none. */
const inHand = (worker: Address, { view }: LiveStory<WorkQueue>): number | undefined =>
  getProcess(view, 'worker', worker)?.data?.holding?.item.id;

/** The job that a worker had in hand when it crashed. */
function lostFromHand(worker: Address, story: LiveStory<WorkQueue>): number | undefined {
  const last = story.last(['workStarted', 'workFinished', 'workFailed', 'restarted'], (one) => one.address === worker);
  return last?.kind === 'workStarted' ? getItemId(last) : undefined;
}

/** The jobs that a crashed worker had fetched and not done, besides the one that it worked on. */
const alsoLostFromHand = (worker: Address, job: number, story: LiveStory<WorkQueue>): readonly number[] =>
  [...(queueNow(story)?.messages.values() ?? [])]
    .filter(({ state, holder }) => state === 'inFlight' && holder === worker)
    .map(({ item }) => item.id)
    .filter((id) => id !== job && story.last('effectApplied', isAboutItem(id)) === undefined);

/** The jobs that a worker was given in the same answer as this one. */
const fetchedWith = (
  { atMicros, data }: EntryOf<WorkQueue, 'itemDelivered'>,
  story: Story<WorkQueue>,
): readonly number[] =>
  itemsOf(story.all('itemDelivered', (one) => one.atMicros === atMicros && one.data.to === data.to));

/** The queue also delivers to a worker that has crashed, is paused, or is cut off. That worker takes nothing. */
const canTake = ({ data }: EntryOf<WorkQueue, 'itemDelivered'>, story: Story<WorkQueue>): boolean =>
  story.getStatus(data.to) === 'up' && story.isConnected(BROKER, data.to);

/** Jobs whose result took effect, and those of them that were done more than once. */
const done = (story: Story<WorkQueue>): number => itemsOf(story.all('effectApplied')).length;
const doneTwice = (story: Story<WorkQueue>): number =>
  itemsOf(story.all('effectApplied', ({ data }) => data.times > 1)).length;

/** How many called the photo store in the same instant. */
const callers = (entry: EntryOf<WorkQueue, 'callArrived'>, story: Story<WorkQueue>): number =>
  story.all('callArrived', ({ atMicros }) => atMicros === entry.atMicros).length;

function queueNow({ view }: LiveStory<WorkQueue>): BrokerDisk | undefined {
  return getDataOrDisk(getProcess(view, BROKER));
}

/** Jobs that stand in the queue and that no worker has. */
const waitingIn = (story: LiveStory<WorkQueue>): number => queueNow(story)?.line.size ?? 0;

/** The workers that are there, those of them that are up, and those that have a job. */
function workersNow(story: LiveStory<WorkQueue>): { readonly all: number; readonly up: number; readonly busy: number } {
  const { view } = story;
  const all = view.addresses().filter((address) => view.process(address)!.kind === 'worker');
  const up = all.filter((address) => view.process(address)!.status === 'up');
  return {
    all: all.length,
    up: up.length,
    busy: up.filter((address) => inHand(address, story) !== undefined).length,
  };
}

type Ends = { readonly done: number; readonly lost: number; readonly dead: number };

/** What became of the jobs: each counts once. */
function endsOf(story: LiveStory<WorkQueue>): Ends {
  const deadLetters = getDataOrDisk(getProcess(story.view, DEAD_LETTER_QUEUE));
  const finished = new Set(itemsOf(story.all('effectApplied')));
  const dead = new Set(deadLetters?.letters.map(({ item }) => item.id) ?? []);
  const lost = itemsOf(story.all('jobLost')).filter((id) => !finished.has(id) && !dead.has(id));
  return { done: finished.size, lost: lost.length, dead: [...dead].filter((id) => !finished.has(id)).length };
}

/** Whether all jobs of a run that submits only so many have come to an end. */
function isAllOver(story: LiveStory<WorkQueue>): boolean {
  const count = story.parameters.itemCount;
  const queue = queueNow(story);
  const { done, lost, dead } = endsOf(story);
  return count > 1 && done + lost + dead >= count && queue?.messages.size === 0 && queue.outgoing.size === 0;
}

const arrivedMs = (itemId: number, story: Story<WorkQueue>): number | undefined => {
  const created = story.last('itemCreated', isAboutItem(itemId));
  return created && getEntryMs(created);
};

/** Since when a job was hidden that has just come back: since its delivery, or since its worker asked for more time. */
function hiddenMs(expired: EntryOf<WorkQueue, 'visibilityExpired'>, story: Story<WorkQueue>): number {
  const since = story.last(
    ['itemDelivered', 'visibilityChanged'],
    ({ data, id }) => data.messageId === expired.data.messageId && id < expired.id,
  );
  return since === undefined ? 0 : getEntryMs(expired) - getEntryMs(since);
}

/** How the first of these jobs was lost, and how many attempts all of them had. */
function howLost(ids: readonly number[], lostBy: Address, story: LiveStory<WorkQueue>) {
  const failures = ids.map((id) => story.all('workFailed', isAboutItem(id)));
  const [first, last] = [failures[0]![0], failures[0]!.at(-1)];
  const tries = failures.map(({ length }) => length);
  const expired = story.last(['itemExpired', 'letterExpired'], isAboutItem(ids[0]!));
  const enqueued = story.last('itemEnqueued', isAboutItem(ids[0]!));
  return {
    ...(expired && enqueued && { tooOldFor: expired.address, ageMs: getEntryMs(expired) - getEntryMs(enqueued) }),
    file: story.last('itemCreated', isAboutItem(ids[0]!))?.data.imageName ?? '',
    isIgnored: story.last('resultIgnored', isAboutItem(ids[0]!)) !== undefined,
    isWithWorker: last === undefined && story.getStatus(lostBy) !== 'up',
    by: last?.address ?? null,
    inMs: last === undefined ? 0 : getEntryMs(last) - getEntryMs(first!),
    tries: tries[0]!,
    least: Math.min(...tries),
    most: Math.max(...tries),
  };
}

/** What may be said of a work queue. `jobLost` comes from the book of all jobs: no process notes that a job is gone. */
export const lines: readonly Line[] = [
  ...faultLines<WorkQueue, { readonly job?: number; readonly more?: readonly number[] }>({
    crash: {
      claim(address, story) {
        if (address === BROKER) return {};
        const job = lostFromHand(address, story);
        return job === undefined ? undefined : { job, more: alsoLostFromHand(address, job, story) };
      },
      say({ job, more = [] }) {
        if (job === undefined) return 'Nobody can fetch a job, or hand one in.';
        return `It was working on job ${job}${more.length === 0 ? '' : `, and had fetched ${formatJobs(more)}`}.`;
      },
    },
    hasDisk: (address) => address === BROKER,
  }),
  // Losses are what this world is about: the first one is explained, the others are counted.
  line({
    id: 'lost',
    hears: ['jobLost'],
    weight: () => 4,
    figures: ['done', 'calls'],
    gatherMs: 200,
    keeps: true,
    count: (story) => story.all('jobLost').length,
    claim(entries, story, told) {
      const ids = itemsOf(entries);
      return { ids, ...(told === 0 && { how: howLost(ids, entries[0]!.address, story) }) };
    },
    say({ ids, how }, name) {
      const [id, ...others] = ids;
      // How many there are stands above the stage, and grows while this is read.
      if (how === undefined) return `${capitalise(formatJobs(ids))} ${isAre(ids.length)} lost too.`;
      const { file, isIgnored, isWithWorker, by, inMs, tries, least, most, tooOldFor, ageMs } = how;
      if (tooOldFor !== undefined)
        return `${capitalise(name(tooOldFor))} throws ${formatJobs(ids)} away${ids.length > 1 ? ', because they are too old' : `, ${formatSpan(ageMs!)} after it was submitted`}.`;
      if (ids.length > 3) {
        const why = least > 1 ? ' All their attempts failed.' : least === 1 && most === 1 ? ' Nobody tries again.' : '';
        return `${capitalise(formatJobs(ids))} are lost.${why}`;
      }
      // A job of a real queue may have no name.
      const job = file === '' ? `job ${id}` : `job ${id} (${file})`;
      const more = others.length === 0 ? '' : ` So ${isAre(others.length)} ${formatJobs(others)}.`;
      if (isIgnored) return `The result store ignores the result of ${job}, so the job is lost.${more}`;
      if (isWithWorker) return `Job ${id} is lost with it: the queue had deleted it before the work began.${more}`;
      if (by === null) return `${capitalise(job)} is lost.${more}`;
      if (tries === 1) return `${capitalise(name(by))} fails ${job}. Nobody tries again: it is lost.${more}`;
      return `Job ${id} fails ${formatTimes(tries)} in ${formatSpan(inMs)} and is lost.${more}`;
    },
  }),
  line({
    id: 'nobodyLooks',
    hears: ['workStarted'],
    most: 1,
    weight: (_, story) => (story.all('jobLost').length >= 4 && story.last('outageBegan') === undefined ? 2 : 0),
    claim(_, story) {
      const { all, up } = workersNow(story);
      // Whether somebody looks for the jobs of a real queue, its log doesn't say.
      const isReal =
        story.parameters.asRecorded ||
        story.last('parameterChanged', ({ data }) => data.name === 'asRecorded') !== undefined;
      return up === all && !isReal ? { up } : undefined;
    },
    say: () => 'All workers look healthy. Nobody looks for the lost jobs.',
  }),
  line({
    id: 'doneAgain',
    hears: ['effectApplied'],
    figures: ['duplicates', 'effects', 'deliveries'],
    most: 2,
    weight: ({ data }) => (data.times > 1 ? 4 : 0),
    keeps: true,
    count: doneTwice,
    claim(entries, story, told) {
      const { data } = entries.at(-1)!;
      return told === 0
        ? { job: data.itemId, time: data.times, by: data.by }
        : { twice: doneTwice(story), of: done(story) };
    },
    say({ job, time, by, twice, of }, name) {
      if (job !== undefined) return `Job ${job} is done a ${formatOrdinal(time!)} time, now by ${name(by)}.`;
      return twice === of ? 'So far, every job has been done twice.' : `${twice} jobs have been done twice by now.`;
    },
  }),
  // One sentence for the timeout and for the new delivery that follows in the same instant.
  line({
    id: 'redelivered',
    hears: ['visibilityExpired', 'itemDelivered'],
    most: 1,
    key: (entry) => String(getItemId(entry)),
    gatherMs: 100,
    weight(entry, story) {
      if (entry.kind === 'visibilityExpired') return 4;
      const expired = story.last('visibilityExpired', isAboutItem(getItemId(entry)));
      return entry.data.receiveCount > 1 && expired && story.nowMs - getEntryMs(expired) < 50 ? 3 : 0;
    },
    claim(entries, story) {
      const expired = entries.find((entry) => entry.kind === 'visibilityExpired');
      if (expired === undefined) return undefined;
      const to = entries.filter((entry) => entry.kind === 'itemDelivered').find(({ id }) => id > expired.id)?.data.to;
      const [holder, job] = [expired.data.holder, getItemId(expired)];
      const isDone = story.last('effectApplied', (one) => isAboutItem(job)(one) && one.id > expired.id) !== undefined;
      // Where a job was never hidden, only a second worker is news.
      const afterMs = hiddenMs(expired, story);
      if (isDone || (afterMs === 0 && to === undefined)) return undefined;
      // It may have finished, and the queue not have heard of it; or have lost the job in a crash, and be back.
      const fetched = getProcess(story.view, 'worker', holder)?.data?.fetched ?? [];
      const holderIs =
        story.getStatus(holder) !== 'up'
          ? ('gone' as const)
          : inHand(holder, story) === job
            ? 'working'
            : fetched.some(({ item }) => item.id === job)
              ? 'waiting'
              : story.last('effectApplied', isAboutItem(job)) !== undefined
                ? 'finished'
                : 'gone';
      return { job, holder, holderIs, afterMs, ...(to !== undefined && { to }) };
    },
    say({ job, holder, holderIs, afterMs, to }, name) {
      const again = to === undefined ? 'can deliver it again' : `delivers it again, to ${name(to)}`;
      if (afterMs === 0) return `The queue doesn’t hide job ${job}: ${name(to)} gets it too.`;
      if (holderIs === 'gone') return `Nothing was heard of job ${job} for ${formatSpan(afterMs)}. The queue ${again}.`;
      if (holderIs === 'finished') return `The queue never heard that job ${job} is done. It ${again}.`;
      const does = holderIs === 'waiting' ? 'hasn’t begun' : 'still works on';
      const works = `${capitalise(name(holder))} ${does} job ${job}, but its ${formatSpan(afterMs)} are over.`;
      return to === undefined ? `${works} The queue ${again}.` : `${works} ${capitalise(name(to))} gets it too.`;
    },
  }),
  line({
    id: 'retry',
    hears: ['workFailed'],
    most: 1,
    gatherMs: 200,
    key: ({ data }) => `${data.decision} ${(data.delayMs ?? 0) > 0}`,
    weight: ({ data }) => (data.decision === 'again' || data.decision === 'release' ? 3 : 0),
    claim(entries, story) {
      const { address, id, data } = entries.at(-1)!;
      const ids = itemsOf(entries);
      const hasChanged = story.last(['outageBegan', 'outageEnded'], (one) => one.id > id) !== undefined;
      const settled = (['effectApplied', 'itemDeadLettered', 'jobLost'] as const).flatMap((kind) =>
        itemsOf(story.all(kind)),
      );
      if (ids.some((one) => settled.includes(one)) || (ids.length > 1 && hasChanged)) return undefined;
      if (ids.length === 1 && story.all('workFailed', isAboutItem(ids[0]!)).length > 1) return undefined;
      const { reason, decision, delayMs = 0 } = data;
      return { ids, by: address, reason, isAtOnce: decision === 'again', delayMs };
    },
    say({ ids, by, reason, isAtOnce, delayMs }, name) {
      if (ids.length > 1)
        return `${capitalise(formatJobs(ids))} fail. ${delayMs > 0 ? 'Each waits before it is tried again.' : 'They are tried again at once.'}`;
      const because = reason === 'the attempt failed by chance' ? '' : `: ${reason}`;
      const back =
        delayMs > 0 ? `It goes back to the queue and waits ${formatSpan(delayMs)}` : 'It goes back to the queue';
      return `${capitalise(name(by))} fails job ${ids[0]}${because}. ${isAtOnce ? 'It tries again at once' : back}.`;
    },
  }),
  line({
    id: 'failsOnAndOn',
    hears: ['workFailed'],
    most: 1,
    weight: (entry, story) => (story.all('workFailed', isAboutItem(getItemId(entry))).length >= 5 ? 3 : 0),
    claim(entries, story) {
      const job = getItemId(entries.at(-1)!);
      if (story.last(['itemDeadLettered', 'jobLost', 'effectApplied'], isAboutItem(job))) return undefined;
      // With one worker, a job that comes back to the front is always the next one.
      const behind =
        story.parameters.returnTo === 'front' && workersNow(story).up === 1
          ? (queueNow(story)?.messages.size ?? 1) - 1
          : 0;
      return { job, count: story.all('workFailed', isAboutItem(job)).length, behind };
    },
    say: ({ job, count, behind }) =>
      `Job ${job} fails for the ${formatOrdinal(count)} time.${behind > 0 ? ' All others wait behind it.' : ''}`,
  }),
  // Many callers in one instant: a thundering herd.
  line({
    id: 'herd',
    hears: ['callArrived'],
    gatherMs: 100,
    figures: ['calls'],
    most: 2,
    weight: (entry, story) =>
      callers(entry, story) >= 4 && story.last(['outageBegan', 'outageEnded'])?.kind !== 'outageBegan' ? 4 : 0,
    claim: (entries, story) => ({
      calls: Math.max(...entries.map((entry) => callers(entry, story))),
      capacity: story.parameters.dependencyConcurrency,
    }),
    say: ({ calls, capacity }) => `${calls} workers call the photo store at the same moment. It can serve ${capacity}.`,
  }),
  line({
    id: 'deadLettered',
    hears: ['itemDeadLettered'],
    figures: ['letters'],
    weight: () => 4,
    keeps: true,
    gatherMs: 200,
    claim(entries, story, told) {
      const ids = itemsOf(entries);
      const before = (id: number) =>
        story.all('itemDeadLettered', isAboutItem(id)).length > entries.filter(isAboutItem(id)).length;
      return { ids, isAgain: ids.every(before), told, receives: entries[0]!.data.receives };
    },
    say({ ids, isAgain, told, receives }) {
      if (ids.length > 1)
        return `${capitalise(formatJobs(ids))} go to the dead-letter queue${isAgain ? ' again' : ''}.`;
      return told === 0
        ? `Job ${ids[0]} was delivered ${formatTimes(receives)}. Now it goes to the dead-letter queue.`
        : `Job ${ids[0]} goes to the dead-letter queue ${isAgain ? 'again' : 'too'}.`;
    },
  }),
  line({
    id: 'redriven',
    hears: ['itemEnqueued'],
    weight: ({ data }) => (data.redriven ? 4 : 0),
    gatherMs: 300,
    claim: (entries) => ({ ids: itemsOf(entries) }),
    say: ({ ids }) => `${capitalise(formatJobs(ids))} ${isAre(ids.length)} back in the queue, for another try.`,
  }),
  line({
    id: 'recognised',
    hears: ['duplicateRecognised'],
    weight: () => 4,
    most: 2,
    claim: ([entry], story, told) =>
      told === 0 ? { job: getItemId(entry!) } : { ignored: story.all('duplicateRecognised').length },
    say: ({ job, ignored }) =>
      job === undefined
        ? `The result store has ignored ${ignored} copies by now.`
        : `The result store already has job ${job}. It ignores the second copy.`,
  }),
  line({
    id: 'outage',
    hears: ['outageBegan'],
    weight: () => 5,
    claim: ([entry], story) =>
      story.last('outageEnded', ({ id }) => id > entry!.id) === undefined ? { who: entry!.address } : undefined,
    say: () => 'Outage: the photo store refuses every call.',
  }),
  line({
    id: 'outageOver',
    hears: ['outageEnded'],
    weight: () => 5,
    claim([entry], story) {
      const began = story.last('outageBegan', ({ id }) => id < entry!.id);
      return story.last('outageBegan') === began
        ? { afterMs: began && getEntryMs(entry!) - getEntryMs(began) }
        : undefined;
    },
    say: ({ afterMs }) => `The photo store is back${afterMs === undefined ? '' : `, after ${formatSpan(afterMs)}`}.`,
  }),
  line({
    id: 'full',
    hears: ['itemRefused'],
    weight: () => 4,
    keeps: true,
    claim: (entries, _, told) => ({ ids: told === 0 ? itemsOf(entries).slice(0, 1) : itemsOf(entries), told }),
    say: ({ ids, told }) =>
      told === 0
        ? `The queue is full. Job ${ids[0]} is turned away.`
        : `${capitalise(formatJobs(ids))} ${isAre(ids.length)} turned away too.`,
  }),
  line({
    id: 'fetched',
    hears: ['itemDelivered'],
    most: 1,
    weight: (entry, story) => (fetchedWith(entry, story).length === 2 && canTake(entry, story) ? 4 : 0),
    claim: ([entry], story) => ({ ids: fetchedWith(entry!, story), by: entry!.data.to }),
    say: ({ ids, by }, name) =>
      `${capitalise(name(by))} takes ${formatJobs(ids)} at once. Their visibility timeouts all begin now.`,
  }),
  // The first job is followed on its way: it shows who does what.
  line({
    id: 'first',
    hears: ['itemDelivered'],
    most: 1,
    weight: (entry, story) => (story.all('itemDelivered').length === 1 && canTake(entry, story) ? 3 : 0),
    claim: ([entry], story) =>
      story.all('itemDelivered').length > 4 ? undefined : { job: getItemId(entry!), to: entry!.data.to },
    say: ({ job, to }, name) => `Job ${job} arrives. ${capitalise(name(to))} takes it.`,
  }),
  line({
    id: 'firstDone',
    hears: ['effectApplied'],
    most: 1,
    weight: ({ data }, story) =>
      data.times !== 1 || story.all('effectApplied').length > 1 ? 0 : story.parameters.itemCount === 1 ? 3 : 2,
    claim: ([entry]) => ({ job: getItemId(entry!), by: entry!.data.by }),
    say: ({ job, by }, name) => `${capitalise(name(by))} has done job ${job}. Its result is stored.`,
  }),
  // A job that was asked about, or had trouble, is followed to the end.
  line({
    id: 'atLast',
    hears: ['effectApplied'],
    most: 2,
    keeps: true,
    weight(entry, story) {
      const since = arrivedMs(getItemId(entry), story);
      const isAskedAbout = story.isNamedInQuestion(entry);
      const hadTrouble =
        isAskedAbout ||
        story.last('itemDelivered', (one) => isAboutItem(getItemId(entry))(one) && one.data.receiveCount > 1);
      return entry.data.times === 1 && since !== undefined && hadTrouble && getEntryMs(entry) - since > 5_000
        ? isAskedAbout
          ? 4
          : 3
        : 0;
    },
    claim(entries, story) {
      const entry = entries.find((one) => story.isNamedInQuestion(one)) ?? entries.at(-1)!;
      const job = getItemId(entry);
      const isDoneAgain = story.all('effectApplied', isAboutItem(job)).length > 1;
      if (isDoneAgain || (isAllOver(story) && !story.isNamedInQuestion(entry))) return undefined;
      return { job, afterMs: getEntryMs(entry) - arrivedMs(job, story)! };
    },
    say: ({ job, afterMs }) => `Job ${job} is done, ${formatSpan(afterMs)} after it arrived.`,
  }),
  // The queue grows: said when it doubles.
  line({
    id: 'waiting',
    hears: ['itemEnqueued'],
    keeps: true,
    count: waitingIn,
    most: 4,
    figures: ['waiting'],
    weight: (_, story) => (waitingIn(story) >= 3 ? 2 : 0),
    claim(_, story) {
      const count = waitingIn(story);
      return count < 3 ? undefined : { count, isQueueUp: story.getStatus(BROKER) === 'up', workers: workersNow(story) };
    },
    say: ({ count, isQueueUp, workers }) =>
      `${count} jobs wait.${isQueueUp ? whyTheyWait(workers) : ' The queue is down.'}`,
  }),
  line({
    id: 'allOver',
    hears: ['effectApplied', 'jobLost', 'itemDeadLettered', 'itemDeleted'],
    keeps: true,
    most: 1,
    // After what ended it.
    weight: (_, story) => (isAllOver(story) ? 2.9 : 0),
    claim: (_, story) => (isAllOver(story) ? endsOf(story) : undefined),
    say({ done, lost, dead }) {
      const rest = [...(lost > 0 ? [`${lost} lost`] : []), ...(dead > 0 ? [`${dead} in the dead-letter queue`] : [])];
      return rest.length === 0 ? `All ${done} jobs are done.` : `The queue is empty: ${done} done, ${rest.join(', ')}.`;
    },
  }),
];

/** " All 4 workers are busy." Nothing where some of them could take a job. */
function whyTheyWait({ all, up, busy }: ReturnType<typeof workersNow>): string {
  if (up === 0) return ' No worker is up.';
  if (busy < up) return '';
  if (up < all)
    return up === 1
      ? ' The only worker that is left is busy.'
      : ` ${up === 2 ? 'Both' : `All ${up}`} workers that are left are busy.`;
  if (all === 1) return ' The only worker is busy.';
  return ` ${all === 2 ? 'Both' : `All ${all}`} workers are busy.`;
}
