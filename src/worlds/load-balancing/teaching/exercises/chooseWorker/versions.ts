import type { ChooseWorkerQuestion, CountedWorker as Worker } from '../../../model/protocol/rules.ts';

type Job = ChooseWorkerQuestion['job'];

export function starter(job: Job, workers: Worker[]): Worker {
  return workers[job.number % workers.length]!;
}

export function solution(job: Job, workers: Worker[]): Worker {
  // A worker that fails at once soon has the shortest queue again. Without this line it gets the most jobs of all.
  const healthy = workers.filter((worker) => worker.failed <= 5);
  const choice = healthy.length > 0 ? healthy : workers;
  return choice.toSorted((a, b) => a.waiting - b.waiting)[0]!;
}

export function shortestQueue(job: Job, workers: Worker[]): Worker {
  return workers.toSorted((a, b) => a.waiting - b.waiting)[0]!;
}

export function atRandom(job: Job, workers: Worker[]): Worker {
  return workers[Math.floor(job.random * workers.length)]!;
}

/** When all are busy, the first one gets everything. */
export function firstIdle(job: Job, workers: Worker[]): Worker {
  const healthy = workers.filter((worker) => worker.failed <= 5);
  const idle = healthy.find((worker) => worker.waiting === 0);
  return idle ?? healthy[0] ?? workers[0]!;
}

export function healthyAtRandom(job: Job, workers: Worker[]): Worker {
  const healthy = workers.filter((worker) => worker.failed <= 5);
  const candidates = healthy.length > 0 ? healthy : workers;
  return candidates[Math.floor(job.random * candidates.length)]!;
}
