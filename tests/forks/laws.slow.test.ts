import { describe, expect, it } from 'vitest';
import { tryOffer } from '../../src/forks/help/tryOffer.ts';
import { takeSample } from '../../src/forks/samples.ts';
import type { TwinResult } from '../../src/forks/twin/twin.ts';
import { getEntryMicros } from '../../src/playback/editableScenario.ts';
import { canBePlayground, toPlayground } from '../../src/playback/playground.ts';
import { setsRow } from '../../src/simulation/scenarios/fixRows.ts';
import { readLink, writeLink } from '../../src/simulation/scenarios/link.ts';
import { catalogue } from '../../src/worlds/registry/library.ts';
import { getWorld } from '../../src/worlds/registry/worlds.ts';
import { freshUncheckedRun } from '../support/freshRun.ts';
import { openPlayground, PlaygroundDriver, SETUP_IDS } from '../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../support/playground/randomAction.ts';
import { askWhatHelps, getRun, readTwin } from './support.ts';

function* playAtRandom(preset: string, subject: string, actions: number) {
  const random = createRandom(`${subject} ${preset}`);
  const player = openPlayground(preset);
  for (let count = 0; count < actions; count++) {
    actAtRandom(player, random);
    player.state.play();
    yield player.wait(6 * random());
  }
}

/** Returns how many offers it has checked, and leaves the run as it was. */
function checkOffers(player: PlaygroundDriver): number {
  if (player.status === '') return 0;
  const { world, viewMicros } = player.state;
  const { offers } = askWhatHelps(player);
  for (const offer of offers) {
    tryOffer(player.session, offer, viewMicros);
    const tried = offer.samples.at(-1)!;
    const fresh = freshUncheckedRun(world, player.state.scenario, tried.atMicros);
    expect(takeSample(getRun(player), fresh)).toEqual(tried);
    player.state.undo();
    player.state.seek(viewMicros);
  }
  return offers.length;
}

describe.each(SETUP_IDS)('under random play in %s', (preset) => {
  it('Try it reaches every metric of its trial', () => {
    let checked = 0;
    for (const player of playAtRandom(preset, 'offers', 60)) {
      checked += checkOffers(player);
      if (checked >= 8) break;
    }
    expect(checked).toBeGreaterThan(0);
  });

  it('the twin equals its link’s twin', () => {
    const toData = (result?: TwinResult) => result && [result.samples, result.twinSamples, result.end];
    let checked = 0;
    for (const player of playAtRandom(preset, 'links', 60)) {
      const { scenario, viewMicros } = player.state;
      const link = readLink(writeLink(scenario, {}, catalogue), catalogue);
      if (!link.ok) throw new Error(link.problem.sentence);
      const result = readTwin(player);
      expect(toData(result)).toEqual(toData(readTwin(new PlaygroundDriver(link.value.scenario, viewMicros))));
      if (result !== undefined && ++checked === 20) break;
    }
    expect(checked).toBeGreaterThan(0);
  });

  it('the twin equals a fresh run without the change, unless the leaders differ', () => {
    let checked = 0;
    for (const player of playAtRandom(preset, 'fresh', 60)) {
      const result = readTwin(player);
      if (result === undefined) continue;
      const { scenario, world } = player.state;
      const { atMicros, rows } = result.change;
      const later = scenario.script.filter((entry) => getEntryMicros(entry) >= atMicros);
      const script = scenario.script.filter(
        (entry) => !later.includes(entry) || !rows.some(({ row }) => setsRow(entry, row)),
      );
      const last = result.twinSamples.at(-1)!;
      const fresh = freshUncheckedRun(world, { ...scenario, script }, 0);
      const haveSameLeaders = later
        .map(getEntryMicros)
        .filter((micros) => micros <= last.atMicros)
        .every((micros) => {
          fresh.runUntil(micros - 1);
          const [own, other] = [player.session.history().peek(micros - 1), fresh].map(({ view }) =>
            world.kernel.resolveRole('leader', view, () => 0),
          );
          return own === other;
        });
      if (!haveSameLeaders) continue;
      fresh.runUntil(last.atMicros);
      expect(takeSample(getRun(player), fresh)).toEqual(last);
      if (++checked === 20) break;
    }
    expect(checked).toBeGreaterThan(0);
  });
});

it('Try it reaches every metric after Keep playing, where the script’s recoveries are still to come', () => {
  let checked = 0;
  for (const scenario of catalogue.presets.filter((preset) => canBePlayground(preset) && preset.script.length > 1)) {
    const world = getWorld(scenario.world)!;
    const atMicros = Math.max(0, getEntryMicros(scenario.script.at(-1)!) - 1_000);
    const { parameters } = freshUncheckedRun(world, scenario, atMicros).view;
    checked += checkOffers(new PlaygroundDriver(toPlayground(scenario, world, atMicros, parameters), atMicros));
  }
  expect(checked).toBeGreaterThan(5);
});

it('has no twin after the restart until the next change, and still moves a slider back to the preset’s value', () => {
  const player = openPlayground('sandbox-queue').flip('idempotent');
  player
    .wait(30 * 60 - 10)
    .slide('load', 6)
    .flip('dlq')
    .wait(1);
  expect(readTwin(player)).toBeDefined();
  expect(player.wait(30).state.scenario.script).toEqual([]);
  expect(readTwin(player)).toBeUndefined();
  expect(askWhatHelps(player).titles).toContain('Set “Load” to 1.5 jobs/s');
  expect(readTwin(player.flip('workers').wait(20))!.gain).toBeDefined();
});
