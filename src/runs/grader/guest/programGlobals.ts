import { CONSOLE_METHODS, type LibraryTools, type Method } from './contract.ts';
import structuredClone from './structuredClone.ts';

type Prelude = Pick<LibraryTools, 'call' | 'refuse'> & {
  wait(
    name: string,
    args: readonly unknown[],
    waiter: { resolve(): void },
    line?: number,
  ): { id: number; line: number };
  cancel(id: number | undefined): void;
  log(...values: unknown[]): void;
  exit(status: unknown): void;
  random(): number;
  getClocks(): { readonly nowMs: number; readonly elapsedMs: number };
};

/** Defines the globals of Node.js and the browser that ordinary code expects, on simulated time. */
export function installGlobals({ call, wait, cancel, log, exit, refuse, random, getClocks }: Prelude) {
  class Timeout {
    declare id: number;
    declare line: number;
    #callback;
    #ms;
    #repeats;
    #isCleared = false;
    constructor(callback: Method, ms: number, repeats: boolean) {
      this.#callback = callback;
      this.#ms = ms;
      this.#repeats = repeats;
      this.#arm();
    }
    #arm(line?: number) {
      const resolve = () => {
        if (this.#repeats) this.#arm(this.line);
        // Nothing can await what a timer's callback returns, so that gets no warning.
        Promise.resolve(this.#callback());
      };
      Object.assign(this, wait('sleep', [this.#ms], { resolve }, line));
    }
    refresh() {
      cancel(this.id);
      if (!this.#isCleared) this.#arm();
      return this;
    }
    close() {
      this.#isCleared = true;
      cancel(this.id);
      return this;
    }
    [Symbol.dispose]() {
      this.close();
    }
    ref() {
      return this;
    }
    unref() {
      return this;
    }
    hasRef() {
      return true;
    }
  }
  const startTimer =
    (repeats: boolean) =>
    (callback: Method, ms = 0, ...args: unknown[]) => {
      if (typeof callback !== 'function')
        refuse('A timer needs a function as its first argument. To wait, write `await sleep(ms)`.');
      return new Timeout(() => callback(...args), ms, repeats);
    };
  const setTimeout = startTimer(false);
  const clearTimer = (timer?: { readonly id?: number }) =>
    void (timer instanceof Timeout ? timer.close() : cancel(timer?.id));

  class Event {
    declare type: string;
    declare target?: EventTarget;
    constructor(type: string) {
      this.type = type;
    }
  }
  type Listener = ((event: Event) => void) | { handleEvent(event: Event): void };
  type Registration = { readonly type: string; readonly listener: Listener; readonly once?: boolean };
  class EventTarget {
    #entries = new Set<Registration>();
    #find(type: string, listener: Listener) {
      for (const entry of this.#entries) if (entry.type === type && entry.listener === listener) return entry;
    }
    addEventListener(type: string, listener: Listener | null, options?: { once?: boolean; signal?: AbortSignal }) {
      if (!listener || options?.signal?.aborted || this.#find(type, listener)) return;
      const entry = { type, listener, once: options?.once };
      this.#entries.add(entry);
      options?.signal?.addEventListener('abort', () => this.#entries.delete(entry));
    }
    removeEventListener(type: string, listener: Listener) {
      this.#entries.delete(this.#find(type, listener)!);
    }
    dispatchEvent(event: Event) {
      event.target = this;
      for (const entry of [...this.#entries]) {
        if (entry.type !== event.type || !this.#entries.has(entry)) continue;
        if (entry.once) this.#entries.delete(entry);
        if (typeof entry.listener === 'function') entry.listener.call(this, event);
        else entry.listener.handleEvent(event);
      }
      return true;
    }
  }

  const abort = (
    signal: AbortSignal,
    reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
  ) => {
    if (signal.aborted) return signal;
    Object.assign(signal, { aborted: true, reason });
    const event = Object.assign(new Event('abort'), { target: signal });
    signal.onabort?.(event);
    signal.dispatchEvent(event);
    return signal;
  };
  class AbortSignal extends EventTarget {
    aborted = false;
    reason: unknown = undefined;
    onabort: ((event: Event) => void) | null = null;
    throwIfAborted() {
      if (this.aborted) throw this.reason;
    }
    toJSON() {
      refuse('Only sleep takes an AbortSignal. To stop waiting for another call, use Promise.race.');
    }
    static abort(reason?: unknown) {
      return abort(new AbortSignal(), reason);
    }
    static timeout(ms: number) {
      const signal = new AbortSignal();
      setTimeout(() => abort(signal, new DOMException('The operation timed out', 'TimeoutError')), ms);
      return signal;
    }
    static any(sources: Iterable<AbortSignal>) {
      const signal = new AbortSignal();
      for (const source of sources) {
        if (source.aborted) return abort(signal, source.reason);
        source.addEventListener('abort', () => abort(signal, source.reason));
      }
      return signal;
    }
  }
  class AbortController {
    signal = new AbortSignal();
    abort(reason?: unknown) {
      abort(this.signal, reason);
    }
  }

  type SleepOptions = AbortSignal | { readonly signal?: AbortSignal };
  const sleep = (ms: number, options?: SleepOptions) =>
    call('sleep', [ms], options instanceof AbortSignal ? options : options?.signal);
  const randomDigit = (place: string) =>
    (place === 'y' ? 8 + Math.floor(random() * 4) : Math.floor(random() * 16)).toString(16);
  const crypto = Object.freeze({
    randomUUID: () => 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, randomDigit),
  });
  const modules = new Map<string, object>([
    [
      'timers/promises',
      Object.freeze({
        setTimeout: (ms: number, value: unknown, options?: SleepOptions) => sleep(ms, options).then(() => value),
      }),
    ],
    ['crypto', crypto],
  ]);

  Math.random = random;
  Object.assign(globalThis, {
    sleep,
    setTimeout,
    setInterval: startTimer(true),
    setImmediate: (callback: Method, ...args: unknown[]) => setTimeout(callback, 0, ...args),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
    AbortController,
    AbortSignal,
    Event,
    EventTarget,
    crypto,
    console: Object.fromEntries(CONSOLE_METHODS.map((name) => [name, log])),
    structuredClone,
    performance: { now: () => getClocks().elapsedMs },
    process: { exit, env: Object.freeze({}) },
    require: (name: string) =>
      modules.get(name.replace(/^node:/, '')) ?? refuse(`The module "${name}" isn’t available in the simulation.`),
    Date: class extends Date {
      constructor(...args: unknown[]) {
        super(...((args.length > 0 ? args : [getClocks().nowMs]) as [number]));
      }
      static override now() {
        return Math.floor(getClocks().nowMs);
      }
    },
  });
  return { sleep };
}
