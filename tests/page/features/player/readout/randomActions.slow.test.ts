import { expect, it } from 'vitest';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { freshRun } from '../../../../support/freshRun.ts';
import { getPlaygroundPreset, PlaygroundDriver, SETUP_IDS } from '../../../../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../../../../support/playground/randomAction.ts';
import { checkStatus } from '../../../../support/playground/statusOracle.ts';

const ACTION_COUNT = 120;

function describePlayground(player: PlaygroundDriver) {
  const { playground } = player;
  const { meters, now, tone } = player.read();
  return {
    meters,
    now,
    tone,
    sliders: playground.sliders.map(({ id }) => player.readSlider(id)),
    fixes: playground.fixes.map(({ id }) => player.readOption(id)),
  };
}

function checkLink(player: PlaygroundDriver): void {
  const { scenario, world, viewMicros } = player.state;
  const opened = readLink(writeLink(scenario, {}, catalogue), catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const { frontier, frontierMicros } = player.session.history();
  expect(freshRun(world, opened.value.scenario, frontierMicros).hash()).toBe(frontier.hash());
  expect(describePlayground(new PlaygroundDriver(opened.value.scenario, viewMicros))).toEqual(
    describePlayground(player),
  );
}

it.each(SETUP_IDS)(
  'under random actions, the status line of %s is true, and its link opens the same playground',
  (preset) => {
    const random = createRandom(preset);
    const player = new PlaygroundDriver(getPlaygroundPreset(preset), undefined, { hash: true }).wait(1);
    const seen = new Set<RegExp | undefined>();
    for (let count = 1; count <= ACTION_COUNT; count++) {
      actAtRandom(player, random);
      player.wait(1.5 * random());
      expect(player.state.playing).toBe(true);
      if (count % 5 !== 0) continue;
      // A seek to the same moment renews the frame, whose metrics may be a quarter of a second old.
      player.state.seek(player.state.viewMicros);
      seen.add(checkStatus(player));
      if (count % 40 === 0) checkLink(player);
    }
    expect(seen.size).toBeGreaterThan(1);
  },
);
