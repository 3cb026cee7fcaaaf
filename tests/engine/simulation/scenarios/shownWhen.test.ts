import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { library } from '#worlds/registry/library.ts';
import { AnswerRevealProbe } from '../../../support/answerRevealProbe.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';

const byId = (id: string): Scenario => library.find(({ preset }) => preset === id)!;

/** Each world's library tests check that a run reveals its own answer. */
describe('a run with a different outcome never reveals the answer', () => {
  test.each([
    ['ack-first', 'worker-dies'],
    ['idempotent', 'visibility-too-short'],
    ['visibility-too-short', 'idempotent'],
    ['retry-at-once', 'exponential'],
    ['lost-reply', 'lost-reply-with-sessions'],
    ['at-least-once', 'exactly-once'],
    ['exactly-once', 'at-most-once'],
    ['stale-read', 'stale-read-index'],
    ['stale-read', 'stale-read-lease'],
    ['stale-read-lease', 'stale-read-lease-drift'],
    ['disruptive', 'disruptive-with-pre-vote'],
    ['figure-8', 'figure-8-with-the-rule'],
    ['membership', 'membership-safe'],
    ['drift', 'drift-safe'],
    ['paused-zombie', 'paused-zombie-fenced'],
    ['paused-zombie-fenced', 'paused-zombie'],
    ['fence-forgotten', 'fence-remembered'],
    ['fence-remembered', 'fence-forgotten'],
    ['herd-of-watchers', 'herd-cured'],
  ])('%s, %s', (asked, other) => {
    const run = new CheckedRun(byId(other), byId(asked).seed);
    const answer = new AnswerRevealProbe(run, byId(other), byId(asked));
    for (const [atMs, look] of answer.probes) {
      run.runUntil(atMs);
      look();
    }
    expect(answer.atMs).toBeUndefined();
  });
});
