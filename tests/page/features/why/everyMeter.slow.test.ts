import { expect, it } from 'vitest';
import { readValue } from '#runs/playback/scoreboard.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPlaygroundPreset, PlaygroundDriver, SETUP_IDS } from '../../../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../../../support/playground/randomAction.ts';
import { listWaits, readSteps } from './support.ts';

const MOMENT_COUNT = 2;
const ACTIONS_PER_MOMENT = 4;

function checkEveryMeter(player: PlaygroundDriver): void {
  // A seek renews the frame, as pausing does.
  player.state.seek(player.state.viewMicros);
  const { periods } = player.read();
  for (const outcome of [undefined, ...player.playground.outcomes]) {
    const { question, texts, text } = readSteps(player, outcome?.id);
    const where = `${outcome?.id} at ${player.state.viewMicros} after ${JSON.stringify(player.state.scenario.script)}`;
    expect(`${question.fact} ${text}`, where).not.toMatch(/undefined|NaN|Infinity|\[object|each second/);
    expect(texts.length, where).toBeLessThanOrEqual(3);
    expect(text.match(/\d+ \w+ arrived/g)?.length ?? 0, where).toBeLessThanOrEqual(1);
    if (question.isHarm) expect(texts, where).not.toEqual([]);
    if (question.meter.kind === 'backlog' && outcome?.limit !== undefined)
      expect(listWaits(player, question.meter).length, where).toBe(readValue(outcome, periods.all.to));
  }
}

/** The first scenario of each world, as after *Keep playing*. */
const scenarioIds = WORLD_IDS.map(
  (id) => catalogue.presets.find(({ world, compare }) => world === id && !compare)!.preset!,
);

it.each([...SETUP_IDS, 'sandbox-queue', 'sandbox-balancer', ...scenarioIds])(
  'every meter of %s has an answer at any time, and its waits add up to its figure',
  (id) => {
    const random = createRandom(id);
    const player = new PlaygroundDriver(getPlaygroundPreset(id));
    checkEveryMeter(player);
    for (let count = 1; count <= MOMENT_COUNT * ACTIONS_PER_MOMENT; count++) {
      actAtRandom(player, random);
      player.wait(5 * random());
      if (count % ACTIONS_PER_MOMENT === 0) checkEveryMeter(player);
    }
  },
);
