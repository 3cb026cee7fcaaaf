import type { Env } from '#engine/simulation/kernel/types.ts';
import { getPhotoName, sampleJobSize } from '../../../common/model/workItem.ts';
import { hasNodes, type Params } from '../parameters.ts';

/** A photo or a video that someone uploaded. (`IWorkItem` in the workshop's C# series.) */
export type Job = {
  readonly id: number;
  readonly name: string;
  /** The amount of work, as a multiple of an ordinary photo. */
  readonly size: number;
  readonly isVideo: boolean;
  /** Its CPU request, if it is a pod. */
  readonly cpus?: number;
  /** Absent in the first attempt. Each retry is a separate copy of the job, and earlier copies are not cancelled. */
  readonly attempt?: number;
};

/** The fields by which messages and facts refer to one copy of a job. */
export type JobCopy = { readonly itemId: number; readonly attempt?: number };

/** Depends only on the seed and the id, so every policy gets the same jobs. */
export function createJob(id: number, env: Env<Params>): Job {
  const { bigJobEvery, bigJobFactor, itemSize } = env.parameters;
  const isVideo = bigJobEvery > 0 && id % bigJobEvery === 0;
  const photoSize = sampleJobSize(id, itemSize, env);
  const job = { id, name: getPhotoName(id), size: isVideo ? photoSize * bigJobFactor : photoSize, isVideo };
  return hasNodes(env.parameters) ? { ...job, cpus: isVideo ? env.parameters.videoCpus : 1 } : job;
}

/** Greater than every job id. */
const COPY_ID_STRIDE = 1_000_000_000;

/** Identifies one attempt of a job. For the first attempt it equals the job's id. */
export const toCopyId = (jobId: number, attempt = 1): number => jobId + (attempt - 1) * COPY_ID_STRIDE;

export const toJobId = (copyId: number): number => copyId % COPY_ID_STRIDE;

export function toJobCopy(copyId: number): JobCopy {
  const attempt = Math.floor(copyId / COPY_ID_STRIDE) + 1;
  return { itemId: toJobId(copyId), ...(attempt > 1 && { attempt }) };
}

export const getCopyId = ({ itemId, attempt }: JobCopy): number => toCopyId(itemId, attempt);
