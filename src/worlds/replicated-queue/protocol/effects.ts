import type { Effect } from '../../../kernel/types.ts';

const NONE: readonly Effect[] = [];

/** Effects in their order. Most events have one or two, and an array would take room for seventeen at the first `push`. */
export class Effects {
  /** Keeps one object of this class alive. Without it, V8 would discard the server's compiled code while a run is paused. */
  static readonly kept = new Effects();

  private first: Effect | undefined;
  private second: Effect | undefined;
  private all: Effect[] | undefined;

  get isEmpty(): boolean {
    return this.first === undefined;
  }

  push(effect: Effect): void {
    if (this.first === undefined) this.first = effect;
    else if (this.second === undefined) this.second = effect;
    else if (this.all === undefined) this.all = [this.first, this.second, effect];
    else this.all.push(effect);
  }

  list(): readonly Effect[] {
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
