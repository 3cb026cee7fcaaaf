import { createAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Process } from '#engine/simulation/kernel/types.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';

/*
 * What you'd build without Raft: a client sends its write to every server, and each server applies the writes as they
 * arrive. Raft can't disagree with itself, so the tour needs this model to show the problem.
 */

/** A server's state and its disk: the prices in the order of their arrival. */
export type Prices = readonly number[];

export type CopyMessage = { readonly kind: 'copy'; readonly price: number };

export const COPY_STATE = 'copying';

/** From each client to servers 1 to 5. Client 1 is on the left of the ring, and client 2 on the right. */
const DELAYS_MS = [
  [13, 26, 28, 17, 12],
  [22, 12, 17, 28, 26],
];

const listServers = (count: number): Address[] =>
  Array.from({ length: count }, (_, i) => createAddress('server', i + 1));

const copy: Process<Prices, Prices> = {
  boot: (disk) => ({ state: disk ?? [], effects: [] }),
  handle(prices, event, { parameters }) {
    if (event.type === 'message') {
      const disk = [...prices, Number(event.message.price)];
      return { state: disk, effects: [{ kind: 'persist', disk, then: [] }] };
    }
    if (event.type !== 'commanded') return { state: prices, effects: [] };
    const message: CopyMessage = { kind: 'copy', price: Number(event.command.value) };
    const servers = listServers(Number(parameters.servers));
    return { state: prices, effects: servers.map((to) => ({ kind: 'send', to, message })) };
  },
  stateName: () => COPY_STATE,
  getData: (prices) => prices,
  inspect: (prices) => prices,
};

/** It borrows Raft's parameters and commands, and runs on the same kernel. */
export const withoutRaft = (raft: World): World => ({
  ...raft,
  checkers: [],
  metrics: [],
  describeEntry: () => undefined,
  kernel: {
    ...raft.kernel,
    processes: (parameters) => raft.kernel.processes(parameters).map(({ address }) => ({ address, process: copy })),
    link(from, to) {
      const ms = DELAYS_MS[parseAddress(from).number! - 1]?.[parseAddress(to).number! - 1] ?? 0;
      return { latency: { kind: 'constant', micros: msToMicros(ms) }, lossProbability: 0, duplicationProbability: 0 };
    },
  },
});
