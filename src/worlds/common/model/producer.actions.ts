import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { BROKER } from './addresses.ts';
import { interArrivalMicros } from './arrivals.ts';
import {
  type ImportedJobs,
  NEW_PRODUCER,
  type PendingJob,
  type ProducerData,
  type ProducerDisk,
  type ProducerSpec,
} from './producer.ts';
import { sampleJobOutcomes } from './recordedJobs.ts';
import { type ImageWorkItem, makeImageWorkItem } from './workItem.ts';

type Event = BaseEvent<ProducerSpec>;
type Env = Event['env'];
type Effect = EffectOf<ProducerSpec>;
type Result = ResultOf<ProducerSpec>;

// ————— job ids —————

/** From 1. A world's only producer may have an address without a number. */
const getProducerNumber = ({ address }: Env): number => parseAddress(address).number ?? 1;

/**
 * Manually submitted jobs get ids from a reserved range, so that other jobs keep their ids and therefore their random
 * draws.
 */
const FIRST_MANUAL_ID = 9_001;
const MANUAL_ID_COUNT = 999;

/** Producers take turns: producer p of P creates the jobs at positions p, p + P, p + 2P … */
function getPosition(nth: number, env: Env): number {
  return (nth - 1) * env.parameters.producers + getProducerNumber(env);
}

function getJobId(position: number): number {
  return position < FIRST_MANUAL_ID ? position : position + MANUAL_ID_COUNT;
}

/** The id of the next job that a world's only producer creates on its own. */
export const getNextJobId = ({ made }: ProducerDisk): number => getJobId(made + 1);

/** When the reserved range is used up, the ids continue from a million. */
function getManualJobId(position: number): number {
  return position <= MANUAL_ID_COUNT ? FIRST_MANUAL_ID - 1 + position : 1_000_000 + position;
}

// ————— arrivals —————

export function hasCreatedAllJobs({ made, record }: ProducerDisk, env: Env): boolean {
  const position = getPosition(made + 1, env);
  if (record !== undefined) return position > record.jobs.length;
  const { itemCount } = env.parameters;
  return itemCount > 0 && position > itemCount;
}

/** Undefined if no job will come. Random draws are keyed by the arrival's number. */
function getMicrosToNextArrival({ made, record }: ProducerDisk, env: Env): Micros | undefined {
  const { parameters, address } = env;
  const nth = made + 1;
  if (record !== undefined)
    return Math.max(0, record.jobs[getPosition(nth, env) - 1]!.arrivedMicros - env.elapsedMicros);
  const draw = () => env.fate(`arrivals:${address}:${nth}`);
  return interArrivalMicros(parameters, nth, getProducerNumber(env), parameters.producers, draw);
}

function nextArrivalTimer(disk: ProducerDisk, env: Env): Effect {
  const afterMicros = hasCreatedAllJobs(disk, env) ? undefined : getMicrosToNextArrival(disk, env);
  return afterMicros === undefined
    ? { kind: 'cancelTimer', name: 'arrival' }
    : { kind: 'startTimer', name: 'arrival', afterMicros };
}

export function boot(
  _: ProducerData,
  { env, disk = { made: 0, madeByHand: 0 } }: EventOf<ProducerSpec, 'boot'>,
): Result {
  return { data: { ...NEW_PRODUCER, ...disk }, effects: [nextArrivalTimer(disk, env)] };
}

export function scheduleArrival(producer: ProducerData, { env }: Event): Result {
  return { effects: [nextArrivalTimer(producer, env)] };
}

export const toDisk = ({ made, madeByHand, record }: ProducerDisk): ProducerDisk => ({
  made,
  madeByHand,
  ...(record && { record }),
});

export function createJob(producer: ProducerData, { env }: Event): Result {
  const disk = toDisk({ ...producer, made: producer.made + 1 });
  const position = getPosition(disk.made, env);
  const id = getJobId(position);
  const item = disk.record === undefined ? makeImageWorkItem(id, env) : importedItem(id, position, disk.record, env);
  const { data, effects = [] } = persistAndSubmit(producer, disk, item, env);
  return { data, effects: [...effects, nextArrivalTimer(disk, env)] };
}

/** Doesn't affect the times, ids or random draws of the regular jobs. */
export function createManualJob(
  producer: ProducerData,
  { env, command }: EventOf<ProducerSpec, 'command.submit'>,
): Result {
  const disk = toDisk({ ...producer, madeByHand: producer.madeByHand + 1 });
  const id = getManualJobId(getPosition(disk.madeByHand, env));
  const item = makeImageWorkItem(id, env);
  return persistAndSubmit(producer, disk, command.isBulk ? { ...item, isBulk: true } : item, env);
}

function importedItem(id: number, position: number, { jobs, odds }: ImportedJobs, env: Env): ImageWorkItem {
  const job = jobs[position - 1]!;
  return {
    ...makeImageWorkItem(id, env),
    imageName: job.name ?? '',
    size: 1,
    poison: false,
    recorded: sampleJobOutcomes(id, job, odds, env),
  };
}

// ————— submitting —————

/** Persists the job counter before submitting, so that the id is never reused. */
function persistAndSubmit(producer: ProducerData, disk: ProducerDisk, item: ImageWorkItem, env: Env): Result {
  const job: PendingJob = { item, tries: 1 };
  const { imageName, poison, size } = item;
  return {
    data: { ...disk, pending: [...producer.pending, job] },
    effects: [
      {
        kind: 'note',
        fact: { kind: 'itemCreated', itemId: item.id, imageName, poison, size, ...(item.isBulk && { isBulk: true }) },
      },
      { kind: 'persist', disk, then: submitEffects(job, env) },
    ],
  };
}

function submitEffects({ item, tries }: PendingJob, env: Env): readonly Effect[] {
  return [
    {
      kind: 'send',
      to: env.parameters.submitTo ?? BROKER,
      message: { kind: 'submit', key: `${item.id}.${tries}`, item, tries },
    },
    { kind: 'startTimer', name: `answer:${item.id}`, afterMicros: msToMicros(env.parameters.submitTimeoutMs) },
  ];
}

export function confirmSubmission(
  producer: ProducerData,
  { message: { itemId } }: EventOf<ProducerSpec, 'submitted'>,
): Result {
  if (!producer.pending.some(({ item }) => item.id === itemId)) return {};
  return {
    data: { pending: producer.pending.filter(({ item }) => item.id !== itemId), submitted: producer.submitted + 1 },
    effects: [
      { kind: 'cancelTimer', name: `answer:${itemId}` },
      { kind: 'note', fact: { kind: 'itemAcknowledged', itemId } },
    ],
  };
}

/** The broker didn't reply in time, or was full. Retries until `submitAttempts` is reached. */
export function retrySubmission(producer: ProducerData, { env, name }: EventOf<ProducerSpec, 'timer.answer'>): Result {
  const itemId = Number(name.split(':')[1]);
  const job = producer.pending.find(({ item }) => item.id === itemId);
  if (job === undefined) return {};
  if (job.tries >= env.parameters.submitAttempts) return giveUp(producer, itemId, 'no answer from the queue');
  const retried = { ...job, tries: job.tries + 1 };
  return {
    data: { pending: producer.pending.map((other) => (other === job ? retried : other)) },
    effects: submitEffects(retried, env),
  };
}

/** Only a refusal of the last try counts: after an earlier one, a later try may still be accepted. */
export function handleRefusal(
  producer: ProducerData,
  { message, env }: EventOf<ProducerSpec, 'submissionRefused'>,
): Result {
  const job = producer.pending.find(({ item, tries }) => item.id === message.itemId && tries === message.tries);
  if (job === undefined || job.tries < env.parameters.submitAttempts) return {};
  return giveUp(producer, message.itemId, 'the queue is full');
}

function giveUp(producer: ProducerData, itemId: number, reason: string): Result {
  return {
    data: { pending: producer.pending.filter(({ item }) => item.id !== itemId), givenUp: producer.givenUp + 1 },
    effects: [
      { kind: 'cancelTimer', name: `answer:${itemId}` },
      { kind: 'note', fact: { kind: 'submissionFailed', itemId, reason } },
    ],
  };
}

export function shutDown(): Result {
  return { effects: [{ kind: 'leave' }] };
}
