import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getFadedIds, getLegendTexts, getPreset, getTexts, runTo, SCREENS } from '../../../engine/scene/support.ts';

/*
 * A queue learns about a delivered job only from its worker's messages and from the visibility timeout. So until one of
 * them comes, its picture is the same whatever has happened to the worker.
 */

type Script = Scenario['script'];

const FAULT_MS = 2_000;
const VISIBILITY_TIMEOUT_MS = 10_000;

const KILL: Script = [{ atMs: FAULT_MS, do: 'crash', target: 'worker-1' }];
const CUT_OFF: Script = [{ atMs: FAULT_MS, do: 'cut', from: 'worker-1', to: 'broker' }];

const FAULTS: [name: string, script: Script][] = [
  ['is killed', KILL],
  ['is killed and restarts', [...KILL, { atMs: FAULT_MS + 500, do: 'restart', target: 'worker-1' }]],
  ['is frozen', [{ atMs: FAULT_MS, do: 'pause', target: 'worker-1' }]],
  ['is cut off', CUT_OFF],
];

/** The queue's picture in a playground with one worker and one long job. */
function drawQueue(screen: keyof typeof SCREENS, atMs: number, script: Script, changes: Scenario['parameters'] = {}) {
  const setup = getPreset('sandbox-retries');
  const parameters = {
    ...setup.parameters,
    workers: 1,
    itemCount: 1,
    arrivalRatePerSecond: 10,
    failureProbability: 0,
    processingMs: 20_000,
    retryStrategy: 'exponential',
    visibilityTimeoutMs: VISIBILITY_TIMEOUT_MS,
    ...changes,
  };
  const { scene } = runTo({ ...setup, parameters, script }, atMs).drawPlaygroundFrame(SCREENS[screen].single);
  const queue = scene.nodes.find(({ address }) => address === 'broker')!;
  return {
    hiddenIds: getFadedIds(queue),
    labels: getTexts(queue.marks).join(' | '),
    countdownsMs: queue.gauges.map(({ startMicros, endMicros }) => (endMicros - startMicros) / 1_000),
    spoken: queue.state,
    hasRetryLegend: getLegendTexts(scene).includes('waiting to retry'),
  };
}

describe.each(['laptop', 'phone'] as const)('on a %s', (screen) => {
  test.each(FAULTS)('a job stays hidden until its visibility timeout ends if its worker %s', (_, script) => {
    for (const atMs of [FAULT_MS + 1, VISIBILITY_TIMEOUT_MS]) {
      const queue = drawQueue(screen, atMs, script);
      expect(queue).toMatchObject({
        hiddenIds: [1],
        labels: expect.stringMatching(/1 [\w, ]*hidden from other workers/),
        countdownsMs: [VISIBILITY_TIMEOUT_MS],
        spoken: '0 jobs waiting, 1 in flight',
        hasRetryLegend: false,
      });
      expect(queue).toEqual(drawQueue(screen, atMs, []));
    }
  });

  test('a killed worker’s job is ready again after its visibility timeout', () => {
    expect(drawQueue(screen, VISIBILITY_TIMEOUT_MS + 1_000, KILL)).toMatchObject({
      hiddenIds: [],
      spoken: '1 job waiting, none in flight',
    });
  });

  test('a job stays hidden if its delivery is lost', () => {
    const script: Script = [{ atMs: 0, do: 'cut', from: 'broker', to: 'worker-1', bothWays: false }];
    expect(drawQueue(screen, 2_000, script)).toMatchObject({ hiddenIds: [1], hasRetryLegend: false });
  });

  test('a failed job waits to retry only if its release has reached the queue', () => {
    const failing = { failureProbability: 1, failAfterMs: 3_000, backoffBaseMs: 2_000, jitter: 'none' };
    expect(drawQueue(screen, 5_000, [], failing)).toMatchObject({
      hiddenIds: [],
      labels: expect.stringContaining('1 waits to retry'),
      hasRetryLegend: true,
    });
    expect(drawQueue(screen, 5_000, CUT_OFF, failing)).toMatchObject({ hiddenIds: [1], hasRetryLegend: false });
  });
});
