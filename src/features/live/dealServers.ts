import type { PresenterVotes } from '../../live-protocol/messages.ts';
import { addressOf } from '../../simulation/kernel/addresses.ts';

/** The names of the people who answer for each server. */
export type Servers = PresenterVotes['servers'];

/**
 * Gives each person a server, the one with the fewest people first. Whoever has one keeps it: a locked phone comes back, and so does
 * everybody after the live server was started anew.
 */
export function dealServers(people: readonly string[], count: number, before: Servers): Servers {
  const dealt = Array.from({ length: count }, (_, at) => {
    const server = addressOf('server', at + 1);
    return { server, names: [...(before[server] ?? [])] };
  });
  const dealtTo = new Set(dealt.flatMap(({ names }) => names));
  for (const name of people) {
    if (dealtTo.has(name)) continue;
    dealt.reduce((fewest, one) => (one.names.length < fewest.names.length ? one : fewest)).names.push(name);
  }
  return Object.fromEntries(dealt.map(({ server, names }) => [server, names]));
}
