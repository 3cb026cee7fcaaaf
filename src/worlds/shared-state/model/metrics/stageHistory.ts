import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { AppData } from '../protocol/app.ts';
import { getApp } from '../queries.ts';
import type { SharedState } from '../types.ts';

/* What the picture still shows after the processes have forgotten it. */

export type AppSnapshot = Readonly<{ state: string | undefined; data: AppData }>;
export type AppSnapshots = { readonly [app: Address]: AppSnapshot };

/** Where each app last was in its program, which a crash erases from the app itself. */
export const appSnapshots: Metric<AppSnapshots, SharedState, 'stateEntered'> = {
  id: 'appSnapshots',
  entryKinds: ['stateEntered'],
  start: {},
  step(snapshots, { address }, view) {
    const { state, data } = getApp(view, address) ?? {};
    return data === undefined || state === 'stopped' ? snapshots : { ...snapshots, [address]: { state, data } };
  },
  getValues: () => [],
};

export type UncommittedWrites = readonly Readonly<{ by: Address; seq: number }>[];

const MAX_WRITES = 48;

/** The latest writes that no commit has followed: each is still open, or was rolled back. */
export const uncommittedWrites: Metric<UncommittedWrites, SharedState, 'statementExecuted' | 'rowCommitted'> = {
  id: 'uncommittedWrites',
  entryKinds: ['statementExecuted', 'rowCommitted'],
  start: [],
  step(writes, { kind, data }) {
    if (kind === 'rowCommitted') {
      const committed = writes.findLast(({ by }) => by === data.by);
      return writes.filter((write) => write !== committed);
    }
    const { by, seq, statement, result } = data;
    const isWrite = statement.kind !== 'select' && result.status === 'ok' && result.row !== undefined;
    return isWrite ? [...writes, { by, seq }].slice(-MAX_WRITES) : writes;
  },
  getValues: () => [],
};
