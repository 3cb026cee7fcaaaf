import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Cluster, Request, Server } from './cluster.ts';

/* The questions that the beats ask of the cluster. */

export const toAddresses = (servers: readonly Server[]): Address[] => servers.map(({ address }) => address);

/** The leader of the highest term. */
export const getLeader = ({ leaders }: Cluster): Server => leaders[0]!;

export const withRole = ({ servers }: Cluster, role: Server['role']): Server[] =>
  servers.filter((server) => server.role === role);

export const getRunning = ({ servers }: Cluster): Server[] => servers.filter(({ role }) => role !== 'down');

export const getHolders = ({ servers }: Cluster, price: number): Server[] =>
  servers.filter(({ log }) => log.includes(price));

export const getLacking = ({ servers }: Cluster, price: number): Server[] =>
  servers.filter(({ log }) => !log.includes(price));

export const findStatus = ({ clients }: Cluster, price: number): Request['status'] | undefined =>
  clients.find(({ request }) => request?.price === price)?.request?.status;

/** Whether the client has its OK or has timed out. */
export const hasEnded = (now: Cluster, price: number): boolean => (findStatus(now, price) ?? 'waiting') !== 'waiting';

/** Whether every running server follows one leader, and has committed that leader's whole log. */
export function agree(now: Cluster): boolean {
  if (now.leaders.length !== 1) return false;
  const { log, term } = getLeader(now);
  return getRunning(now).every(
    (server) => server.role !== 'candidate' && server.term === term && server.price === log.at(-1),
  );
}

export const countAppends = ({ view }: Cluster): number =>
  view.inFlight().filter(({ message }) => message.kind === 'appendEntries').length;

/** Whether they agree, and no message is on its way that would reset a timer or reach a restarted server. */
export const isCalm = (now: Cluster): boolean => agree(now) && countAppends(now) === 0;

/** The servers whose timers run, the soonest to time out first. */
export const sortByTimeout = (now: Cluster): Server[] =>
  getRunning(now)
    .filter(({ role }) => role !== 'leader')
    .toSorted((a, b) => a.timeoutMicros! - b.timeoutMicros!);

/** How much later than the first timer the one at this index runs out. */
export function getTimerGapMs(now: Cluster, index: number): number {
  const timeouts = sortByTimeout(now).map(({ timeoutMicros }) => timeoutMicros!);
  return (timeouts.at(index)! - timeouts[0]!) / 1_000;
}
