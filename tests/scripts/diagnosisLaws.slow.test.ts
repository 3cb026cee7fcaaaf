import { expect, it } from 'vitest';
import { readCase } from '../../scripts/diagnosis/libraryCases.ts';
import { probeLibrary } from '../../scripts/diagnosis/libraryLaws.ts';
import type { Probe } from '../../scripts/diagnosis/probe.ts';

/** The broken laws among those with these ids. */
const getProblems = ({ laws }: Probe, ids: readonly string[]) =>
  Object.entries(laws).filter(([law, problem]) => problem !== '' && ids.includes(law.split(' ')[0]!));

it.each([
  'noisy-tenant&do=crash:worker-1@3685.494',
  'storm-cures&do=set:arrivalRatePerSecond=5.8@36480@second',
  'drift-safe&do=crash:leader@8613',
  'lock-convoy&do=crash:database@11134',
  'replay&do=crash:broker@8027',
  'retry-at-once&do=pause:photo-store@21042',
  'hung-worker&do=pause:dispatcher@14280',
  'exactly-once&do=partition:server-1~server-2~server-3~server-4~client-1/rest@544,crash:leader@1113',
  'three-continents&do=transfer:server-3@799',
  'hung-worker&do=crash:worker-1@4500@second',
  'busy-or-dead&do=crash:worker-2@5818@second',
  'pending-pod&do=crash:worker-2@12000',
  'smaller-batches&set=sessionTimeoutMs:1500,heartbeatMs:2000&do=partition:producer/coordinator@100',
  'finer-key&do=pause:broker@13294',
])('the answer about %s keeps the laws', (query) => {
  const probe = probeLibrary(readCase(`#/play?s=${query}`));
  expect(probe.failureIds).not.toEqual([]);
  expect(getProblems(probe, ['a2', 'a3', 'b', 'c1', 'd', 'f1', 'f2'])).toEqual([]);
});
