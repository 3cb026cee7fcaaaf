import type { Address, Effect, Env, Json, Message, Process } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';

type Fields = { readonly [field: string]: Json | undefined };

/** A test harness for a single process: feed it events, and inspect its effects. */
export class ProcessHarness {
  private state: unknown;
  private last: readonly Effect[];
  nowMicros = 0;
  /** The disk's contents once all pending writes have completed. */
  disk: unknown;

  constructor(
    private readonly process: Process,
    private readonly address: Address,
    private readonly changed: Fields = {},
    disk?: unknown,
  ) {
    this.disk = disk;
    const outcome = process.boot(disk, this.env());
    this.state = outcome.state;
    this.last = outcome.effects;
    this.write();
  }

  private env(): Env {
    const parameters = { ...getDefaultParameters(leaderElection), ...this.changed } as Env['parameters'];
    return {
      address: this.address,
      nowMicros: this.nowMicros,
      elapsedMicros: this.nowMicros,
      parameters,
      initialParameters: parameters,
      random: () => 0.5,
      fate: () => 0.5,
    };
  }

  private handle(event: Parameters<Process['handle']>[1]): this {
    const outcome = this.process.handle(this.state, event, this.env());
    this.state = outcome.state;
    this.last = outcome.effects;
    this.write();
    return this;
  }

  private write(): void {
    for (const effect of this.last) if (effect.kind === 'persist') this.disk = effect.disk;
  }

  receive(from: Address, kind: string, fields: Fields = {}): this {
    return this.handle({ type: 'message', from, message: { kind, ...fields } });
  }

  timer(name: string): this {
    return this.handle({ type: 'timer', name });
  }

  command(verb: string): this {
    return this.handle({ type: 'commanded', command: { do: verb } });
  }

  data<D>(): D {
    return this.process.getData(this.state) as D;
  }

  get stateName(): string {
    return this.process.stateName(this.state);
  }

  /** The messages sent immediately, and those sent only after the disk sync. */
  effects(): { readonly now: readonly Effect[]; readonly durably: readonly Effect[] } {
    const durably = this.last.flatMap((effect) => (effect.kind === 'persist' ? effect.then : []));
    return { now: this.last.filter((effect) => effect.kind !== 'persist'), durably };
  }

  private all(): readonly Effect[] {
    const { now, durably } = this.effects();
    return [...now, ...durably];
  }

  /** The sent messages with their recipients. */
  sent(kind?: string): readonly (Message & { readonly to: Address })[] {
    return this.all().flatMap((effect) =>
      effect.kind === 'send' && (kind === undefined || effect.message.kind === kind)
        ? [{ ...effect.message, to: effect.to }]
        : [],
    );
  }

  facts(kind: string): readonly Fields[] {
    return this.all().flatMap((effect) => (effect.kind === 'note' && effect.fact.kind === kind ? [effect.fact] : []));
  }

  /** The duration in milliseconds that the last event set this timer to; undefined if it did not set it. */
  timerMs(name: string): number | undefined {
    const started = this.all()
      .filter((effect) => effect.kind === 'startTimer' && effect.name === name)
      .at(-1);
    return started?.kind === 'startTimer' ? started.afterMicros / 1_000 : undefined;
  }

  cancels(name: string): boolean {
    return this.all().some((effect) => effect.kind === 'cancelTimer' && effect.name === name);
  }
}
