import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftProcess, RaftView } from './types.ts';

/** The roles that a command can name as its target. */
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

const ANY_PREFIX = 'any-';

/** Resolves a role to an address. Ties go to the first address in natural order. */
export function resolveReplicatedQueueRole(role: string, view: RaftView, random: () => number): Address | undefined {
  const up = view
    .addresses()
    .map((address) => view.process(address)!)
    .filter((process) => process.status !== 'crashed');
  switch (role) {
    case 'leader':
      return findHighestTermLeader(up)?.address;
    case 'old-leader':
      return findOldLeader(up)?.address;
    case 'candidate':
      return up.find((process) => process.state === 'candidate' || process.state === 'preCandidate')?.address;
    case 'any-follower':
      return pickRandom(
        up.filter((process) => process.state === 'follower' && process.kind === 'server'),
        random,
      );
    default:
      if (!role.startsWith(ANY_PREFIX)) return undefined;
      return pickRandom(
        up.filter((process) => process.address.startsWith(`${role.slice(ANY_PREFIX.length)}-`)),
        random,
      );
  }
}

function pickRandom(candidates: readonly RaftProcess[], random: () => number): Address | undefined {
  return candidates.length === 0 ? undefined : candidates[Math.floor(random() * candidates.length)]!.address;
}

type ServerProcess = RaftProcess<'server'>;

const getTerm = ({ data }: ServerProcess): number => data?.disk.currentTerm ?? 0;

/** The server with the highest term among those that believe that they lead. */
export function findHighestTermLeader(up: readonly RaftProcess[]): ServerProcess | undefined {
  let leader: ServerProcess | undefined;
  for (const process of up) {
    if (process.kind !== 'server' || process.state !== 'leader') continue;
    if (leader === undefined || getTerm(process) > getTerm(leader)) leader = process;
  }
  return leader;
}

function findOldLeader(up: readonly RaftProcess[]): ServerProcess | undefined {
  const leader = findHighestTermLeader(up);
  let old: ServerProcess | undefined;
  for (const process of up) {
    if (process.kind !== 'server' || process === leader || (process.data?.lastLedTerm ?? 0) === 0) continue;
    if (old === undefined || ledMoreRecently(process, old)) old = process;
  }
  return old;
}

/** A server that still leads ranks above a former leader. Otherwise the later term wins. */
function ledMoreRecently(process: ServerProcess, other: ServerProcess): boolean {
  const leads = process.state === 'leader';
  if (leads !== (other.state === 'leader')) return leads;
  return process.data!.lastLedTerm > other.data!.lastLedTerm;
}
