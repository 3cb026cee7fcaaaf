import type { Address } from '../../kernel/types.ts';
import type { RaftProcess, RaftView } from './types.ts';

/** The roles of the replicated queue. */
export const replicatedQueueRoles = [
  { name: 'leader', sentence: 'The leader with the highest term.' },
  {
    name: 'old-leader',
    sentence: 'A server that still believes it leads an older term. If there is none, the previous leader.',
  },
  { name: 'candidate', sentence: 'The first server that is asking for votes.' },
  { name: 'any-follower', sentence: 'A random follower.' },
  { name: 'any-server', sentence: 'A random server that is up.' },
  { name: 'any-client', sentence: 'A random client that is up.' },
  { name: 'any-worker', sentence: 'A random worker that is up.' },
] as const;

const ANY = 'any-';

/** The address that a role means now. If several fit equally well, the first in natural order. */
export function resolveRoleOfReplicatedQueue(role: string, view: RaftView, random: () => number): Address | undefined {
  const up = view
    .addresses()
    .map((address) => view.process(address)!)
    .filter((process) => process.status !== 'crashed');
  switch (role) {
    case 'leader':
      return leaderOf(up)?.address;
    case 'old-leader':
      return oldLeaderOf(up)?.address;
    case 'candidate':
      return up.find((process) => process.state === 'candidate' || process.state === 'preCandidate')?.address;
    case 'any-follower':
      return anyOf(
        up.filter((process) => process.state === 'follower' && process.kind === 'server'),
        random,
      );
    default:
      if (!role.startsWith(ANY)) return undefined;
      return anyOf(
        up.filter((process) => process.address.startsWith(`${role.slice(ANY.length)}-`)),
        random,
      );
  }
}

function anyOf(candidates: readonly RaftProcess[], random: () => number): Address | undefined {
  return candidates.length === 0 ? undefined : candidates[Math.floor(random() * candidates.length)]!.address;
}

type ServerProcess = RaftProcess<'server'>;

const termOf = ({ data }: ServerProcess): number => data?.disk.currentTerm ?? 0;

/** Of all servers that believe they lead, the one in the highest term. */
export function leaderOf(up: readonly RaftProcess[]): ServerProcess | undefined {
  let leader: ServerProcess | undefined;
  for (const process of up) {
    if (process.kind !== 'server' || process.state !== 'leader') continue;
    if (leader === undefined || termOf(process) > termOf(leader)) leader = process;
  }
  return leader;
}

function oldLeaderOf(up: readonly RaftProcess[]): ServerProcess | undefined {
  const leader = leaderOf(up);
  let old: ServerProcess | undefined;
  for (const process of up) {
    if (process.kind !== 'server' || process === leader || (process.data?.lastLedTerm ?? 0) === 0) continue;
    if (old === undefined || isOlderLeader(process, old)) old = process;
  }
  return old;
}

/** A server that still leads comes before one that used to lead. Then the later term comes first. */
function isOlderLeader(process: ServerProcess, other: ServerProcess): boolean {
  const leads = process.state === 'leader';
  if (leads !== (other.state === 'leader')) return leads;
  return process.data!.lastLedTerm > other.data!.lastLedTerm;
}
