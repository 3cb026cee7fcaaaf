import type { Applied, StateMachine } from './stateMachine.ts';

/** The result of an entry, together with the state before it. */
type CachedResult = { readonly before: StateMachine; readonly applied: Applied };

class ReturnsArgument {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: a subclass then adds its private fields to this very object
    return object;
  }
}

/**
 * Caches a result in a private field of its entry, where no hash, copy or comparison sees it. A `WeakMap` would do the same, but the
 * garbage collector has to go through all of its keys again and again.
 */
export class ApplyCache extends ReturnsArgument {
  #known: CachedResult | undefined;

  static get(entry: object): CachedResult | undefined {
    return #known in entry ? entry.#known : undefined;
  }

  static set(entry: object, known: CachedResult): void {
    if (#known in entry) entry.#known = known;
    else if (Object.isExtensible(entry)) new ApplyCache(entry).#known = known;
  }
}
