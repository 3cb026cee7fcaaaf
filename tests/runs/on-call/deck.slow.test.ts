import { describe, expect, it } from 'vitest';
import { startRun } from '#runs/analysis/run.ts';
import { playIncident } from '#runs/on-call/playIncident.ts';
import { listFairVerdicts, playTries } from '#runs/on-call/tries.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { takeSample } from '#runs/playback/scoreboard.ts';
import { decks } from '#worlds/registry/incidents.ts';

const incidents = Object.values(decks).flatMap((deck) =>
  deck.incidents.map((incident) => [incident.id, incident, deck] as const),
);

describe.each(incidents)('%s', (incidentId, incident, deck) => {
  it.each(incident.seeds)('with seed %i, each option’s figures allow its verdict', (seed) => {
    const { unattended, tries } = playTries(deck, incident, seed);
    for (const played of tries)
      expect(listFairVerdicts(played, unattended), played.id).toContain(incident.options[played.id]![0]);

    const { samples, alertIndex, scenario, faultMicros } = unattended.run;
    expect(samples[alertIndex]!.atMicros - faultMicros, 'the wait for the alert').toBeLessThanOrEqual(
      viewingToMicros(scenario, 20_000),
    );

    // The page's picture replays a try's scenario from its start.
    const { run } = tries.find(({ id }) => incident.options[id]![0] === 'fixes')!;
    const replay = startRun(run.scenario, { ...run.world, checkers: [] });
    replay.runUntil(run.samples.at(-1)!.atMicros);
    expect(takeSample(run.world, run.playground.outcomes, replay)).toEqual(run.samples.at(-1));
  });

  it('has the same explanation with every seed', () => {
    const failures = incident.seeds.map((seed) => playIncident({ incidentId, seed }).failure?.id);
    expect(failures[0]).toBeDefined();
    expect(new Set(failures).size).toBe(1);
  });
});

it.each([
  ['an ordinary failover ends without any change', 'leader-2', 'release', true],
  ['a costly change ends a harm that would have gone on', 'database-5', 'confirm', false],
])('%s', (_, incidentId, optionId, isNeedless) => {
  expect(playIncident({ incidentId, seed: 1 }).options[optionId]!.stop).toMatchObject({ isNeedless });
});
