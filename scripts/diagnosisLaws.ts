import process from 'node:process';
import { createCase, readCase } from './diagnosis/libraryCases.ts';
import { probeLibrary } from './diagnosis/libraryLaws.ts';
import { createPlaygroundCase } from './diagnosis/playgroundCases.ts';
import { probePlayground } from './diagnosis/playgroundProbe.ts';
import type { Probe } from './diagnosis/probe.ts';

/* Plays as a user would, asks “Why?”, and checks the answers against laws. Prints a line of JSON for each run, then the rates. */

const USAGE = 'Usage: npm run probe -- library|playground|long-playground SEED COUNT, or npm run probe -- LINK…';

const SAMPLERS: { readonly [kind: string]: (seed: number, index: number) => Promise<Probe> } = {
  library: async (seed, index) => probeLibrary(createCase(seed, index)),
  playground: async (seed, index) => probePlayground(await createPlaygroundCase(seed, index, false)),
  'long-playground': async (seed, index) => probePlayground(await createPlaygroundCase(seed, index, true)),
};

export async function main(args: readonly string[]): Promise<number> {
  const [kind = '', seed, count] = args;
  const sample = SAMPLERS[kind];
  const total = sample === undefined ? args.length : Number(count);
  if (!(total > 0)) {
    console.error(USAGE);
    return 2;
  }
  const rates = new Map<string, { failed: number; applied: number }>();
  for (let index = 0; index < total; index++) {
    const probe = sample === undefined ? probeLibrary(readCase(args[index]!)) : await sample(Number(seed), index);
    for (const [law, problem] of Object.entries(probe.laws)) {
      const { failed, applied } = rates.get(law) ?? { failed: 0, applied: 0 };
      rates.set(law, { failed: failed + Number(problem !== ''), applied: applied + 1 });
    }
    console.log(JSON.stringify({ index, ...probe }));
  }
  for (const [law, { failed, applied }] of [...rates].sort()) process.stderr.write(`${law}: ${failed} of ${applied}\n`);
  return 0;
}
