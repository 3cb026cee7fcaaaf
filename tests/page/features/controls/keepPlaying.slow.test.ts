import { expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { listOtherSettings } from '#engine/simulation/scenarios/fixRows.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { canBePlayground, toPlayground } from '#runs/playback/playground.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { freshUncheckedRun } from '../../../support/freshRun.ts';
import { PlaygroundDriver } from '../../../support/playground/driver.ts';
import { checkStatus } from '../../../support/playground/statusOracle.ts';

/** The playground over a library scenario, from the middle of its run. */
function keepPlaying(scenario: Scenario): PlaygroundDriver {
  const world = getWorld(scenario.world)!;
  const atMicros = Math.round(msToMicros(scenario.untilMs) / 2);
  const { parameters } = freshUncheckedRun(world, scenario, atMicros).view;
  return new PlaygroundDriver(toPlayground(scenario, world, atMicros, parameters), atMicros);
}

const findPreset = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;

const scenarios = catalogue.presets.filter(
  (scenario) => canBePlayground(scenario) && !isPlaygroundPreset(scenario) && !scenario.parameters.byHand,
);

it.each(scenarios.map(({ preset }) => preset!))('over %s, the status line is true, and each control obeys', (id) => {
  const player = keepPlaying(findPreset(id));
  checkStatus(player);
  for (const { id: sliderId } of player.playground.sliders) {
    const range = player.readSlider(sliderId);
    if (range === undefined) continue;
    const value = range.value + range.step <= range.max ? range.value + range.step : range.min;
    expect(player.slide(sliderId, value).readSlider(sliderId)!.value, sliderId).toBe(value);
  }
  for (const row of player.playground.fixes)
    for (const { option } of listOtherSettings([row], player.state.world, player.view.parameters))
      expect(player.choose(row.id, option.id).readOption(row.id), row.id).toBe(option.id);
  for (const button of player.playground.buttons) player.press(button.id);
  player.wait(2).state.seek(player.state.viewMicros);
  checkStatus(player);
});
