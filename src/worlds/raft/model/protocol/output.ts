import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { RaftEnv } from '../parameters.ts';
import type { ServerFact } from './facts.ts';
import type { Draft, Server, ServerEffect, ServerMessage, ServerSpec } from './server.ts';

/**
 * Collects the effects of one action. Those in `durably` wait for the disk: votes, confirmations, and
 * everything else that would be false if the server crashed before it was written (dissertation §3.8).
 */
export type Output = { readonly now: ServerEffect[]; readonly durably: ServerEffect[] };

export function createOutput(): Output {
  return { now: [], durably: [] };
}

/** Builds an action's result. If the disk has changed or is still writing, the effects in `durably` wait for it. */
export function toResult(before: Server, after: Draft, env: RaftEnv, out: Output): ResultOf<ServerSpec> {
  const { now, durably } = isBlockedOnDisk(before, env) ? deferMessages(out) : out;
  const hasChanged = after.disk !== before.disk;
  if (!hasChanged && (durably.length === 0 || after.writes.length === 0)) {
    now.push(...durably);
    return { next: after, effects: now };
  }
  const { log } = after.disk;
  after.writes = [...after.writes, { lastIndex: log.lastIndex, lastTerm: log.lastTerm }];
  const isSafe = env.parameters.answersAfterSync;
  const write: ServerEffect = { kind: 'persist', disk: after.disk, then: isSafe ? durably : [] };
  if (!isSafe) now.push(...durably);
  if (after.heldWrites === undefined) now.push(write);
  else after.heldWrites = [...after.heldWrites, write];
  return { next: after, effects: now };
}

/** Whether the server sends nothing until its disk has finished writing, as etcd does. */
export function isBlockedOnDisk({ writes }: Server, { parameters }: RaftEnv): boolean {
  return writes.length > 0 && parameters.duringDiskWrites === 'nothing';
}

/** Holds back every message until the disk write is done. */
function deferMessages({ now, durably }: Output): Output {
  const out = createOutput();
  for (const effect of now) (effect.kind === 'send' ? out.durably : out.now).push(effect);
  out.durably.push(...durably);
  return out;
}

export function send(to: Address, message: ServerMessage): ServerEffect {
  return { kind: 'send', to, message };
}

export function note(out: Output, fact: ServerFact): void {
  out.now.push({ kind: 'note', fact });
}
