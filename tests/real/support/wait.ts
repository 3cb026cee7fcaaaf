import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 90_000;

type Check<T> = () => T | false | undefined | Promise<T | false | undefined>;

/** Returns the first truthy result, or `undefined` after the timeout. */
export async function poll<T>(check: Check<T>, timeoutMs = TIMEOUT_MS): Promise<T | undefined> {
  const deadline = performance.now() + timeoutMs;
  while (performance.now() < deadline) {
    const value = await check();
    if (value) return value;
    await sleep(100);
  }
  return undefined;
}

export async function waitFor<T>(what: string, check: Check<T>): Promise<T> {
  const value = await poll(check);
  if (value === undefined) throw new Error(`Waited ${TIMEOUT_MS / 1_000} s for ${what}.`);
  return value;
}
