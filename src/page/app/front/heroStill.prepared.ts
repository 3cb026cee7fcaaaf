import type { Box, Size } from '#engine/scene/parts/box.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue, stage } from '#worlds/raft/play.ts';
import { gaugeToMark } from '../../features/stage/gauge.ts';
import { createSceneController } from '../../features/stage/sceneController.ts';
import { createMarkTable, type MarkId } from '../markTable.ts';
import { getHeroScenario, HERO_INSETS } from './heroScenario.ts';

/*
 * The hero's first frame, which stands in until the cluster has loaded. Evaluated at build time (`scripts/site/prepared.ts`),
 * so that the first paint needs neither the simulation nor the renderer.
 */

export type Still = {
  readonly size: Size;
  readonly marks: readonly MarkId[];
  readonly servers: readonly { readonly address: Address; readonly body: Box }[];
};

const session = createSession({
  world: catalogue.worlds[0]!,
  scenario: getHeroScenario(catalogue.presets),
  now: () => 0,
});
const { world, scenario, frame } = session.getState();
const table = createMarkTable();

function renderStill(size: Size, isPhone: boolean): Still {
  const viewport = { size, unit: 1, insets: HERO_INSETS, isPhone, isUpright: isPhone };
  const { background, staticObjects, nodes } = createSceneController(session, stage, viewport).picture();
  const objects = [...staticObjects, ...nodes];
  const marks = [
    ...background,
    ...objects.flatMap((object) => object.marks),
    ...objects.flatMap(({ gauges }) => gauges.map((gauge) => gaugeToMark(gauge, frame.atMicros))),
  ];
  const servers = nodes.filter(({ address }) => frame.view.process(address)?.kind === 'server');
  return { size, marks: marks.map(table.intern), servers: servers.map(({ address, body }) => ({ address, body })) };
}

/** The sizes are those of the hero's stage on a laptop and on a phone, so that nothing moves when it starts. */
export const stills = {
  wide: renderStill({ width: 744, height: 428 }, false),
  tall: renderStill({ width: 356, height: 312 }, true),
};

export const markTable = table.marks;

export const openingHeadline = world.headline(scenario.headline ?? '', frame.metrics, false);
