import { expect, it } from 'vitest';
import { listCaseSteps } from '#engine/narration/caseSteps.ts';
import { playSetup, type Step } from '../../../runs/dares/playSetup.ts';
import { PlaygroundDriver } from '../../../support/playground/driver.ts';
import { readSteps } from './support.ts';

function play(setup: string, steps: readonly Step[], seconds: number): PlaygroundDriver {
  const { scenario, endMicros } = playSetup(`sandbox-${setup}`, steps, seconds);
  return new PlaygroundDriver(scenario, endMicros);
}

// biome-ignore format: one case a line.
const CASES: readonly (readonly [setup: string, steps: readonly Step[], seconds: number, meter: string | undefined, fact: RegExp])[] = [
  ['retries', [[0, 'retry', 'none'], [1, 'fails', 0.3]], 10, 'lost', /Retries.*None/],
  ['retries', [[1, 'load', 5]], 20, 'open', /capacity/],
  ['leader', [[1, 'cut-off', 1]], 8, undefined, /Lease.*3.s.*Step down in time.*off/],
  ['leader', [[1, 'step-down', 'on'], [3, 'pause-leader'], [15, 'fencing', 'on']], 25, 'staleWritesAccepted', /Fencing tokens. was off/],
  ['raft', [[1, 'cut-leader', 3]], 10, undefined, /Pre-vote.*off/],
  ['raft', [[1, 'cut-leader', 2]], 8, undefined, /Check quorum.*off/],
  ['raft', [[1, 'kill-leader']], 10, 'leaderlessMs', /Election timeout.*150–300/],
  ['reads', [[1, 'reads', 'any'], [2, 'cut-client-1', 2]], 15, 'staleReads', /Reads from.*Any server/],
  ['exactly-once', [[1, 'lose-reply']], 9, undefined, /Delivery.*At most once/],
  ['exactly-once', [[1, 'delivery', 'least'], [4, 'lose-reply']], 14, 'jobsDoneTwice', /At least once.*Idempotency keys.*off/],
  ['stream', [[1, 'commit', 'first'], [6, 'kill-consumer']], 16, 'lost', /Commit first/],
  ['stream', [[1, 'kill-consumer']], 11, 'duplicates', /Auto-commit/],
  ['stream', [[1, 'poison-next']], 8, undefined, /Retry in place/],
  ['database', [[1, 'apps', 3]], 10, 'duplicates', /Claim.*Read, then write/],
  ['database', [[1, 'load', 1]], 20, 'unfinished', /capacity/],
  ['counter', [[1, 'apps', 3]], 8, 'lostUpdates', /Update.*Read, then write.*Repeatable read.*off/],
  ['outbox', [[1, 'send', 'before'], [4, 'kill-web-app']], 9, 'missingRows', /Before the commit/],
  ['outbox', [[1, 'kill-web-app'], [6, 'kill-web-app'], [12, 'send', 'outbox']], 16, 'forgotten', /After the commit/],
];

it.each(CASES)('%s, after %j, names the deciding fact as it was then', (setup, steps, seconds, meter, fact) => {
  expect(readSteps(play(setup, steps, seconds), meter).text).toMatch(fact);
});

// biome-ignore format: one case a line.
it.each<readonly [string, readonly Step[], number, string, RegExp]>([
  ['database', [[1, 'apps', 3]], 10, 'duplicates', /Read, then write/],
  ['uneven', [[1, 'command', { do: 'slow', target: 'worker-3', factor: 5 }]], 20, 'gaveUp', /round robin/],
])('%s names it in a job’s own answer too', (setup, steps, seconds, meter, fact) => {
  const player = play(setup, steps, seconds);
  const id = Number(/job (\d+)/i.exec(readSteps(player, meter).text)![1]);
  const texts = listCaseSteps(player.askWhy({ kind: 'job', id }), player.playground.fixes).map(({ text }) => text);
  expect(texts.join(' ')).toMatch(fact);
});
