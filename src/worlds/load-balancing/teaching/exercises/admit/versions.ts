import type { AdmitQuestion } from '../../../model/protocol/rules.ts';

type Job = AdmitQuestion['job'];
type Queue = AdmitQuestion['queue'];

export function starter(job: Job, queue: Queue): boolean {
  return true;
}

export function solution(job: Job, queue: Queue): boolean {
  const wait = (queue.waiting / queue.workers + 1) * queue.jobTakes;
  // The way to the worker and back takes time, too, so leave some room.
  return wait < job.customerWaits * 0.8;
}

export function upToHundred(job: Job, queue: Queue): boolean {
  return queue.waiting < 100;
}

export function withoutRoom(job: Job, queue: Queue): boolean {
  const wait = (queue.waiting / queue.workers + 1) * queue.jobTakes;
  return wait < job.customerWaits;
}

export function onlyWithoutQueue(job: Job, queue: Queue): boolean {
  return queue.waiting === 0;
}

export function startsInTime(job: Job, queue: Queue): boolean {
  const wait = (queue.waiting / queue.workers + 1) * queue.jobTakes;
  return wait - queue.jobTakes < job.customerWaits;
}
