import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { mockElementSize } from '../../../support/elementSize.ts';

/** A session of the real work queue, paused at an instant. */
export function createWorkQueueSession({
  parameters = {},
  script = [],
  atMs = 0,
}: {
  readonly parameters?: Parameters;
  readonly script?: readonly ScenarioEntry[];
  readonly atMs?: number;
} = {}): Session {
  return createSession({
    world: workQueue,
    scenario: {
      format: 1,
      world: 'work-queue',
      seed: 42,
      untilMs: 60_000,
      speed: 1,
      title: 'A stage for a test',
      parameters: { ...getDefaultParameters(workQueue), ...parameters },
      script,
    },
    viewMicros: atMs * 1_000,
    now: () => 0,
  });
}

/** Mocks the stage's size, because jsdom has no layout. */
export function mockStageSize(width = 1_310, height = 546): void {
  mockElementSize(width, height);
}
