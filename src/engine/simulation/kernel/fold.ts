import type { Fold, TraceEntry, WorldView } from './types.ts';

/**
 * Runs folds over the trace in the given order, passing each only the entry kinds that it subscribes to. Folds that
 * differ only in id (several invariants that share a state) are deduplicated, so they are stepped and stored once.
 */
export class FoldRunner {
  private readonly distinct: Fold[] = [];
  private readonly indexById = new Map<string, number>();
  private readonly byKind = new Map<string, readonly number[]>();
  private readonly steps: readonly Fold['step'][];
  /** Most entries are of these two kinds, so they skip the map lookup. */
  private readonly sentListeners: readonly number[];
  private readonly deliveredListeners: readonly number[];
  private states: unknown[];

  constructor(folds: readonly Fold[]) {
    for (const fold of folds) {
      let index = this.distinct.findIndex((other) => isSameFold(other, fold));
      if (index < 0) index = this.distinct.push(fold) - 1;
      this.indexById.set(fold.id, index);
    }
    this.states = this.distinct.map((fold) => fold.start);
    this.steps = this.distinct.map((fold) => fold.step);
    this.sentListeners = this.findListeners('messageSent');
    this.deliveredListeners = this.findListeners('messageDelivered');
  }

  /** The indexes of the folds that subscribe to this kind. */
  listeners(kind: string): readonly number[] {
    if (kind === 'messageSent') return this.sentListeners;
    return kind === 'messageDelivered' ? this.deliveredListeners : this.findListeners(kind);
  }

  private findListeners(kind: string): readonly number[] {
    const cached = this.byKind.get(kind);
    if (cached !== undefined) return cached;
    const found = this.distinct.flatMap(({ entryKinds }, index) =>
      entryKinds === 'everything' || entryKinds.includes(kind) ? [index] : [],
    );
    this.byKind.set(kind, found);
    return found;
  }

  step(listeners: readonly number[], entry: TraceEntry, view: WorldView): void {
    const { states, steps } = this;
    for (let i = 0; i < listeners.length; i++) {
      const index = listeners[i]!;
      const step = steps[index]!;
      states[index] = step(states[index], entry, view);
    }
  }

  state(id: string): unknown {
    const index = this.indexById.get(id);
    return index === undefined ? undefined : this.states[index];
  }

  copy(): readonly unknown[] {
    return this.states.slice();
  }

  restore(states: readonly unknown[]): void {
    this.states = states.slice();
  }
}

function isSameFold(a: Fold, b: Fold): boolean {
  return a.step === b.step && a.start === b.start && a.entryKinds === b.entryKinds;
}
