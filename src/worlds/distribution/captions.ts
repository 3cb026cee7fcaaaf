import { createLineBuilder, type Line } from '../../narration/commentator.ts';
import { faultLines } from '../../narration/faults.ts';
import { getEntryMs, type LiveStory, type Story } from '../../narration/story.ts';
import { capitalise, formatJobs, formatProcesses, formatSpan } from '../../narration/wording.ts';
import { parseAddress } from '../../simulation/kernel/addresses.ts';
import { areConnected } from '../../simulation/kernel/network.ts';
import { getProcess, getProcesses } from '../../simulation/kernel/processLookup.ts';
import type { Address } from '../../simulation/kernel/types.ts';
import { CLIENTS, DISPATCHER, getCopyId } from './protocol/index.ts';
import type { AnyEntry, Distribution, Entry, JobEntry } from './types.ts';

const line = createLineBuilder<Distribution>();

const itemOf = ({ data }: JobEntry): number => data.itemId;
const itemsOf = (entries: readonly JobEntry[]): number[] => [...new Set(entries.map(itemOf))];

const workersNow = ({ view }: LiveStory<Distribution>): readonly Address[] =>
  getProcesses(view, 'worker').map(({ address }) => address);
const dispatcherNow = ({ view }: LiveStory<Distribution>) => getProcess(view, DISPATCHER)?.data;

/** The jobs in the queue of a worker; a crashed one has none any more. */
const waitingFor = (worker: Address, { view }: LiveStory<Distribution>): number =>
  getProcess(view, 'worker', worker)?.data?.queue.size ?? 0;

/** The worker with the longest queue, and how long it is. */
function longestQueue(story: LiveStory<Distribution>): { readonly worker: Address; readonly count: number } {
  let longest = { worker: '', count: 0 };
  for (const worker of workersNow(story)) {
    const count = waitingFor(worker, story);
    if (count > longest.count) longest = { worker, count };
  }
  return longest;
}

/** Jobs that the dispatcher holds back. */
const outside = (story: LiveStory<Distribution>): number => dispatcherNow(story)?.outside.size ?? 0;

const isVideo = (itemId: number, story: Story<Distribution>): boolean =>
  story.last('itemCreated', (one) => itemOf(one) === itemId)?.data.isVideo === true;

/** In how many queues a job stands: each attempt of its client is a copy of its own. */
const queuesWith = (itemId: number, story: LiveStory<Distribution>): number =>
  workersNow(story).filter((worker) => {
    const queue = getProcess(story.view, 'worker', worker)?.data?.queue;
    return queue !== undefined && [...queue].some(({ id }) => id === itemId);
  }).length;

/** Uploads a second, and how many of them are new jobs. */
function calls(story: Story<Distribution>): { readonly all: number; readonly fresh: number } {
  const seconds = 2;
  const isRecent = (one: AnyEntry) => getEntryMs(one) > story.nowMs - seconds * 1_000;
  const fresh = story.all('itemCreated', isRecent).length;
  const all = fresh + story.all('jobRetried', isRecent).length;
  return { all: Math.round(all / seconds), fresh: Math.round(fresh / seconds) };
}

/** The workers that their health checks have taken out. */
const outNow = (story: LiveStory<Distribution>): readonly Address[] =>
  workersNow(story).filter((worker) => dispatcherNow(story)?.health.get(parseAddress(worker).number!)?.isOut === true);

/** How many photos the workers can do each second. */
const possible = ({ parameters }: Story<Distribution>): number =>
  Math.round((parameters.workers * 1_000) / parameters.processingMs);

const clientOf = (itemId: number, { view }: LiveStory<Distribution>) =>
  getProcess(view, CLIENTS)?.data?.waiting.get(itemId);

/** Whether the client had left this attempt before: it has asked again, or has given up. */
const hungUp = (entry: Entry<'workFinished'>, story: Story<Distribution>): AnyEntry | undefined =>
  story.last(['clientGaveUp', 'retryPlanned'], (one) => {
    const isLater = one.kind === 'clientGaveUp' || getCopyId(one.data) >= getCopyId(entry.data);
    return itemOf(one) === itemOf(entry) && isLater && getEntryMs(one) < getEntryMs(entry);
  });

const waits = new WeakMap<AnyEntry, number>();

/** How long a job had waited when a worker started on it. Found once for each. */
function waitedMs(entry: Entry<'workStarted'>, story: Story<Distribution>): number {
  const known = waits.get(entry);
  if (known !== undefined) return known;
  const created = story.last('itemCreated', (one) => itemOf(one) === itemOf(entry));
  const ms = created === undefined ? 0 : getEntryMs(entry) - getEntryMs(created);
  waits.set(entry, ms);
  return ms;
}

const longestWait = (entries: readonly Entry<'workStarted'>[], story: Story<Distribution>): Entry<'workStarted'> =>
  entries.reduce((one, other) => (waitedMs(other, story) > waitedMs(one, story) ? other : one));

/** What may be said of shared work. */
export const lines: readonly Line[] = [
  ...faultLines<Distribution, { readonly stops: 'dispatching' | 'itsJobs' | 'nothing' }>({
    crash: {
      claim(address, story) {
        if (address === DISPATCHER) return { stops: 'dispatching' };
        if (parseAddress(address).kind !== 'worker') return undefined;
        const hasLost = story.last(
          'jobLost',
          (one) => one.address === address && one.causeId >= crashOf(address, story),
        );
        if (hasLost !== undefined) return { stops: 'itsJobs' };
        // With health checks it will notice soon, or has done so.
        return story.parameters.healthCheckMs === 0 ? { stops: 'nothing' } : undefined;
      },
      say: ({ stops }) =>
        stops === 'dispatching'
          ? 'Nobody shares out the jobs now.'
          : stops === 'itsJobs'
            ? 'Its jobs are gone.'
            : 'The dispatcher doesn’t notice.',
    },
  }),
  line({
    id: 'first',
    hears: ['jobDispatched'],
    most: 1,
    weight: (_, story) => (story.all('jobDispatched').length === 1 ? 3 : 0),
    claim: ([entry], story) =>
      story.all('jobDispatched').length > 4 ? undefined : { job: itemOf(entry!), to: entry!.data.to },
    say: ({ job, to }, name) => `Job ${job} arrives. The dispatcher sends it to ${name(to)}.`,
  }),
  // The queue in front of one worker: said when it doubles.
  line({
    id: 'queue',
    hears: ['jobDispatched'],
    keeps: true,
    most: 3,
    figures: ['longestWait'],
    count: (story) => longestQueue(story).count,
    weight: (_, story) => (longestQueue(story).count >= 2 ? 3 : 0),
    claim(_, story) {
      const longest = longestQueue(story);
      return longest.count < 2 ? undefined : longest;
    },
    say: ({ worker, count }, name) => `${count} jobs wait for ${name(worker)}.`,
  }),
  // The longest wait so far, and what stood in the way: said when it has doubled.
  line({
    id: 'waited',
    hears: ['workStarted'],
    most: 3,
    figures: ['longestWait'],
    count: (story) => waitedMs(longestWait(story.all('workStarted'), story), story),
    weight: (entry, story) => (waitedMs(entry, story) >= 2_000 ? 3 : 0),
    claim(entries, story) {
      const entry = longestWait(entries, story);
      const before = story.last('workStarted', ({ address, id }) => address === entry.address && id < entry.id);
      const isBehindVideo = before !== undefined && isVideo(itemOf(before), story);
      return { job: itemOf(entry), waitedMs: waitedMs(entry, story), isBehindVideo };
    },
    say: ({ job, waitedMs, isBehindVideo }) =>
      `Job ${job} had to wait for ${formatSpan(waitedMs)}${isBehindVideo ? ' behind a video' : ''}.`,
  }),
  line({
    id: 'stolen',
    hears: ['jobStolen'],
    key: ({ address, data }) => `${address} ${data.from}`,
    most: 2,
    gatherMs: 100,
    weight: () => 4,
    claim: (entries) => ({ by: entries[0]!.address, from: entries[0]!.data.from, ids: itemsOf(entries) }),
    say: ({ by, from, ids }, name) =>
      `${capitalise(name(by))} has nothing to do. It takes ${formatJobs(ids)} from ${name(from)}.`,
  }),
  line({
    id: 'failed',
    hears: ['workFailed'],
    keeps: true,
    most: 2,
    // What a breaker makes of it goes first.
    gatherMs: 500,
    figures: ['failed'],
    count: (story) => story.all('workFailed').length,
    weight: () => 4,
    claim([entry], story, told) {
      const count = story.all('workFailed').length;
      if (told > 0) return count < 4 ? undefined : { count };
      return { count, by: entry!.address, job: itemOf(entry!) };
    },
    say: ({ count, by, job }, name) =>
      by === undefined
        ? `${count} jobs have failed by now.`
        : `${capitalise(name(by))} fails job ${job} at once, and is free again.`,
  }),
  line({
    id: 'refused',
    hears: ['jobRefused'],
    keeps: true,
    count: (story) => story.all('jobRefused').length,
    weight: () => 4,
    claim([entry], story, told) {
      const count = story.all('jobRefused').length;
      if (told > 0) return count < 8 ? undefined : { count };
      return { count, open: entry!.data.open, job: itemOf(entry!) };
    },
    say: ({ count, open, job }) =>
      job === undefined
        ? `${count} jobs have been turned away by now.`
        : `${open} jobs are unfinished. Job ${job} is turned away.`,
  }),
  line({
    id: 'heldBack',
    hears: ['jobHeldBack'],
    keeps: true,
    most: 3,
    count: outside,
    weight: () => 4,
    claim([entry], story, told) {
      const count = outside(story);
      if (count === 0) return undefined;
      return told === 0 && count === 1 ? { count, open: entry!.data.open, job: itemOf(entry!) } : { count };
    },
    say: ({ count, open, job }) =>
      job === undefined
        ? `${count} jobs wait outside the dispatcher.`
        : `${open} jobs are unfinished. Job ${job} has to wait outside.`,
  }),
  line({
    id: 'gaveUp',
    hears: ['clientGaveUp'],
    keeps: true,
    figures: ['inTime'],
    count: (story) => story.all('clientGaveUp').length,
    weight: () => 4,
    claim: ([entry], story, told) => ({
      count: story.all('clientGaveUp').length,
      ...(told === 0 && { job: itemOf(entry!) }),
    }),
    say: ({ count, job }) =>
      job === undefined
        ? `${count} clients have given up by now.`
        : `The client of job ${job} gives up. Nobody tells the worker.`,
  }),
  line({
    id: 'forNobody',
    hears: ['workFinished'],
    most: 1,
    weight: (entry, story) => (hungUp(entry, story) ? 3 : 0),
    claim([entry], story) {
      const job = itemOf(entry!);
      return { by: entry!.address, job, isAwaited: clientOf(job, story) !== undefined };
    },
    say: ({ by, job, isAwaited }, name) =>
      `${capitalise(name(by))} finishes job ${job}. ${isAwaited ? 'Too late: its client has asked again.' : 'Nobody is waiting for it.'}`,
  }),
  line({
    id: 'retry',
    hears: ['retryPlanned'],
    most: 1,
    weight: () => 4,
    claim: ([entry]) => ({
      job: itemOf(entry!),
      pauseMs: entry!.data.afterMicros / 1_000,
      hasNoAnswer: entry!.data.after === 'clientGaveUp',
    }),
    say: ({ job, pauseMs, hasNoAnswer }) =>
      `The client of job ${job} gets no ${hasNoAnswer ? 'answer' : 'result'}, and asks again ${pauseMs === 0 ? 'at once' : `after ${formatSpan(pauseMs)}`}.`,
  }),
  line({
    id: 'copies',
    hears: ['jobDispatched'],
    most: 1,
    weight: ({ data }) => ((data.attempt ?? 1) >= 3 ? 4 : 0),
    claim(entries, story) {
      const job = itemOf(entries.at(-1)!);
      const queues = queuesWith(job, story);
      return queues >= 3 ? { job, queues } : undefined;
    },
    say: ({ job, queues }) => `Job ${job} is in ${queues === 3 ? 'three' : queues} queues at once.`,
  }),
  // Why it stays down: there is more to do than can be done, and most of it are retries.
  line({
    id: 'storm',
    hears: ['jobRetried'],
    figures: ['calls'],
    most: 1,
    weight(_, story) {
      const { all, fresh } = calls(story);
      return all >= 3 * fresh && all > possible(story) ? 4 : 0;
    },
    claim: (_, story) => ({ ...calls(story), possible: possible(story) }),
    say: ({ all, fresh, possible }) =>
      `${all} calls arrive each second, ${fresh} of them new jobs. The workers can do ${possible}.`,
  }),
  line({
    id: 'budget',
    hears: ['clientGaveUp', 'clientRefused', 'clientAnswered'],
    most: 1,
    weight: ({ data }) => (data.isOverBudget === true ? 5 : 0),
    claim: ([entry]) => ({ job: itemOf(entry!) }),
    say: ({ job }) => `The retry budget is used up. Nobody asks for job ${job} again.`,
  }),
  line({
    id: 'lost',
    hears: ['jobLost'],
    keeps: true,
    figures: ['lost'],
    count: (story) => story.all('jobLost').length,
    // After the crash itself.
    weight: () => 3.2,
    claim([entry], story, told) {
      const count = story.all('jobLost').length;
      return told === 0 && count === 1 ? { count, job: itemOf(entry!), by: entry!.address } : { count };
    },
    say: ({ count, job, by }, name) =>
      job === undefined ? `${count} jobs are lost by now.` : `Job ${job} was sent to ${name(by)}, and is lost.`,
  }),
  line({
    id: 'breaker',
    hears: ['breakerOpened'],
    most: 2,
    weight: () => 5,
    claim: ([entry], story) => ({
      worker: entry!.data.worker,
      isAgain: entry!.data.isAgain,
      failures: story.parameters.breakerFailures,
    }),
    say: ({ worker, isAgain, failures }, name) =>
      isAgain
        ? `The test fails. The gate before ${name(worker)} shuts again.`
        : `${capitalise(name(worker))} fails ${failures} jobs in a row. Its gate shuts.`,
  }),
  line({
    id: 'breakerClosed',
    hears: ['breakerClosed'],
    weight: () => 5,
    claim: ([entry]) => ({ worker: entry!.data.worker }),
    say: ({ worker }, name) => `The test succeeds. ${capitalise(name(worker))} gets jobs again.`,
  }),
  line({
    id: 'takenOut',
    hears: ['workerTakenOut'],
    most: 3,
    weight: (_, story) => (outNow(story).length === workersNow(story).length ? 6 : 5),
    claim(entries, story) {
      const out = outNow(story);
      const worker = entries.at(-1)!.data.worker;
      if (!out.includes(worker)) return undefined;
      const isHealthy = (one: Address): boolean =>
        story.getStatus(one) === 'up' && areConnected(story.view.rules(), DISPATCHER, one);
      const isBusy = isHealthy(worker) && waitingFor(worker, story) > 0;
      const isEverybody = out.length === workersNow(story).length && out.every(isHealthy);
      const checks = story.parameters.unhealthyAfter;
      return { worker, isBusy, checks, ...(isEverybody && { all: out.length }) };
    },
    say({ worker, isBusy, checks, all }, name) {
      if (all !== undefined)
        return `No worker gets jobs any more. ${all === 1 ? 'The only one is' : `All ${all} are`} healthy.`;
      const why = isBusy
        ? 'is busy and answers late'
        : `hasn’t answered ${checks === 1 ? 'a health check' : `${checks} health checks`}`;
      return `${capitalise(name(worker))} ${why}. It gets no more jobs.`;
    },
  }),
  line({
    id: 'takenBack',
    hears: ['workerTakenBack'],
    most: 1,
    gatherMs: 1_000,
    weight: () => 4,
    claim(entries, story) {
      const out = outNow(story);
      const workers = [...new Set(entries.map(({ data }) => data.worker))].filter((one) => !out.includes(one));
      return workers.length === 0 ? undefined : { workers };
    },
    say: ({ workers }, name) =>
      capitalise(`${formatProcesses(workers, name)} ${workers.length === 1 ? 'gets' : 'get'} jobs again.`),
  }),
  line({
    id: 'scaled',
    hears: ['scaled'],
    most: 3,
    weight: () => 5,
    claim(entries) {
      const more = entries.at(-1)!.data.to - entries[0]!.data.from;
      return more === 0 ? undefined : { more };
    },
    say: ({ more }) =>
      `The autoscaler ${more > 0 ? 'orders' : 'sends away'} ${Math.abs(more)} worker${Math.abs(more) === 1 ? '' : 's'}.`,
  }),
  line({
    id: 'ready',
    hears: ['workerReady'],
    most: 1,
    gatherMs: 100,
    weight: () => 5,
    claim(entries, story) {
      const ready = [...new Set(entries.map(({ address }) => address))].filter((one) => story.getStatus(one) === 'up');
      const others = workersNow(story).filter((one) => !ready.includes(one) && waitingFor(one, story) > 0);
      const waiting = others.reduce((sum, one) => sum + waitingFor(one, story), 0);
      return ready.length === 0 ? undefined : { ready, others, waiting };
    },
    say({ ready, others, waiting }, name) {
      const isReady = `${capitalise(formatProcesses(ready, name))} ${ready.length === 1 ? 'is' : 'are'} ready.`;
      return waiting < 2 ? isReady : `${isReady} But ${waiting} jobs wait for ${formatProcesses(others, name)}.`;
    },
  }),
];

const crashOf = (address: Address, story: Story<Distribution>): number =>
  story.last('crashed', (one) => one.address === address)?.id ?? 0;
