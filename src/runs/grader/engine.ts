import address from 'quickjs-wasi/quickjs.wasm?url';
import { type Engine, loadEngine } from './sandbox/sandbox.ts';

let engine: Promise<Engine> | undefined;

/** Fetches the QuickJS WebAssembly module from the page's own origin, once. */
export function fetchEngine(): Promise<Engine> {
  engine ??= fetch(address)
    .then((response) => response.arrayBuffer())
    .then(loadEngine);
  return engine;
}
