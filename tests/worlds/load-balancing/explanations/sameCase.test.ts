import { expect, test } from 'vitest';
import type { WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { explain } from '#runs/analysis/explain.ts';
import { world } from '#worlds/load-balancing/world.ts';
import { loadCase } from '../../../support/fixes.ts';

const PLAYGROUND = 's=sandbox-uneven&r=1&until=30000';
const RUN: WhySubject = { kind: 'run' };
const job = (id: number): WhySubject => ({ kind: 'job', id });

/** "Jobs 8 and 9 waited for worker 5" names job 8, job 9 and worker 5. */
const listNames = (text: string): readonly string[] =>
  [...text.toLowerCase().matchAll(/\b(job|pod|worker)s? (\d+(?:(?:, | and )\d+)*)/g)].flatMap(([, noun, numbers]) =>
    numbers!.split(/, | and /).map((number) => `${noun} ${number}`),
  );

test.each<[title: string, id: string, about: WhySubject, atMs?: number]>([
  ['a queue beside an idle worker', 'one-die-or-two', RUN],
  ['the longest wait', 's=one-queue-or-four&until=25000', RUN],
  ['a job that was stolen twice', 's=every-fourth-a-video&until=20000@second', RUN],
  ['a job that still waits', 'every-fourth-a-video', job(20), 15_000],
  ['a Pending pod', 'pending-pod', RUN],
  ['a timeout', `${PLAYGROUND}&set=dispatchPolicy:random,clientTimeoutMs:2500`, job(31)],
  ['one of two crashes', `${PLAYGROUND}&do=crash:worker-2@7000,crash:worker-1@7001`, RUN],
  [
    'a short crash before a long one',
    `${PLAYGROUND}&do=crash:worker-3@4000,restart:worker-3@6000,crash:worker-1@10000`,
    RUN,
  ],
  [
    'a lost result before a crash',
    's=sandbox-uneven&r=16&until=40000&do=partition:worker-4/rest@3000,heal@9000,crash:worker-2@20000',
    RUN,
  ],
  ['the second kill of a deploy', `${PLAYGROUND}&set=gracePeriodMs:300&do=deploy@7000`, job(33)],
])('the steps and the cause name the same job and worker for %s', (_, id, about, atMs) => {
  const scenario = loadCase(id);
  const atMicros = msToMicros(atMs ?? scenario.untilMs);
  const [, answer] = explain(scenario, world, { about, atMicros, knownMicros: atMicros });
  const { question, steps, failures } = answer!;
  // The result of the removal test names another fault on purpose.
  const inCause = listNames(failures![0]!.cause.replace(/ Without .*/, ''));
  const inSteps = listNames([question, ...steps.map(({ text }) => text)].join(' '));
  expect(inCause).not.toEqual([]);
  expect(inSteps).toEqual(expect.arrayContaining([...inCause]));
});
