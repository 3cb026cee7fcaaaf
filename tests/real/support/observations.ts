import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Result } from './experiment.ts';

export type Observation = { readonly versions: { readonly [program: string]: string }; readonly result: Result };

const getPath = (suite: string) => join(import.meta.dirname, '../observed', `${suite}.json`);

/** What the real programs did, by the experiment's name. */
export const readObservations = (suite: string): { readonly [name: string]: Observation } =>
  JSON.parse(readFileSync(getPath(suite), 'utf8'));

export function saveObservation(suite: string, name: string, observation: Observation): void {
  const entries = Object.entries({ ...readObservations(suite), [name]: observation });
  entries.sort(([a], [b]) => a.localeCompare(b, 'en'));
  writeFileSync(getPath(suite), `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}
