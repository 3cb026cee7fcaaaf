import { expect, it } from 'vitest';
import { createSceneController } from '../../../../src/features/panels/Stage/sceneController.ts';
import { findStageTarget } from '../../../../src/features/panels/Stage/stageTargets.ts';
import { connects } from '../../../../src/scene/cuts.ts';
import type { Point } from '../../../../src/scene/parts/box.ts';
import { getSpritePosition } from '../../../../src/scene/traffic.ts';
import { createViewport } from '../../../scene/support.ts';
import { openPlayground } from '../../../support/playground/driver.ts';
import { stages } from '../../../support/stages.ts';

function openStage() {
  const { session } = openPlayground('sandbox-queue');
  const controller = createSceneController(session, stages['work-queue']!, createViewport(1_014, 450));
  function step(): void {
    session.getState().stepMicros(20_000);
    controller.renew();
  }
  const findTarget = (point: Point) => findStageTarget(session.getState(), controller, point, 'mouse', 'kill');
  return { session, controller, step, findTarget };
}

it('keeps the target under a resting pointer, although messages of other links pass over it', () => {
  const { controller, step, findTarget } = openStage();
  const { points } = controller.getLinks().find((link) => connects(link, 'worker-2', 'result-store'))!.edge;
  const targets = points.map(findTarget);
  expect(targets).toContainEqual({ kind: 'link', from: 'worker-2', to: 'result-store' });
  for (let frame = 0; frame < 200; frame++) {
    step();
    expect(points.map(findTarget)).toEqual(targets);
  }
});

it('counts the part of a message that lies beside its link as that link', () => {
  const { session, controller, step, findTarget } = openStage();
  const findUpload = () =>
    session
      .getState()
      .frame.view.inFlight()
      .find(({ from }) => from === 'producer-1');
  for (let frame = 0; frame < 200 && findUpload() === undefined; frame++) step();
  const sprite = controller.picture().sprites.find(({ messageId }) => messageId === findUpload()!.id)!;
  const halfway = Math.round((sprite.startMicros + sprite.endMicros) / 2);
  session.getState().seek(halfway);
  const { x, y } = getSpritePosition(sprite, halfway)!;
  expect(findTarget({ x, y: y - 12 })).toEqual({ kind: 'link', from: 'producer-1', to: 'broker' });
});
