import type { KernelCommand } from '#engine/simulation/kernel/kernelCommand.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { CommandOf, EntryOf, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Params } from '#worlds/streams/model/parameters.ts';
import { getCommittedOffset } from '#worlds/streams/model/protocol/coordinator.ts';
import type { StreamsMessage } from '#worlds/streams/model/protocol/messages.ts';
import type { Partition } from '#worlds/streams/model/protocol/records.ts';
import { getGroup } from '#worlds/streams/model/queries.ts';
import type { Kind, Streams } from '#worlds/streams/model/types.ts';
import { world } from '#worlds/streams/world.ts';
import { WorldRun } from './worldRun.ts';

export type StreamsCommand = CommandOf<Streams> | KernelCommand<Params, StreamsMessage['kind']>;
export type StreamsScript = readonly (StreamsCommand & { readonly atMs: number })[];

const MAX_WAIT_MS = 120_000;

/** A test run of the streams world, which can act at the moment when something happens. */
export class StreamsRun extends WorldRun {
  constructor(parameters: Partial<Params> = {}, script: StreamsScript = []) {
    super(world, parameters, script);
  }

  get nowMs(): number {
    return this.simulation.nowMicros / 1_000;
  }

  get view(): WorldView<Streams> {
    return this.simulation.view as WorldView<Streams>;
  }

  get group() {
    return getGroup(this.view);
  }

  /** Each member's partitions, by member id. */
  get assignment(): Record<string, readonly Partition[]> {
    return Object.fromEntries(this.group.members.map(({ id, partitions }) => [id, partitions]));
  }

  committed(partition: Partition = 0): number {
    return getCommittedOffset(this.group, partition);
  }

  all<K extends Kind>(kind: K): EntryOf<Streams, K>[] {
    return this.entries.filter((entry) => entry.kind === kind) as EntryOf<Streams, K>[];
  }

  /** Gives the commands a microsecond from now. */
  act(...commands: readonly StreamsCommand[]): this {
    const atMicros = this.simulation.nowMicros + 1;
    for (const command of commands) this.simulation.schedule({ atMicros, command });
    this.simulation.runUntil(atMicros);
    return this;
  }

  runFor(ms: number): this {
    this.simulation.runUntil(this.simulation.nowMicros + msToMicros(ms));
    return this;
  }

  /** Runs until the next such fact. */
  runTo(kind: Kind, where: Record<string, unknown> = {}): this {
    const count = this.facts(kind, where).length;
    const endMs = this.nowMs + MAX_WAIT_MS;
    while (this.facts(kind, where).length === count)
      if (!this.simulation.step() || this.nowMs > endMs) throw new Error(`no ${kind} ${JSON.stringify(where)}`);
    return this;
  }

  /** The ids of the broken invariants. */
  get broken(): string[] {
    return world.checkers.map(({ id }) => id).filter((id) => this.verdict(id).kind === 'broken');
  }
}

/** `from` to `to`, inclusive. */
export const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);
