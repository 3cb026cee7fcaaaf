import { secondsToMicros } from '#engine/simulation/kernel/index.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import { History } from '#runs/playback/history.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { BUSY_QUEUE_PARAMETERS } from './kernel.ts';

const MINUTES = 10;
const SEEK_COUNT = 300;

function recordHistory(): History {
  const history = new History({
    world: workQueue.kernel,
    parameters: BUSY_QUEUE_PARAMETERS,
    seed: 7,
    script: [],
    folds: [...workQueue.checkers, ...workQueue.metrics],
    now: () => performance.now(),
  });
  history.advanceTo(secondsToMicros(MINUTES * 60));
  return history;
}

/** Measures the time to seek to a random position, and the recording's memory use. */
export function benchHistory(): void {
  globalThis.gc?.();
  const before = process.memoryUsage().heapUsed;
  const history = recordHistory();
  globalThis.gc?.();
  const heapBytes = process.memoryUsage().heapUsed - before;
  const times: number[] = [];
  for (let k = 0; k < SEEK_COUNT; k++) {
    const micros = Math.floor(draw(1, 'bench', k) * history.frontierMicros);
    const start = performance.now();
    history.at(micros);
    times.push(performance.now() - start);
  }
  times.sort((a, b) => a - b);
  const percentile = (p: number) => times[Math.floor(p * (SEEK_COUNT - 1))]!.toFixed(1);
  console.log(`history · a recording of ${MINUTES} minutes, ${history.keyframeCount} keyframes`);
  console.log(`  at(random instant)   p50 ${percentile(0.5)} ms · p95 ${percentile(0.95)} ms (aim ≤ 16 ms)`);
  const measured =
    globalThis.gc === undefined ? 'not measured (needs --expose-gc)' : `${(heapBytes / 1e6).toFixed(1)} MB on the heap`;
  console.log(
    `  memory               keyframes ${(history.bytes / 1e6).toFixed(1)} MB by our own count · ${measured} (aim ≤ 20 MB)`,
  );
}
