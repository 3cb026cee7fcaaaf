import { expect, it } from 'vitest';
import { connects } from '#engine/scene/cuts.ts';
import { findSprite } from '#engine/scene/hitTest.ts';
import type { Point } from '#engine/scene/parts/box.ts';
import { getSpritePosition } from '#engine/scene/traffic.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { findStageTarget } from '#page/features/stage/stageTargets.ts';
import { createViewport } from '../../../engine/scene/support.ts';
import { openPlayground } from '../../../support/playground/driver.ts';
import { stages } from '../../../support/stages.ts';

function openStage(preset: string) {
  const { session } = openPlayground(preset);
  const controller = createSceneController(session, stages[session.getState().world.id]!, createViewport(1_014, 450));
  function step(): void {
    session.getState().stepMicros(20_000 * session.getState().speed);
    controller.renew();
  }
  const context = {
    tool: 'cut',
    isToolRequested: true,
    isInspecting: false,
    controller,
    canAct: true,
    canInjectFaults: true,
  } as const;
  const findTarget = (point: Point) => findStageTarget(session.getState(), context, point, 'mouse');
  return { session, controller, step, findTarget };
}

it('keeps the target under a resting pointer, although messages of other links pass over it', () => {
  const { controller, step, findTarget } = openStage('sandbox-queue');
  const { points } = controller.getLinks().find((link) => connects(link, 'worker-2', 'result-store'))!.edge;
  // The link ends at the album, whose latest job changes.
  const findTargets = () => points.map(findTarget).map((target) => (target?.kind === 'job' ? 'job' : target));
  const targets = findTargets();
  expect(targets).toContainEqual({ kind: 'link', from: 'worker-2', to: 'result-store' });
  for (let frame = 0; frame < 200; frame++) {
    step();
    expect(findTargets()).toEqual(targets);
  }
});

it('counts a message as its own link, also where it crosses another', () => {
  const { session, controller, step, findTarget } = openStage('sandbox-raft');
  const areOwnLinks: boolean[] = [];
  for (let frame = 0; frame < 200; frame++) {
    step();
    const {
      frame: { view },
      viewMicros,
    } = session.getState();
    const sprites = controller.picture().sprites;
    for (const { id, from, to } of view.inFlight()) {
      const sprite = sprites.find(({ messageId }) => messageId === id);
      const point = sprite && getSpritePosition(sprite, viewMicros);
      // Another message may cover it.
      if (point === undefined || findSprite(controller.picture(), viewMicros, point, 0)?.messageId !== id) continue;
      const target = findTarget(point);
      if (target?.kind === 'link') areOwnLinks.push(connects(target, from, to));
    }
  }
  expect(new Set(areOwnLinks)).toEqual(new Set([true]));
});
