import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { ResultStoreFact, StoreReply, StoreRequest } from './messages.ts';

export type ResultStoreSpec = {
  data: ResultStoreData;
  /** In a world without this parameter, every result takes effect. */
  params: { readonly idempotent?: boolean };
  receives: StoreRequest;
  sends: StoreReply;
  facts: ResultStoreFact;
  commands: never;
  timers: never;
  disk: ResultStoreData;
};

/** The results of one job. `times`: how many of them took effect. */
export type LedgerRow = {
  readonly itemId: number;
  readonly times: number;
  /** Duplicate results that the store ignored. */
  readonly recognised: number;
  readonly lastMicros: Micros;
  readonly by: Address;
};

export type ResultStoreData = {
  readonly ledger: PersistentMap<number, LedgerRow>;
  /** The latest rows that changed, the newest last. The page shows them. */
  readonly recent: readonly LedgerRow[];
  /** The latest jobs to get their first result, the newest last. A paged album shows them. */
  readonly latestIds: readonly number[];
  readonly effects: number;
  readonly recognised: number;
  /** The keys under which a learner's rule saved results; empty in a run without one. */
  readonly saved: readonly string[];
  /** By log, the offset after the last result that came with its position. */
  readonly nextOffsets?: { readonly [log: string]: number };
  /** By sender, the `seq` of its latest request that had one. */
  readonly lastSeqs?: { readonly [sender: Address]: number };
};

export const EMPTY_RESULT_STORE: ResultStoreData = {
  ledger: emptyMap(),
  recent: [],
  latestIds: [],
  effects: 0,
  recognised: 0,
  saved: [],
};
