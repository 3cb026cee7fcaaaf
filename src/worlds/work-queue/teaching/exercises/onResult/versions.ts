import type { Album, OnResultAnswer as Answer, Result } from '../../../../common/model/onResult.ts';

/** The API of this exercise: what a learner's code calls to answer. */
export const save = (key: string): Answer => ({ do: 'save', key });
export const ignore = (): Answer => ({ do: 'ignore' });

export function starter(result: Result, album: Album): Answer {
  const key = result.delivery;
  if (album.saved.includes(key)) return ignore();
  return save(key);
}

export function solution(result: Result, album: Album): Answer {
  // The only name that every delivery of this job shares, and that no other job has.
  const key = result.job;
  if (album.saved.includes(key)) return ignore();
  return save(key);
}

export function byPhoto(result: Result, album: Album): Answer {
  const key = result.photo;
  if (album.saved.includes(key)) return ignore();
  return save(key);
}

export function byWorker(result: Result, album: Album): Answer {
  const key = result.worker + result.job;
  if (album.saved.includes(key)) return ignore();
  return save(key);
}

export function lastFive(result: Result, album: Album): Answer {
  const key = result.job;
  if (album.saved.slice(-5).includes(key)) return ignore();
  return save(key);
}
