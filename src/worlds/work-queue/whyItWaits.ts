import { BROKER, DEPENDENCY, RESULT_STORE } from '../../jobs/addresses.ts';
import { endings, notQueued } from '../../jobs/submission.ts';
import { getProcess } from '../../kernel/processLookup.ts';
import type { EntryOf, ParamOverrides, TraceEntry } from '../../kernel/types.ts';
import { type Because, because, type Chronicle } from '../../telling/chronicle.ts';
import { apart, hindrance, isOut, type Obstacle } from '../../telling/obstacles.ts';
import type { Reason, Remedy } from '../../telling/why.ts';
import { capital, jobs, moment, span, them } from '../../telling/wording.ts';
import {
  about,
  blockerOf,
  holdingOf,
  isBroken,
  itemOf,
  queueOf,
  readyIn,
  startOf,
  type WorkerProcess,
  workersOf,
} from './here.ts';
import type { QueueMessage } from './protocol/index.ts';
import type { WorkQueueMessage } from './protocol/messages.ts';
import type { WorkQueue } from './types.ts';
import { lostTo } from './whyItEnded.ts';

type Waits = Pick<Reason<WorkQueue>, 'because' | 'remedies'>;

/** What became of a job, where it is, or what it waits for. */
export function whereIs(itemId: number, run: Chronicle<WorkQueue>): Reason<WorkQueue> | undefined {
  const done = run.first('effectApplied', about(itemId));
  if (done !== undefined) return { question: `What became of job ${itemId}?`, because: wasDone(itemId, done, run) };
  const worker = workersOf(run).find((one) => holdingOf(one)?.item.id === itemId);
  if (worker !== undefined) return { question: `Where is job ${itemId}?`, ...withWorker(worker, run) };
  const messages = [...queueOf(run).messages.values()].filter(({ item }) => item.id === itemId);
  const message = messages.find(({ state }) => state !== 'ready') ?? messages[0];
  const question = `Why does job ${itemId} wait?`;
  if (message !== undefined) return { question, ...inQueue(message, run) };
  const flying = run.run.end.inFlight().find(({ message }) => carries(message, itemId));
  if (flying !== undefined) {
    const out = isOut(flying.to, run);
    const text = `Its message ${flying.held ? 'has arrived at' : 'is on its way to'} ${run.name(flying.to)}.`;
    return { question, because: [because(text, run.get(flying.id)), out], remedies: endings(itemId, out) };
  }
  return notQueued(itemId, run);
}

function wasDone(
  itemId: number,
  done: EntryOf<WorkQueue, 'effectApplied'>,
  run: Chronicle<WorkQueue>,
): readonly (Because | undefined)[] {
  const failures = run.all('workFailed', (one) => itemOf(one) === itemId && one.id < done.id);
  const last = failures.at(-1);
  const tries = failures.length === 1 ? 'One attempt' : `${failures.length} attempts`;
  return [
    last && because(`${tries} failed before, the last one ${moment(last)}: ${last.data.reason}.`, ...failures),
    because(`${run.nameFirst(done.data.by)} did it, and its result was stored ${moment(done)}.`, done),
  ];
}

/** With these settings it would be done by now, and nothing else would be broken. */
const doneByNow = (
  itemId: number,
  run: Chronicle<WorkQueue>,
  set: ParamOverrides<WorkQueue>,
  label: string,
  words: string,
): Remedy<WorkQueue> => ({
  set,
  label,
  proves(other) {
    const done = other.first('effectApplied', about(itemId));
    const isAgain = other.all('effectApplied', about(itemId)).length > 1;
    const isWorse = isAgain || other.run.broken.some(({ id }) => run.run.broken.every((one) => one.id !== id));
    return done === undefined || done.atMicros > run.untilMicros || isWorse
      ? undefined
      : `${words}, job ${itemId} would be done by now.`;
  },
});

/** The file can be fixed: the workers run new code. */
const fixedFile = (itemId: number, run: Chronicle<WorkQueue>): Remedy<WorkQueue> =>
  doneByNow(itemId, run, { poisonMended: true }, 'With a fix', 'With a fix for the broken file');

/** Somebody works on it, or waits for a store. */
export function withWorker(worker: WorkerProcess, run: Chronicle<WorkQueue>): Waits {
  const { address, state, slowFactor } = worker;
  const itemId = holdingOf(worker)!.item.id;
  const started = startOf(address, itemId, run);
  const name = run.nameFirst(address);
  const out = isOut(address, run);
  const begun = because(
    `${name} ${out ? 'got' : 'has worked on'} job ${itemId} ${started ? sinceOrAt(started, out) : ''}.`,
    started,
  );
  if (out !== undefined) return { because: [out, begun], remedies: endings(itemId, out) };
  const waitsFor = { deleting: BROKER, calling: DEPENDENCY, storing: RESULT_STORE }[state.slice('working.'.length)];
  if (waitsFor !== undefined) {
    const inTheWay = hindrance(address, waitsFor, run);
    const text = `${name} has job ${itemId}, and waits for an answer from ${run.name(waitsFor)}.`;
    return { because: [because(text, started), inTheWay], remedies: endings(itemId, inTheWay) };
  }
  const slowed = slowFactor === 1 ? undefined : run.last('slowed', (one) => one.address === address);
  const slow = `It needs ${slowFactor} times as long for everything since {${slowed?.atMicros}}.`;
  return { because: [begun, slowed && because(slow, slowed)] };
}

const sinceOrAt = ({ atMicros }: TraceEntry<WorkQueue>, out: Obstacle | undefined): string =>
  out ? `at {${atMicros}}` : `since {${atMicros}}`;

function inQueue(message: QueueMessage, run: Chronicle<WorkQueue>): Waits {
  const { item, state } = message;
  const out = isOut(BROKER, run);
  if (out !== undefined) return { because: [out, because('Only the queue has it.')], remedies: endings(item.id, out) };
  if (state === 'ready') return ready(message, run);
  return state === 'delayed' ? delayed(message, run) : delivered(message, run);
}

/** How long the queue still hides a job. */
function hides({ messageId }: QueueMessage, run: Chronicle<WorkQueue>): string {
  const { timers } = run.run.end.process(BROKER)!;
  const timer = timers.find(({ name }) => name === `hidden:${messageId}`);
  return timer === undefined ? '' : ` for another ${span((timer.dueMicros - run.run.end.nowMicros) / 1_000)}`;
}

function delayed(message: QueueMessage, run: Chronicle<WorkQueue>): Waits {
  const { item } = message;
  const failure = run.last('workFailed', about(item.id));
  return {
    because: [
      failure &&
        because(`${run.nameFirst(failure.address)} failed it ${moment(failure)}: ${failure.data.reason}.`, failure),
      because(`The queue hides it${hides(message, run)}, before the next attempt.`),
    ],
    remedies: isBroken(item, run) ? [fixedFile(item.id, run)] : [],
  };
}

/** The queue has delivered it, but nobody works on it. */
function delivered(message: QueueMessage, run: Chronicle<WorkQueue>): Waits {
  const { item, holder } = message;
  const given = run.last('itemDelivered', about(item.id));
  const name = run.nameFirst(holder);
  const ahead = fetchedBefore(message, run);
  if (ahead !== undefined) {
    const others = ahead === 1 ? 'one other job' : `${ahead} other jobs`;
    return { because: [because(`${name} has fetched it, and does ${others} first.`, given), isOut(holder, run)] };
  }
  const isLater = ({ id, address }: TraceEntry<WorkQueue>) => address === holder && id > (given?.id ?? 0);
  const crash = run.last('crashed', isLater);
  const ended = run.last(
    ['workFinished', 'workFailed', 'deliveryIgnored'],
    (one) => isLater(one) && itemOf(one) === item.id,
  );
  const lost = run.last(
    'messageDropped',
    (one) => isLater(one) && one.id > (given?.id ?? 0) && carries(one.data.message, item.id),
  );
  const timeoutMs = run.run.end.parameters.visibilityTimeoutMs;
  const hidden = because(`The queue hides it${hides(message, run)}, then it can deliver it again.`);
  const shorter = Math.max(100, Math.ceil(timeoutMs / 200) * 100);
  const words = `With a visibility timeout of ${span(shorter)}`;
  const remedies = [
    doneByNow(item.id, run, { visibilityTimeoutMs: shorter }, `Visibility timeout ${span(shorter)}`, words),
  ];
  if (crash !== undefined)
    return { because: [because(`${name} got it ${moment(given!)}.`, given), run.fault(crash), hidden], remedies };
  if (lost !== undefined) {
    const text = `The queue sent it to ${run.name(holder)}, but the message got lost ${moment(lost)}.`;
    return { because: [because(text, given, lost), lostTo(lost, run), hidden], remedies };
  }
  if (ended !== undefined) {
    const did = { workFinished: 'has done it', workFailed: 'has failed it', deliveryIgnored: 'did not expect it' };
    const isComing = run.run.end.inFlight().some(({ from, to }) => from === holder && to === BROKER);
    if (isComing) return { because: [because(`${name} ${did[ended.kind]}, and is telling the queue.`, ended)] };
    const text = `${name} ${did[ended.kind]}, but the queue has not heard so.`;
    return { because: [because(text, ended), hindrance(BROKER, holder, run), hidden] };
  }
  const text = `The queue delivered it to ${run.name(holder)} ${given ? moment(given) : ''}, and it has not arrived yet.`;
  return { because: [because(text, given), hindrance(BROKER, holder, run)] };
}

/** How many jobs its worker does first, where that has fetched several; undefined where this one is not among them. */
function fetchedBefore({ messageId, holder }: QueueMessage, { run }: Chronicle<WorkQueue>): number | undefined {
  const { holding, fetched = [] } = getProcess(run.end, 'worker', holder)?.data ?? {};
  const place = fetched.findIndex((one) => one.messageId === messageId);
  return place < 0 ? undefined : place + (holding === undefined ? 0 : 1);
}

const carries = (message: WorkQueueMessage, itemId: number): boolean => 'item' in message && message.item.id === itemId;

/** It could be delivered, but nobody takes it. */
function ready(message: QueueMessage, run: Chronicle<WorkQueue>): Waits {
  const { item } = message;
  const blocker = blockerOf(message, run);
  if (blocker !== undefined) return behindItsGroup(message, blocker, run);
  const rival = alwaysFirst(message, run);
  if (rival !== undefined) return rival;
  const workers = workersOf(run);
  // The queue may have a job twice; the copy that comes first counts.
  const before = readyIn(queueOf(run)).findIndex((one) => one.item.id === item.id);
  const ahead =
    before > 0 ? because(`${before === 1 ? 'One other job is' : `${before} other jobs are`} before it.`) : undefined;
  return { because: [...nobodyFree(workers, run), ahead], remedies: [...free(item.id, workers, run)] };
}

function behindItsGroup(message: QueueMessage, blocker: QueueMessage, run: Chronicle<WorkQueue>): Waits {
  const { item } = blocker;
  const first = because(`Job ${item.id} is in the same FIFO group, and has to leave the queue first.`);
  if (!isBroken(item, run)) return { because: [first, ...(whereIs(item.id, run)?.because ?? [])] };
  const failures = run.all('workFailed', about(item.id));
  const text = `The file of job ${item.id} is broken: it has failed ${counted(failures.length)}, and is tried again and again.`;
  return { because: [first, because(text, ...failures)], remedies: [fixedFile(message.item.id, run)] };
}

const counted = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`);

/** A job that goes back to the front of the queue whenever it fails. */
function alwaysFirst(message: QueueMessage, run: Chronicle<WorkQueue>): Waits | undefined {
  if (run.run.end.parameters.returnTo !== 'front') return undefined;
  const since = run.last('itemEnqueued', about(message.item.id));
  const failures = run.all('workFailed', ({ id, data }) => id > (since?.id ?? 0) && data.decision === 'release');
  const rival = [...queueOf(run).messages.values()]
    .filter(({ item }) => item.id !== message.item.id)
    .map(({ item }) => ({ item, failed: failures.filter((one) => itemOf(one) === item.id) }))
    .sort((one, other) => other.failed.length - one.failed.length)[0];
  if (rival === undefined || rival.failed.length < 2) return undefined;
  const { item, failed } = rival;
  return {
    because: [
      because(
        `Job ${item.id} goes back to the front of the queue after each failure: ${counted(failed.length)} since job ${message.item.id} came.`,
        ...failed,
      ),
      isBroken(item, run) ? because(`The file of job ${item.id} is broken, so it can never succeed.`) : undefined,
    ],
    remedies: [
      ...(isBroken(item, run) ? [fixedFile(message.item.id, run)] : []),
      doneByNow(
        message.item.id,
        run,
        { returnTo: 'back' },
        'Back to the end',
        'If failed jobs went to the end of the queue',
      ),
    ],
  };
}

/** Why no worker takes a job that is ready. */
export function nobodyFree(
  workers: readonly WorkerProcess[],
  run: Chronicle<WorkQueue>,
): readonly (Because | undefined)[] {
  if (workers.length === 0) return [because('There are no workers.')];
  const out = workers.filter(({ status }) => status !== 'up');
  const cutOff = workers.filter((one) => !out.includes(one) && apart(one.address, BROKER, run) !== undefined);
  const busy = workers.filter((one) => !out.includes(one) && holdingOf(one) !== undefined);
  const who = (some: readonly WorkerProcess[]) =>
    capital(
      them(
        some.map(({ address }) => address),
        run.name,
      ),
    );
  const gone = [...out, ...cutOff.filter((one) => !busy.includes(one))];
  const faults = gone.flatMap(({ address }) => hindrance(BROKER, address, run) ?? []);
  const last = faults.toSorted((one, other) => one.on[0]!.id - other.on[0]!.id).at(-1);
  const isAll = gone.length === workers.length;
  const working = busy.length === 0 ? undefined : busyOnes(busy, workers, run);
  if (gone.length === 0) return [working ?? because('A worker will ask for it in a moment.')];
  const states = out.length === gone.length ? outWords(out) : 'can’t get jobs';
  const text = `${who(gone)} ${states}${isAll ? ', and there are no others' : ''}.`;
  const missing = gone.length === 1 ? last : because(text, ...faults.flatMap(({ on }) => on));
  return [working, missing, gone.length > 1 ? last : undefined];
}

function busyOnes(busy: readonly WorkerProcess[], all: readonly WorkerProcess[], run: Chronicle<WorkQueue>): Because {
  const starts = busy.map((one) => startOf(one.address, holdingOf(one)!.item.id, run));
  const ids = jobs(busy.map((one) => holdingOf(one)!.item.id));
  const [one] = busy;
  if (busy.length === 1) return because(`${run.nameFirst(one!.address)} is busy with ${ids}.`, ...starts);
  const everyone = busy.length === 2 ? 'Both workers' : `All ${busy.length} workers`;
  const who = busy.length === all.length ? everyone : `${busy.length} of ${all.length} workers`;
  return because(`${who} are busy.`, ...starts);
}

const outWords = (out: readonly WorkerProcess[]): string => {
  const is = out.length === 1 ? 'is' : 'are';
  if (out.every(({ status }) => status === 'crashed')) return `${is} down`;
  return out.every(({ status }) => status === 'paused') ? `${is} paused` : `${is} down or paused`;
};

/** What would have a worker free. */
function free(
  itemId: number,
  workers: readonly WorkerProcess[],
  run: Chronicle<WorkQueue>,
): readonly Remedy<WorkQueue>[] {
  const obstacles = workers.map(({ address }) => hindrance(BROKER, address, run));
  const [first] = obstacles.filter((one) => one !== undefined);
  const more = Math.min(100, 2 * Math.max(1, workers.length));
  return [
    ...endings(itemId, first),
    doneByNow(itemId, run, { workers: more }, `${more} workers`, `With ${more} workers`),
  ];
}
