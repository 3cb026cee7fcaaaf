import { expect, it } from 'vitest';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { createSession } from '#runs/playback/session.ts';
import { stage } from '#worlds/leader-election/picture/stage.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPreset, LAPTOP } from '../../../engine/scene/support.ts';

it('stops showing a lease as held in the frame in which it expires, without an event', () => {
  const preset = getPreset('kill-the-coordinator');
  const session = createSession({
    world: catalogue.worlds.find(({ id }) => id === preset.world)!,
    scenario: {
      ...preset,
      parameters: { ...preset.parameters, expiryJudgedBy: 'standby' },
      script: [1, 2, 3].map((number) => ({ atMs: 3_000, do: 'crash', target: `coordinator-${number}` })),
    },
    viewMicros: 4_000_000,
    now: () => 0,
  });
  const controller = createSceneController(session, stage, LAPTOP);
  const getLock = () => controller.picture().nodes.find(({ address }) => address === 'lock-service')!;
  const expiresAtMicros = getLock().gauges[0]!.endMicros;
  const getLockState = () => getLock().state;
  session.getState().play();
  for (let frame = 0; frame < 1_000 && session.getState().viewMicros < expiresAtMicros; frame++) {
    expect(getLockState()).toMatch(/^coordinator 1 holds the lease/);
    session.getState().advance(16);
    controller.renew();
  }
  expect(getLockState()).toBe('coordinator 1’s lease expired');
});
