import { mean } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { startRun } from '#runs/analysis/run.ts';
import { listAlertStates } from '#runs/on-call/alertStates.ts';
import { playIncident } from '#runs/on-call/playIncident.ts';
import { getStageOptions, listFairVerdicts, playTries, readFailingSeries, readSeries } from '#runs/on-call/tries.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { takeSample } from '#runs/playback/scoreboard.ts';
import { decks } from '#worlds/registry/incidents.ts';

const incidents = Object.values(decks).flatMap((deck) =>
  deck.incidents.map((incident) => [incident.id, incident, deck] as const),
);

describe.each(incidents)('%s', (incidentId, incident, deck) => {
  const firstMoves = [undefined, ...Object.keys(incident.secondMoves ?? {})];
  const stages = incident.seeds.flatMap((seed) => firstMoves.map((firstMove) => [seed, firstMove] as const));

  it.each(stages)('with seed %i and the first move %s, each option’s figures allow its verdict', (seed, firstMove) => {
    const options = getStageOptions(incident, firstMove);
    const { outcome, unattended, tries } = playTries(deck, incident, seed, firstMove);
    for (const played of tries)
      expect(listFairVerdicts(played, unattended), played.id).toContain(options[played.id]![0]);

    const { samples, alertIndex, scenario, faultMicros } = unattended.run;
    if (outcome.gauge) {
      const lastPercents = readFailingSeries(unattended.run, outcome).slice(-50);
      expect(mean(lastPercents), 'the site stays down by itself').toBeGreaterThan(50);
    }
    if (firstMove) expect(unattended.stopIndex, 'half of a fix isn’t enough').toBeUndefined();
    else
      expect(samples[alertIndex]!.atMicros - faultMicros, 'the wait for the alert').toBeLessThanOrEqual(
        viewingToMicros(scenario, 20_000),
      );

    for (const played of tries) {
      const states = listAlertStates(incident, outcome, played, unattended);
      const isFixed = options[played.id]![0] === 'fixes';
      const isAlerted = played.id === 'nothing' || (outcome.gauge !== undefined && firstMove === undefined);
      if (isAlerted) expect(states[alertIndex], 'the alert').toBe('firing');
      if (isFixed) expect(states.at(-1), played.id).toBe('stopped');
      // A player sees the two counters apart before the banner says that a change has worked.
      const shownIndex = states.indexOf('stopped');
      if (isFixed && played.id !== 'nothing')
        expect(played.series[shownIndex], played.id).toBeLessThan(unattended.series[shownIndex]!);
    }

    // The page's picture replays a try's scenario from its start.
    const { run } = tries.find(({ id }) => ['fixes', 'half'].includes(options[id]![0]))!;
    const replay = startRun(run.scenario, { ...run.world, checkers: [] });
    replay.runUntil(run.samples.at(-1)!.atMicros);
    expect(takeSample(run.world, run.playground.outcomes, replay)).toEqual(run.samples.at(-1));
  });

  if (incident.secondMoves)
    it.each(incident.seeds)('with seed %i, no move that costs points begins a pair that works', (seed) => {
      for (const [first, option] of Object.entries(incident.options)) {
        if (option![0] === 'half') continue;
        const { [first]: _, ...options } = incident.options;
        const { tries } = playTries(
          deck,
          { ...incident, secondMoves: { [first]: { clue: '', options } } },
          seed,
          first,
        );
        expect(tries.filter(({ stopIndex }) => stopIndex !== undefined).map(({ id }) => [first, id])).toEqual([]);
      }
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

/** For each option: another meter's figures from the alert on, with the banner's state at each. */
function readBanners(incidentId: string, seed: number, outcomeId: string) {
  const [, incident, deck] = incidents.find(([id]) => id === incidentId)!;
  const { outcome, unattended, tries } = playTries(deck, incident, seed);
  return tries.map((played) => {
    const states = listAlertStates(incident, outcome, played, unattended);
    const meter = played.run.playground.outcomes.find(({ id }) => id === outcomeId)!;
    const samples = readSeries(played.run, meter).map((figure, index) => ({ figure, state: states[index] }));
    return { id: played.id, samples: samples.slice(played.run.alertIndex) };
  });
}

it.each([1, 2, 3])('leader-4’s alert never stands above a short queue, with seed %i', (seed) => {
  for (const { id, samples } of readBanners('leader-4', seed, 'openJobs')) {
    for (const { figure, state } of samples) if (state === 'firing') expect(figure, id).toBeGreaterThan(3);
    expect(samples.at(-1)!.state, id).toBe(id === 'shorter' ? 'stopped' : 'firing');
  }
});

it.each(['leader-1', 'leader-2'])('%s says that nobody leads only while nobody does', (incidentId) => {
  const samples = readBanners(incidentId, 1, 'leadersNow').flatMap((option) => option.samples);
  expect(samples.filter(({ figure, state }) => state === 'firing' && figure > 0)).toEqual([]);
});
