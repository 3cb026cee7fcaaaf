import type { Plugin } from 'vite';

/*
 * Vitest gives each module an object with a getter for each export, and every call into another module goes through one. V8 can't
 * look through them, and a simulation is made of such calls. No source exports a variable, so plain values will do once a module has
 * run. An object that is somebody's prototype is also one that V8 keeps in its fast form.
 */

const SETTLE = `
if (typeof __vite_ssr_exports__ === 'object') {
  for (const [name, value] of Object.entries(__vite_ssr_exports__))
    Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
  Object.create(__vite_ssr_exports__).then;
}`;

export function plainExports(): Plugin {
  return {
    name: 'lockstep:plain-exports',
    enforce: 'post',
    transform: {
      filter: { id: /\/(src|tests\/support)\/.*\.ts$/ },
      handler: (code) => ({ code: code + SETTLE, map: null }),
    },
  };
}
