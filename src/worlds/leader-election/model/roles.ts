import type { Address, ProcessOf } from '#engine/simulation/kernel/types.ts';
import type { LeaderElection, View } from './types.ts';

/** The roles that a command can name as its target. */
export const leaderElectionRoles = [
  {
    name: 'leader',
    sentence: 'The coordinator that acts as leader. If there are several, the one with the highest fencing token.',
  },
  {
    name: 'old-leader',
    sentence:
      'A coordinator that still acts with an older fencing token. If there is none, the leader before the current one.',
  },
  { name: 'any-standby', sentence: 'A random coordinator that is up and doesn’t lead.' },
  { name: 'any-coordinator', sentence: 'A random coordinator that is up.' },
  { name: 'any-worker', sentence: 'A random worker that is up.' },
  { name: 'any-producer', sentence: 'A random producer that is up.' },
] as const;

const ANY_PREFIX = 'any-';

type CoordinatorProcess = ProcessOf<LeaderElection, 'coordinator'>;

const isLeading = ({ data }: CoordinatorProcess): boolean => data?.isLeading === true;

/** Resolves a role to an address. Ties go to the first address in natural order. */
export function resolveLeaderElectionRole(role: string, view: View, random: () => number): Address | undefined {
  const up = view
    .addresses()
    .map((address) => view.process(address)!)
    .filter((process) => process.status !== 'crashed');
  const coordinators = up.filter((process) => process.kind === 'coordinator');
  if (role === 'leader') return findLeader(coordinators)?.address;
  if (role === 'old-leader') return findOldLeader(coordinators)?.address;
  if (!role.startsWith(ANY_PREFIX)) return undefined;
  const kind = role.slice(ANY_PREFIX.length);
  const candidates =
    kind === 'standby'
      ? coordinators.filter((process) => !isLeading(process))
      : up.filter((process) => process.address.startsWith(`${kind}-`));
  return candidates.length === 0 ? undefined : candidates[Math.floor(random() * candidates.length)]!.address;
}

/** The coordinator with the highest fencing token among those that believe that they lead. */
function findLeader(coordinators: readonly CoordinatorProcess[]): CoordinatorProcess | undefined {
  let leader: CoordinatorProcess | undefined;
  for (const process of coordinators) {
    if (!isLeading(process)) continue;
    if (leader === undefined || (process.data!.token ?? 0) > (leader.data!.token ?? 0)) leader = process;
  }
  return leader;
}

/** A coordinator that still leads with an older fencing token, or else the previous leader. */
function findOldLeader(coordinators: readonly CoordinatorProcess[]): CoordinatorProcess | undefined {
  const leader = findLeader(coordinators);
  let old: CoordinatorProcess | undefined;
  for (const process of coordinators) {
    if (process === leader || (process.data?.lastLedToken ?? 0) === 0) continue;
    if (old === undefined || ledMoreRecently(process, old)) old = process;
  }
  return old;
}

function ledMoreRecently(process: CoordinatorProcess, other: CoordinatorProcess): boolean {
  if (isLeading(process) !== isLeading(other)) return isLeading(process);
  return process.data!.lastLedToken > other.data!.lastLedToken;
}
