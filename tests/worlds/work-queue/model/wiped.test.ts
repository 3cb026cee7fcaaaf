import { expect, test } from 'vitest';
import type { JobLocation } from '#engine/simulation/metrics/jobLocations.ts';
import { startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/work-queue/play.ts';

test('a job is in exactly one list, even after the album’s disk is wiped', () => {
  const [world] = catalogue.worlds;
  const naive = catalogue.presets.find(({ preset }) => preset === 'naive')!;
  const faults = [
    { atMs: 2_600.047, do: 'crash', target: 'result-store' },
    { atMs: 2_600.048, do: 'wipeDisk', target: 'result-store' },
  ];
  const simulation = startRun({ ...naive, seed: 1, script: faults }, world!);
  const placesAt = (atMs: number): readonly JobLocation[] => {
    simulation.runUntil(atMs * 1_000);
    return world!.metrics.flatMap(({ id, jobPlaces }) => jobPlaces?.(simulation.view, simulation.foldState(id)) ?? []);
  };
  const filled = (atMs: number) =>
    Object.fromEntries(placesAt(atMs).flatMap(({ title, count }) => (count > 0 ? [[title, count]] : [])));
  expect(filled(2_600.046)).toEqual({ 'Only with a worker': 3, Done: 1 });
  // Its worker still holds it briefly.
  expect(filled(2_600.048)).toEqual({ 'Only with a worker': 4 });
  expect(filled(2_900)).toMatchObject({ 'Done, and wiped from the disk': 1 });
});
