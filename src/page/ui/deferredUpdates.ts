import { flushSync } from 'react-dom';
import { afterPaint } from './afterPaint.ts';

/** A tab that is hidden meanwhile, or an iframe that is out of view, gets no frame. */
const MAX_WAIT_MS = 500;

/**
 * The events that precede the next action, and their targets. A tap on the stage acts before its own `mouseup` and
 * `click`, so those count only on controls. A render during a checkbox's `click` would reset it.
 */
const NEXT_INPUTS: { readonly [type: string]: string } = {
  pointerdown: '*',
  keydown: '*',
  mouseup: 'input, label',
  click: 'button, a',
};

let pending: { readonly updates: Set<() => void>; readonly cleanups: (() => void)[] } | undefined;

/** Makes `runOrDefer` wait until after the next paint, or until the next input if that comes first. */
export function deferUpdatesUntilPaint(): void {
  if (pending !== undefined) return;
  const timer = setTimeout(flushDeferredUpdates, MAX_WAIT_MS);
  const cleanups = [() => clearTimeout(timer)];
  pending = { updates: new Set(), cleanups };
  for (const type of Object.keys(NEXT_INPUTS)) {
    window.addEventListener(type, onInput, true);
    cleanups.push(() => window.removeEventListener(type, onInput, true));
  }
  cleanups.push(afterPaint(flushDeferredUpdates));
}

/** Renders before the event reaches its handler, which therefore never acts on stale props. */
function onInput({ type, target }: Event): void {
  if (target instanceof Element && target.closest(NEXT_INPUTS[type]!)) flushSync(flushDeferredUpdates);
}

export function flushDeferredUpdates(): void {
  if (pending === undefined) return;
  const { updates, cleanups } = pending;
  pending = undefined;
  for (const run of [...cleanups, ...updates]) run();
}

/** Runs `update` now, unless updates are deferred. Then it runs once, however many times it was passed. */
export function runOrDefer(update: () => void): void {
  if (pending === undefined) update();
  else pending.updates.add(update);
}
