import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/index.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { startRun } from '#runs/analysis/run.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** Scenarios whose whole transcript is in a text file beside this test. */
const TOLD = [
  ...['naive', 'two-grab-one', 'worker-dies', 'dead-letters'],
  ...['paused-zombie-fenced', 'kill-the-leader-scripted', 'figure-8', 'lost-reply'],
  ...['liveness-kills-busy', 'commit-first', 'lose-a-like-scripted', 'bully', 'sandbox-web-app'],
];

/** A playground has no end, so only its beginning is told. */
const PLAYGROUND_MS = 2_000;

/** `TELL=again` regenerates the files. Use it when a transcript should change, and review the diff. */
const writes = process.env.TELL === 'again';

const getPreset = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;

function createTranscript(id: string): string {
  const scenario = getSideScenario(getPreset(id), 'first');
  const world = getWorld(scenario.world)!;
  const entries: TraceEntry[] = [];
  const simulation = startRun(scenario, world, { onEntry: (entry) => entries.push(entry) });
  simulation.runUntil(msToMicros(id.startsWith('sandbox-') ? PLAYGROUND_MS : scenario.untilMs));
  const lines = entries.flatMap((entry) => {
    const sentence = world.describeEntry(entry);
    return sentence === undefined ? [] : [`${(entry.atMicros / 1_000_000).toFixed(3).padStart(7)} s  ${sentence.text}`];
  });
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  const promises = world.checkers.map(
    ({ id: promise, verdict }) => `${promise}: ${verdict(simulation.foldState(promise), ending).kind}`,
  );
  return `${scenario.title}\n\n${lines.join('\n')}\n\n${promises.join('\n')}\n`;
}

function listCaptions(scenario: Scenario): string {
  const { captions } = narrate(scenario, getWorld(scenario.world)!);
  return captions.map(({ atMs, text }) => `${(atMs / 1_000).toFixed(3).padStart(7)} s  ${text}\n`).join('');
}

function expectStored(name: string, told: string): void {
  const file = new URL(`./${name}.txt`, import.meta.url);
  if (writes) writeFileSync(file, told);
  expect(told).toBe(readFileSync(file, 'utf8'));
}

describe.each(TOLD)('the transcript of %s', (id) => {
  it('is told as it was', () => {
    expectStored(id, createTranscript(id));
  });
});

it('every world has a stored transcript', () => {
  expect(new Set(TOLD.map((id) => getPreset(id).world))).toEqual(new Set(WORLD_IDS));
});

describe('the captions of a suspected leader', () => {
  const partitioned = getPreset('bully');

  it('deny the crash if the leader is only cut off', () => {
    const captions = listCaptions(partitioned);
    expect(captions).toContain('suspects that coordinator 5 has crashed. It hasn’t.\n');
    expectStored('bully.captions', captions);
  });

  it('don’t deny the crash if the leader did crash', () => {
    const captions = listCaptions({ ...partitioned, script: [{ atMs: 4_000, do: 'crash', target: 'coordinator-5' }] });
    expect(captions).toContain('suspects that coordinator 5 has crashed.\n');
    expectStored('bully-crash.captions', captions);
  });
});
