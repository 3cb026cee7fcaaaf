import type { Applied, StateMachine } from './stateMachine.ts';

/** The result of an entry, together with the state before it. */
type Known = { readonly before: StateMachine; readonly applied: Applied };

class Itself {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: a subclass then adds its private fields to this very object
    return object;
  }
}

/**
 * Keeps a result in a private field of its entry, where no hash, copy or comparison sees it. A `WeakMap` would do the same, but the
 * garbage collector has to go through all of its keys again and again.
 */
export class Remembered extends Itself {
  #known: Known | undefined;

  static of(entry: object): Known | undefined {
    return #known in entry ? entry.#known : undefined;
  }

  static keep(entry: object, known: Known): void {
    if (#known in entry) entry.#known = known;
    else if (Object.isExtensible(entry)) new Remembered(entry).#known = known;
  }
}
