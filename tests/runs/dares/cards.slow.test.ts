import { expect, it } from 'vitest';
import type { DareProgress } from '#runs/dares/judge.ts';
import { getPlayground } from '../../support/playground/driver.ts';
import { openLink } from '../forks/support.ts';
import { playSetup, type Step } from './playSetup.ts';
import { readProgress } from './readProgress.ts';
import toolSolutions from './toolSolutions.json' with { type: 'json' };

const click = (second: number, verb: string, target: string): Step => [second, 'command', { do: verb, target }];
const cut = (second: number, from: string, to: string): Step => [second, 'command', { do: 'cut', from, to }];

function readDare(name: string, steps: readonly Step[], seconds: number): DareProgress {
  const [setup, id] = name.split('/');
  const index = getPlayground(`sandbox-${setup}`).dares.findIndex((dare) => dare.id === id);
  return playSetup(`sandbox-${setup}`, steps, seconds).progress[index]!;
}

const solved = (lesson = /./) => ({ lesson: expect.stringMatching(lesson) });
const noticed = (notice: RegExp) => ({ notice: expect.stringMatching(notice) });
const anyValue = expect.any(Number);

// biome-ignore format: one attempt a line
it.each<[string, string, Step[], number, Partial<DareProgress>]>([
  ['retries/redrive', 'one poisoned job', [[1, 'poison-job']], 12, { metCount: 0, values: [1] }],
  ['retries/redrive', 'a fixed bug', [[1, 'poison-job'], [2, 'poison-job'], [12, 'fix-bug'], [13, 'command', { do: 'redrive' }]], 20, solved()],
  ['retries/redrive', 'an unfixed bug', [[1, 'poison-job'], [2, 'poison-job'], [13, 'command', { do: 'redrive' }]], 25, noticed(/failed again/)],
  ['retries/ride-out-an-outage', 'backoff', [[1, 'retry', 'backoff'], [3, 'outage'], [15, 'outage']], 35, solved(/^Backoff/)],
  ['retries/ride-out-an-outage', 'a silent store', [click(3, 'crash', 'photo-store'), click(15, 'restart', 'photo-store')], 35, solved(/^(?!.*backoff)/i)],
  ['slow-store/stored-once', 'calls that time out', [[1, 'slow', 16]], 30, noticed(/times out/)],
  ['slow-store/outlast-the-store', 'calls that time out', [[0, 'visibility', 'long'], [1, 'slow', 16]], 30, noticed(/times out/)],
  ['reads/one-side', 'client 1 with the majority', [[1, 'cut-client-1', 3]], 30, noticed(/side with the majority/)],
  ['overload/hold-and-scale', 'too much load', [[1, 'load', 8], [1, 'limit', 'hold'], [12, 'scale', 'on']], 180, noticed(/this load is too high/)],
  ['overload/end-the-timeouts', 'too much load', [[1, 'load', 8], [12, 'scale', 'on']], 120, noticed(/autoscaler is at its maximum/)],
  ['uneven/empty-its-queue', 'another policy', [[1, 'slow', 4], [25, 'policy', 'least']], 120, { metCount: 1, values: [1, anyValue, anyValue, 0] }],
  ['uneven/one-slow-worker', 'another worker’s crash', [[1, 'load', 1], [1, 'slow', 2], click(2, 'crash', 'worker-1')], 30, { metCount: 0, values: [anyValue, 0] }],
  ['leader/two-leaders', 'a kill', [[1, 'cut-off', 1], click(10, 'crash', 'coordinator-1')], 25, solved(/by hand/)],
  ['leader/zombie', 'an idle leader', [[0, 'step-down', 'on'], [0, 'load', 0], click(6, 'pause', 'leader'), click(16, 'resume', 'coordinator-1')], 25, noticed(/harmless moment/)],
  ['leader/zombie', 'a short freeze', [[0, 'step-down', 'on'], [3, 'pause-leader'], click(5, 'resume', 'coordinator-1')], 15, noticed(/ended before a new leader/)],
  ['leader/short-lease', 'no deadline', [[1, 'lease', 'short'], [4, 'kill-leader'], [10, 'delay', 1_500]], 50, noticed(/deadline/)],
  ['uneven/empty-its-queue', 'a shared queue', [[1, 'slow', 8], [15, 'policy', 'shared']], 60, noticed(/only assigns new jobs/)],
  ['overload/retry-storm', 'a backlog', [[1, 'retry', 'immediate'], [2, 'stall'], [27, 'budget', 'on']], 55, noticed(/backlog/)],
  ['uneven/sinkhole', 'too few workers', [[1, 'break-worker-2'], [1, 'load', 4], [3, 'policy', 'least'], [18, 'breaker', 'on']], 45, solved(/opened for them too/)],
  ['uneven/sinkhole', 'enough workers', [[1, 'break-worker-2'], [1, 'load', 4], [3, 'policy', 'least'], [18, 'breaker', 'on'], [18, 'workers', 6]], 45, solved(/counted its failures/)],
  ['raft/climbing-term', 'a cut-off leader', [[1, 'cut-leader', 1]], 40, noticed(/cut off the old leader/)],
  ['exactly-once/wait-for-ever', 'a cut-off client', [[1, 'delivery', 'least'], cut(2, 'client-1', 'leader')], 40, noticed(/still cut off/)],
  ['database/claim-expires', 'one running app', [[2, 'kill-working-app'], [12, 'claim-timeout', 'on'], [27, 'apps', 2], [27, 'job-time', 6_000]], 60, noticed(/second running app/)],
  ['outbox/dual-write', 'a killed queue', [click(1, 'crash', 'broker')], 20, noticed(/hasn’t given up/)],
  ['reads/cap', 'one cut between servers', [[1, 'reads', 'any'], cut(2, 'server-1', 'leader')], 40, solved()],
  ['reads/cap', 'one cut at the client', [[1, 'reads', 'any'], cut(2, 'client-1', 'leader')], 60, solved()],
  ['reads/cap', 'a cut between followers', [[1, 'reads', 'any'], cut(2, 'server-3', 'server-4')], 40, { metCount: 0, values: [0, 0, 0] }],
])('%s with %s', (name, _, steps, seconds, expected) => {
  expect(readDare(name, steps, seconds)).toMatchObject(expected);
});

it('accepts a cut link to the lock service', () => {
  const player = openLink(
    '#/play?s=sandbox-leader&r=7&do=cut:coordinator-1;lock-service@6955.001,set:leaderStopsAtDeadline=true@15200.001&t=25000&e=6',
  );
  expect(readProgress(player)[0]!.lesson).toMatch(/step down by its own clock/);
});

it('promises nothing about the return of a follower that goes on to depose the leader', () => {
  const player = openLink(
    '#/play?s=sandbox-raft&r=7&t=5196.125&e=6&d=1.1plk8p66s.pdE9DoMwDAXgu3imiP-W3KFTpS5VhwhcKWoIyHFYEHdvqBgY2oEw-lnfW94EzrDSVwuiSpIkAtuQGhjEYwLJS3zJ6jitigjaHgQ0jiGCF_WdPyzSiHTKfMLfp1Zo-JTCHAXo9T6m80O6OKTLjc7Sqo6rPFu5xYUPkmSHjOSTgfDeM_p0lNohCCaHO7xG2SLdWDVvZdDaf0V5fS7iIi_Xog5Nu2vAXf7HhCF-O2KI384Y4v2Qz_kD',
  );
  expect(readProgress(player)[1]!.lesson).toMatch(/doesn’t undo the terms/);
});

// Model-written from the cards' texts alone, with the picture's tools wherever they can do the job.
it.each(toolSolutions as unknown as [string, number, number, Step[]][])(
  '%s: dare %d is solved in another way',
  (preset, number, seconds, steps) => {
    expect(playSetup(preset, steps, seconds).progress[number - 1]!.lesson).toBeDefined();
  },
);

it('says why new terms don’t count while the cluster has no leader', () => {
  const driver = openLink('#/play?s=sandbox-raft&r=7&do=crash:leader@1614.961,crash:leader@1937.451&t=3000&e=7');
  expect(readProgress(driver)[1]).toMatchObject({ metCount: 0, hasRestarted: true, notice: expect.any(String) });
});
