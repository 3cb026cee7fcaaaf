import { describe, expect, test } from 'vitest';
import { buildScene, layoutScene } from '#engine/scene/buildScene.ts';
import type { Mark, Scene, SceneNode } from '#engine/scene/scene.ts';
import { getRecentDrops } from '#runs/playback/folds.ts';
import { createSession } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { stages } from '../../support/stages.ts';

const VIEWPORT = { size: { width: 1310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };
const MAIN_ACTION_IDS = ['slow-worker', 'kill-worker', 'kill-leader', 'kill-consumer', 'kill-app'];
const MOMENTS = 8;
/** Longer and larger runs add only time. */
const MAX_EVENTS = 2_000;

/** For each world, the headlines that count what the picture also shows. */
const HEADLINE_IDS: { readonly [world: string]: readonly string[] } = {
  'work-queue': ['done'],
  distribution: ['lost'],
  'leader-election': ['jobs', 'leader'],
  'replicated-queue': ['leader'],
  streams: ['lag'],
  'shared-state': ['duplicates'],
};

function getScene({ world, frame, viewMicros, scenario }: SessionState): Scene {
  const stage = stages[world.id]!;
  const options = { drops: getRecentDrops(frame), fold: frame.fold.bind(frame), script: scenario.script };
  return buildScene(stage, layoutScene(stage, frame.view, options, VIEWPORT), frame.view, viewMicros, options);
}

const flatten = (marks: readonly Mark[]): readonly Mark[] =>
  marks.flatMap((mark) => [mark, ...flatten(mark.marks ?? [])]);

/** Pairs what a headline says with what the scene shows about the same things. */
function getClaims(headline: string, { nodes }: Scene): readonly { said: string; shown: readonly unknown[] }[] {
  const album = nodes.find(({ address }) => address === 'result-store' || address === 'results');
  const done = /(\d+(?: of \d+)?) done/.exec(headline)?.[1];
  // The headline says "thinks it leads" after a newer leader's write, and a label as soon as the lease is gone.
  const [, kind, number, role] = /(\w+) (\d+) (?:thinks it )?(leads)/.exec(headline) ?? [];
  const getRoles = (some: readonly SceneNode[]) =>
    some.map(({ state }) => state.split(/,| in term/)[0]!.replace('thinks it ', ''));
  // The first text is the album's title. A tally has both in one text: "album: 5".
  const albumTexts = flatten(album?.marks ?? []).flatMap(({ text }) => (text ? text.split(/: | · /) : []));
  // A pile counts only what is done.
  const saidCount = albumTexts[1]?.includes(' of ') ? done : done?.split(' of ')[0];
  return [
    ...(saidCount && album ? [{ said: saidCount, shown: albumTexts.slice(1, 2) }] : []),
    ...(role ? [{ said: role, shown: getRoles(nodes.filter(({ address }) => address === `${kind}-${number}`)) }] : []),
  ];
}

describe.each(Object.entries(HEADLINE_IDS))('the headline and the picture of %s', (worldId, headlineIds) => {
  test('agree throughout the library’s runs, also after the main action', () => {
    const world = getWorld(worldId)!;
    const main = world.actions.find(({ id }) => MAIN_ACTION_IDS.includes(id));
    let checkCount = 0;
    for (const scenario of catalogue.presets.filter((one) => one.world === worldId && one.compare === undefined)) {
      const session = createSession({ world, scenario, now: () => 0 });
      for (let step = 1; step <= MOMENTS && session.getState().frame.eventCount < MAX_EVENTS; step++) {
        session.getState().seek((scenario.untilMs * 1_000 * step) / MOMENTS);
        const command = step === 3 && main?.kind === 'press' ? main.command(session.getState().frame.view) : undefined;
        if (command !== undefined) session.getState().perform(command);
        const state = session.getState();
        const scene = getScene(state);
        for (const id of headlineIds) {
          const headline = world.headline(id, state.frame.metrics);
          for (const { said, shown } of getClaims(headline, scene)) {
            expect.soft(shown, `${scenario.preset} at ${state.viewMicros}: ${headline}`).toEqual([said]);
            checkCount++;
          }
        }
      }
    }
    expect(checkCount).toBeGreaterThan(20);
  });
});
