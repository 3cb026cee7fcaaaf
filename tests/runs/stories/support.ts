import { draw } from '#engine/simulation/kernel/random.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { type StoryRequest, toStoryRequest } from '#runs/stories/storyRequest.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPlaygroundPreset, PlaygroundDriver } from '../../support/playground/driver.ts';
import { actAtRandom } from '../../support/playground/randomAction.ts';

export function requestLink(link: string): StoryRequest {
  const opened = readLink(link, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  return toStoryRequest(opened.value.scenario, opened.value.view.viewMs);
}

/** The run of a user who acts at random, with some seconds of viewing between the actions. */
export function requestRandomRun(setupId: string, seed: number, actionCount: number, gapSeconds = 6): StoryRequest {
  let count = 0;
  const random = () => draw(seed, setupId, count++);
  const player = new PlaygroundDriver({ ...getPlaygroundPreset(setupId), seed }).wait(2);
  for (let tries = 0, made = 0; made < actionCount && tries < 10 * actionCount; tries++) {
    const { script } = player.state.scenario;
    actAtRandom(player, random);
    if (player.state.scenario.script.length <= script.length) continue;
    made++;
    player.state.play();
    player.wait(2 * gapSeconds * random());
  }
  player.state.play();
  player.wait(5 + 10 * random());
  return toStoryRequest(player.state.scenario, microsToMs(player.state.viewMicros));
}

/** For each kind of process that a user can kill, the run in which all of them crash. */
export function listKindOutages(setupId: string) {
  const { state, playground } = new PlaygroundDriver(getPlaygroundPreset(setupId)).wait(2);
  const { view } = state.frame;
  const kinds = Map.groupBy(view.addresses(), (address) => view.process(address)!.kind);
  const atMs = microsToMs(state.viewMicros);
  return [...kinds]
    .filter(([kind]) => !playground.externalKinds.includes(kind))
    .map(([kind, addresses]) => {
      const script = addresses.map((target) => ({ atMs, do: 'crash', target }));
      return [setupId, kind, toStoryRequest({ ...state.scenario, script })] as const;
    });
}
