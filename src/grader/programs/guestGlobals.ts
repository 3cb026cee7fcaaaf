/**
 * The globals of Node.js and the browser that ordinary code expects, on simulated time. It is evaluated in the sandbox, and
 * gets the prelude's functions.
 */
export const GUEST_GLOBALS = `({ call, wait, cancel, log, exit, refuse, random, getClocks }) => {
  const namedError = (name, message) => Object.assign(new Error(message), { name });

  const startTimer = (repeats) => (callback, ms = 0, ...args) => {
    if (typeof callback !== 'function') refuse('A timer needs a function first. To wait, write \\x60await sleep(ms)\\x60.');
    const timer = { ref: () => timer, unref: () => timer };
    const arm = (line) => Object.assign(timer, wait('sleep', [ms], { resolve }, line));
    const resolve = () => {
      if (repeats) arm(timer.line);
      // Nothing can await what a timer's callback returns, so that gets no warning.
      Promise.resolve(callback(...args));
    };
    return arm();
  };
  const setTimeout = startTimer(false);
  const clearTimer = (timer) => cancel(timer?.id);

  let abort;
  class AbortSignal {
    aborted = false;
    reason = undefined;
    onabort = null;
    #listeners = new Set();
    addEventListener(type, listener) { if (type === 'abort') this.#listeners.add(listener); }
    removeEventListener(type, listener) { this.#listeners.delete(listener); }
    throwIfAborted() { if (this.aborted) throw this.reason; }
    toJSON() { refuse('Only sleep takes an AbortSignal. To stop waiting for another call, use Promise.race.'); }
    static {
      abort = (signal, reason = namedError('AbortError', 'This operation was aborted')) => {
        if (signal.aborted) return signal;
        Object.assign(signal, { aborted: true, reason });
        for (const listener of [signal.onabort, ...signal.#listeners]) listener?.call(signal, { type: 'abort', target: signal });
        return signal;
      };
    }
    static abort(reason) { return abort(new AbortSignal(), reason); }
    static timeout(ms) {
      const signal = new AbortSignal();
      setTimeout(() => abort(signal, namedError('TimeoutError', 'The operation timed out')), ms);
      return signal;
    }
    static any(sources) {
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
    abort(reason) { abort(this.signal, reason); }
  }

  const sleep = (ms, options) => call('sleep', [ms], options instanceof AbortSignal ? options : options?.signal);
  const randomDigit = (place) => (place === 'y' ? 8 + Math.floor(random() * 4) : Math.floor(random() * 16)).toString(16);
  const crypto = Object.freeze({ randomUUID: () => 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, randomDigit) });
  const modules = new Map([
    ['timers/promises', Object.freeze({ setTimeout: (ms, value, options) => sleep(ms, options).then(() => value) })],
    ['crypto', crypto],
  ]);

  Math.random = random;
  Object.assign(globalThis, {
    sleep,
    setTimeout,
    setInterval: startTimer(true),
    setImmediate: (callback, ...args) => setTimeout(callback, 0, ...args),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
    AbortController,
    AbortSignal,
    crypto,
    console: { log, info: log, warn: log, error: log, debug: log },
    performance: { now: () => getClocks().elapsedMs },
    process: { exit, env: Object.freeze({}) },
    require: (name) => modules.get(name.replace(/^node:/, '')) ?? refuse('There is no module "' + name + '" here.'),
    Date: class extends Date {
      constructor(...args) { super(...(args.length > 0 ? args : [getClocks().nowMs])); }
      static now() { return Math.floor(getClocks().nowMs); }
    },
  });
}`;
