import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { Operation } from '../../model/protocol/operations.ts';

/* The requests of the app that uses a learner's client. */

export type AppRequest = { readonly id: number; readonly op: Operation['op'] };

/** The apps take ids in turns. Unless they submit jobs, the first one writes, and the others read. */
export function createAppRequest(client: Address, answeredCount: number, { clients, workload }: Params): AppRequest {
  const number = parseAddress(client).number!;
  const id = answeredCount * clients + number;
  if (workload === 'jobs') return { id, op: 'submit' };
  return { id, op: number === 1 ? 'write' : 'read' };
}

/** A write's value is its request's id, so later writes have higher values. */
export function toOperation({ id, op }: AppRequest, idempotencyKey: string | undefined): Operation {
  if (op === 'write') return { op, key: 'x', value: id };
  if (op === 'read') return { op, key: 'x' };
  return { op: 'submit', jobId: id, ...(idempotencyKey !== undefined && { idempotencyKey }) };
}

/** As in the log's cells: "job 8", "x=11". */
export function formatRequest({ id, op }: AppRequest): string {
  if (op === 'read') return 'read x';
  return op === 'write' ? `x=${id}` : `job ${id}`;
}

export const toSubject = ({ id, op }: AppRequest): string => `${op === 'submit' ? 'job' : 'request'} ${id}`;
