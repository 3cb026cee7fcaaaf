import { sample } from '#engine/simulation/kernel/distributions.ts';
import type { Env, Micros } from '#engine/simulation/kernel/types.ts';
import type { RecordedOutcomes } from './recordedJobs.ts';

/** A piece of work with a number that never changes. (`IWorkItem` in the workshop's C# series.) */
export type WorkItem = {
  readonly id: number;
  /** How many times it was tried before it last entered the queue: 0, or more after a redrive. */
  readonly attempts: number;
};

/** What the worker does with the photo. */
export type JobOperation = 'thumbnail' | 'resize' | 'watermark' | 'convert';

/** The job of these workshops: a photo that a customer uploaded, and what to do with it. */
export type ImageWorkItem = WorkItem & {
  readonly imageName: string;
  /** The amount of work, as a multiple of an ordinary job. The average over all jobs is 1. */
  readonly size: number;
  readonly operation: JobOperation;
  /** A broken file: it can never succeed, until a fix is deployed. */
  readonly poison: boolean;
  /** It belongs to the tenant who has started a bulk import. */
  readonly isBulk?: true;
  /** The job's outcomes from an imported log, if any. */
  readonly recorded?: RecordedOutcomes;
};

export type ItemSize = 'constant' | 'exponential' | 'heavyTailed';

export type WorkItemParams = {
  readonly itemSize: ItemSize;
  readonly poisonProbability: number;
  readonly poisonItems: readonly number[];
};

const OPERATIONS: readonly JobOperation[] = ['thumbnail', 'resize', 'watermark', 'convert'];
const SUBJECTS = ['beach', 'wedding', 'cat', 'passport', 'skyline', 'forest', 'birthday', 'menu', 'team', 'sunset'];

/** Sizes are drawn in millionths, because the distributions use whole numbers. */
const SIZE_UNIT: Micros = 1_000_000;

/** Shape of the heavy tail. With 2.2 the average is finite, and one job in a hundred is about four times the ordinary size. */
const HEAVY_TAIL_SHAPE = 2.2;

/**
 * Creates job `id`. Everything random about it comes from its own stream (`job:<id>:…`), so it is the same with every
 * retry strategy.
 */
export function makeImageWorkItem(id: number, env: Env<WorkItemParams>): ImageWorkItem {
  const { itemSize, poisonItems, poisonProbability } = env.parameters;
  return {
    id,
    attempts: 0,
    imageName: getPhotoName(id),
    size: sampleJobSize(id, itemSize, env),
    operation: OPERATIONS[id % OPERATIONS.length]!,
    poison: poisonItems.includes(id) || env.fate(`job:${id}:poison`) < poisonProbability,
  };
}

const getPhotoSubject = (id: number): string => SUBJECTS[id % SUBJECTS.length]!;

/** "wedding-1.jpg". */
export const getPhotoName = (id: number): string => `${getPhotoSubject(id)}-${id}.jpg`;

/** "wedding.jpg": what the customer called it. Others may have a photo of that name, too. */
export const getCustomerPhotoName = (id: number): string => `${getPhotoSubject(id)}.jpg`;

/** A job's amount of work, as a multiple of the mean. Drawn from the job's own stream. */
export function sampleJobSize(id: number, kind: ItemSize, env: Env): number {
  const u = () => env.fate(`job:${id}:size`);
  switch (kind) {
    case 'exponential':
      return sample({ kind: 'exponential', meanMicros: SIZE_UNIT }, u) / SIZE_UNIT;
    case 'heavyTailed':
      return sample({ kind: 'pareto', meanMicros: SIZE_UNIT, shape: HEAVY_TAIL_SHAPE }, u) / SIZE_UNIT;
    default:
      return 1;
  }
}

/** Whether attempt `attempt` (from 1) of this job fails by chance. The random draw belongs to the job, not to the worker. */
export function attemptFails(id: number, attempt: number, probability: number, env: Env): boolean {
  return probability > 0 && env.fate(`job:${id}:attempt:${attempt}`) < probability;
}

/** The failure reason for `attemptFails`. Released traces contain it, so users read another wording. */
export const TRANSIENT_REASON = 'the attempt failed by chance';

/** The queue cannot tell whether the worker crashed, is slow or is paused. */
export const VISIBILITY_TIMEOUT_REASON = 'the visibility timeout ran out';
