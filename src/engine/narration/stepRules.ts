import type { Address, MessageOf, TraceEntry, WorldTypes, WorldView } from '../simulation/kernel/types.ts';

/** One event of the kernel. */
export type StepContext<W extends WorldTypes = WorldTypes> = {
  readonly entries: readonly TraceEntry<W>[];
  /** The world after the event. */
  readonly view: WorldView<W>;
  /** A learner's rule or program decides, so the built-in protocol's reasons may not apply. */
  readonly hasCustomRule: boolean;
  getDataBefore(address: Address): unknown;
  /** "server 1", "the queue". */
  name(address: Address): string;
};

/** Where *Step* stops in a world, and what it says. It stops at every entry that has a sentence and isn't routine. */
export type StepRules<W extends WorldTypes = WorldTypes> = {
  /** A sentence, without its capital and full stop, that adds to or replaces the event log's. */
  describe?(entry: TraceEntry<W>, context: StepContext<W>): string | undefined;
  /** Follows the entry's sentence after "because". */
  findReason?(entry: TraceEntry<W>, context: StepContext<W>): string | undefined;
  isRoutine(entry: TraceEntry<W>, context: StepContext<W>): boolean;
  /** The entry says what happened to a process, or what it learned, so it is nobody's decision. */
  isPassive(entry: TraceEntry<W>, context: StepContext<W>): boolean;
  /** The process that decided, if the entry's own process only carries out its request. */
  findRequester?(entry: TraceEntry<W>): Address | undefined;
  /** What the entry's own process decides about such a request. Only its card says this. */
  describeResponse?(entry: TraceEntry<W>, context: StepContext<W>): string | undefined;
  /** The kind of message that the process has decided to send once its disk write is complete. */
  findDeferredMessage?(context: StepContext<W>): string | undefined;
  /** The fields that a learner's program wrote, if the message only wraps them. */
  findProgramFields?(message: MessageOf<W>): object | undefined;
  /** The jobs that a message is about, if its fields `itemId`, `jobId`, `item` and `job` don't say that. */
  listJobIds?(message: MessageOf<W>): readonly number[];
  /** The key facts that are running totals, which a step leaves out. */
  readonly counters: readonly string[];
  /** The message fields that a card folds. */
  readonly bookkeepingFields: readonly string[];
};
