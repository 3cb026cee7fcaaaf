import { describe, expect, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { isOnCall, MAX_ON_CALL_ACTIONS } from '#engine/simulation/scenarios/onCall.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import { findFixes } from '#runs/analysis/fixes/findFixes.ts';
import { isCheat } from '#runs/analysis/fixes/trial.ts';
import { runScenario, startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { findOutage } from '#worlds/registry/outages.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { summarize } from '../support/fixes.ts';

/** What a player might choose for a setting that a round offers. */
const PLAYER_VALUES = [20, 10, 5];

const rounds = catalogue.presets.filter(isOnCall);

test('each world with a real outage has an on-call round', () => {
  const outages = catalogue.presets.filter(({ preset }) => findOutage(preset) !== undefined);
  expect(new Set(rounds.map(({ world }) => world))).toEqual(new Set(outages.map(({ world }) => world)));
});

describe.each(rounds.map((round) => [round.preset!, round] as const))('%s', (_, round) => {
  const world = getWorld(round.world)!;
  const { promise } = round.shownWhen as { readonly promise: string };
  const breaksMs = runScenario(round, world).promises.find(({ id }) => id === promise)!.brokenAtMs!;

  test('is lost within 90 seconds, but not immediately, if the player does nothing', () => {
    const seconds = (breaksMs - (round.opensAtMs ?? 0)) / 1_000 / round.speed;
    expect(seconds).toBeGreaterThan(10);
    expect(seconds).toBeLessThan(90);
    expect(MAX_ON_CALL_ACTIONS).toBe(2);
  });

  test('can be won with one of its actions after the incident starts', () => {
    const beganMs = Math.min(...round.script.map(({ atMs }) => atMs));
    const simulation = startRun(round, world);
    simulation.runUntil(beganMs * 1_000);
    const commands = getStageActions(world, round).flatMap((action): readonly Command[] | Command => {
      if (action.kind === 'press') return action.command(simulation.view) ?? [];
      if (action.kind !== 'parameter') return [];
      return PLAYER_VALUES.map((value) => ({ do: 'set', parameter: action.parameter, value }));
    });
    const { playerFixes, actions } = [
      ...findFixes(summarize(round), { invariantId: promise, playerCommands: commands }),
    ].at(-1)!;
    const singleMoves = [
      ...playerFixes.filter((fix) => fix.commands.length === 1),
      ...actions.filter((action) =>
        commands.some((command) => action.commands.every((step) => step.do === command.do)),
      ),
    ];
    const isWon = singleMoves.some(
      ({ deadline, scenario }) =>
        (deadline?.untilMicros ?? 0) > beganMs * 1_000 &&
        !isCheat(round, scenario, world) &&
        runScenario(scenario, world).promises.some(({ id, kept }) => id === promise && kept),
    );
    expect(isWon).toBe(true);
  });
});
