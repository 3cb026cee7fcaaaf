import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { sendAppend } from './broadcast.ts';
import { note, type Output, send } from './output.ts';
import type { Server } from './server.ts';

/*
 * Leadership transfer (dissertation §3.10). The leader accepts no new commands, brings the other server up to date, and
 * tells it to start an election at once. If that has not worked after an election timeout, it continues as the leader.
 */

/** Starts a transfer to `to`, if that is another voter. Asking again for the same server does not extend the time. */
export function startTransfer(before: Server, to: Address, env: RaftEnv, out: Output): Server {
  const leadership = before.leadership!;
  const isVoter = before.configuration.voters.includes(to);
  if (to === env.address || !isVoter) {
    const because = to === env.address ? `${to} leads already` : `${to} is no voter`;
    note(out, { kind: 'changeRefused', because });
    return before;
  }
  if (leadership.transfer?.to === to) return before;
  note(out, { kind: 'transferStarted', to });
  const afterMicros = msToMicros(env.parameters.electionTimeoutMinMs);
  out.now.push({ kind: 'startTimer', name: 'transfer', afterMicros });
  const begun = { ...before, leadership: { ...leadership, transfer: { to, isTold: false } } };
  return maybeSendTimeoutNow(sendAppend(begun, to, false, env, out), to, out);
}

/** Tells the other server to start an election as soon as it has the leader's whole log. */
export function maybeSendTimeoutNow(before: Server, peer: Address, out: Output): Server {
  const leadership = before.leadership!;
  const { transfer } = leadership;
  if (transfer === undefined || transfer.to !== peer || transfer.isTold) return before;
  const { log, currentTerm } = before.disk;
  if (leadership.progress.get(peer)?.matchIndex !== log.lastIndex) return before;
  out.now.push(send(peer, { kind: 'timeoutNow', term: currentTerm }));
  return { ...before, leadership: { ...leadership, mayLease: false, transfer: { ...transfer, isTold: true } } };
}

/** The transfer has timed out, so the leader accepts commands again. */
export function abortTransfer(before: Server, out: Output): Server {
  const leadership = before.leadership!;
  if (leadership.transfer === undefined) return before;
  note(out, { kind: 'transferEnded', to: leadership.transfer.to, succeeded: false });
  return { ...before, leadership: { ...leadership, transfer: undefined } };
}
