import { CONSOLE_METHODS } from '#runs/grader/guest/contract.ts';
import type { CodeApi } from './protocol.ts';

/* Instead of the DOM's and Node's declarations, the editor has only what the sandbox has (`grader/guest`). */

const RULE_GLOBALS = `
declare const console: {
${CONSOLE_METHODS.map((name) => `  /** Prints a line below the code. */\n  ${name}(...values: any[]): void;`).join('\n')}
};
declare function structuredClone<T>(value: T): T;
declare const queueMicrotask: any, require: any, exports: any, atob: any, btoa: any, DOMException: any;`;

const PROGRAM_GLOBALS = `${RULE_GLOBALS}
/** Calls your function once, after a delay in simulated time. */
declare function setTimeout(callback: (...values: any[]) => unknown, ms?: number, ...values: any[]): any;
/** Calls your function repeatedly while your other code carries on. Returns a timer. */
declare function setInterval(callback: (...values: any[]) => unknown, ms?: number, ...values: any[]): any;
/** Cancels a timeout. */
declare function clearTimeout(timer: any): void;
/** Stops an interval. */
declare function clearInterval(timer: any): void;
declare const performance: {
  /** Returns the simulated time in milliseconds, from a clock that never jumps. */
  now(): number;
};
declare const crypto: { randomUUID(): string };
declare const process: { exit(status?: number): never; env: Record<string, any> };
type AbortSignal = any;
declare const AbortSignal: any, AbortController: any, Event: any, EventTarget: any, setImmediate: any, clearImmediate: any;`;

export const getGlobalDeclarations = ({ kind }: CodeApi): string => (kind === 'rule' ? RULE_GLOBALS : PROGRAM_GLOBALS);

/** The names that `getGlobalDeclarations` declares. */
export const listGlobalNames = (api: CodeApi): readonly string[] =>
  getGlobalDeclarations(api)
    .split('\n')
    .filter((line) => line.startsWith('declare'))
    .flatMap((line) => line.match(/(?<=const |function |^declare const [^{]*, )\w+/g) ?? []);
