import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ClientCommand } from './operations.ts';

/**
 * Counts the attempts to have a leader. Every message has its sender's term, and a lower one is out of date
 * (dissertation §3.3).
 */
export type Term = number;

/** The place of an entry in the log. The first entry has index 1; 0 stands before all. */
export type LogIndex = number;

/** A log entry. Entries are never changed, so two logs may share them. */
export type Entry = { readonly index: LogIndex; readonly term: Term } & (
  | { readonly kind: 'noOp' }
  | { readonly kind: 'configuration'; readonly configuration: Configuration }
  | { readonly kind: 'command'; readonly command: ClientCommand }
);

/**
 * The members of the cluster (dissertation §4). `outgoing` is the old set of voters during a joint change (dissertation
 * §4.3). As long as it is there, every decision needs a majority of both sets.
 */
export type Configuration = {
  readonly voters: readonly Address[];
  /** They get the log, but have no vote. */
  readonly learners: readonly Address[];
  readonly outgoing: readonly Address[] | undefined;
};
