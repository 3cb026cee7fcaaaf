import type { ServerEffect } from './server.ts';

const NONE: readonly ServerEffect[] = [];

/** A list of effects. Most events have one or two, and an array would allocate room for seventeen at the first `push`. */
export class Effects {
  /** Keeps one object of this class alive. Without it, V8 would discard the server's compiled code while a run is paused. */
  static readonly keepAlive = new Effects();

  private first: ServerEffect | undefined;
  private second: ServerEffect | undefined;
  private all: ServerEffect[] | undefined;

  get isEmpty(): boolean {
    return this.first === undefined;
  }

  push(effect: ServerEffect): void {
    if (this.first === undefined) this.first = effect;
    else if (this.second === undefined) this.second = effect;
    else if (this.all === undefined) this.all = [this.first, this.second, effect];
    else this.all.push(effect);
  }

  list(): readonly ServerEffect[] {
    const { first, second, all } = this;
    if (first === undefined) return NONE;
    return second === undefined ? [first] : (all ?? [first, second]);
  }

  pushAll(others: Effects): void {
    if (others.all !== undefined) for (const effect of others.all) this.push(effect);
    else if (others.first !== undefined) {
      this.push(others.first);
      if (others.second !== undefined) this.push(others.second);
    }
  }
}
