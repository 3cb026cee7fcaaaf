import type { PresenterVotes } from '../../live-protocol/messages.ts';
import { createAddress } from '../../simulation/kernel/addresses.ts';

/** The names of the participants assigned to each server. */
export type ServerAssignments = PresenterVotes['servers'];

/**
 * Assigns each new participant to the server with the fewest. Existing assignments are kept, because participants
 * reconnect after locking their phone or after a restart of the live server.
 */
export function assignServers(
  participants: readonly string[],
  count: number,
  previous: ServerAssignments,
): ServerAssignments {
  const assignments = Array.from({ length: count }, (_, index) => {
    const server = createAddress('server', index + 1);
    return { server, names: [...(previous[server] ?? [])] };
  });
  const assigned = new Set(assignments.flatMap(({ names }) => names));
  for (const name of participants) {
    if (assigned.has(name)) continue;
    assignments
      .reduce((fewest, candidate) => (candidate.names.length < fewest.names.length ? candidate : fewest))
      .names.push(name);
  }
  return Object.fromEntries(assignments.map(({ server, names }) => [server, names]));
}
