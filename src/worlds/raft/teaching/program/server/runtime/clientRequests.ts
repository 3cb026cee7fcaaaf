import type { Address } from '#engine/simulation/kernel/types.ts';
import { update } from '../../../../../common/programs/programCalls.ts';
import type { ClientReply, ClientRequest } from '../../../../model/protocol/index.ts';
import { findJobId } from '../state.ts';
import { note, runHandler, type ServerTurn } from './serverData.ts';

/* The driver answers the clients itself, so a program can't confirm a job without committing it. */

const answer = (turn: ServerTurn, to: Address, message: ClientReply): void => turn.emit({ kind: 'send', to, message });

export function onClientRequest(turn: ServerTurn, client: Address, { number, operation }: ClientRequest): void {
  const { state, jobs, leaderId } = turn.data;
  if (state.role !== 'leader' || operation.op !== 'submit') {
    answer(turn, client, { kind: 'reply', number, status: 'refused', leader: leaderId, result: undefined });
    return;
  }
  update(turn, { jobs: [...jobs, { jobId: operation.jobId, client, number }] });
  runHandler(turn, 'rpc.onSubmit', `job ${operation.jobId}`);
}

/** Applies the newly committed entries, and confirms their jobs. */
export function applyCommitted(turn: ServerTurn): void {
  const { state, lastApplied, jobs } = turn.data;
  const from = lastApplied + 1;
  const to = Math.min(state.commitIndex, state.log.length - 1);
  if (to < from) return;
  update(turn, { commitIndex: to, lastApplied: to });
  note(turn, { kind: 'committed', from, to, term: state.currentTerm });
  for (let position = from; position <= to; position++) {
    const committedId = findJobId(state.log[position]!);
    const job = jobs.find(({ jobId }) => jobId === committedId);
    if (job === undefined) continue;
    const result = { position, isDuplicate: false };
    answer(turn, job.client, { kind: 'reply', number: job.number, status: 'ok', leader: undefined, result });
  }
}
