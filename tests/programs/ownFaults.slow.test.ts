import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { describeFailure, getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

/** Runs free play with the solution of the given level, or else of the last. */
function play(id: string, script: Scenario['script'], solved?: string) {
  const program = findProgram(id)!;
  const { freePlay, levels } = program;
  const { solution } = levels.find((level) => level.id === solved) ?? freePlay;
  const scenario = { ...getLevelScenario(program, freePlay, 1), script };
  return runProgram(program, freePlay, scenario, compile(program, solution));
}

const kill = (target: string) => ({ atMs: 10_000, do: 'crash', target }) as const;
const restart = (target: string) => ({ atMs: 40_000, do: 'restart', target }) as const;
const freeze = (target: string) => ({ atMs: 10_000, do: 'pause', target, forMs: 20_000 }) as const;
const TWO_SERVERS = ['server-1', 'server-2'];

test.each([
  {
    name: 'a frozen worker',
    id: 'worker',
    script: [freeze('busy-worker')],
    facts: [/45 of 45/, /job \d+ is resized again/, /no job is saved twice/],
  },
  {
    name: 'a frozen worker without keys',
    id: 'worker',
    solved: 'failures',
    script: [freeze('busy-worker')],
    facts: [/45 of 45/, /job \d+ is saved twice/],
  },
  {
    name: 'a dead worker',
    id: 'balancer',
    script: [kill('worker-1')],
    facts: [/\d+ calls to workers time out/, /\d+ jobs are retried/, /no client/],
  },
  { name: 'a killed load balancer', id: 'balancer', script: [kill('dispatcher')], facts: [/\d+ clients time out/] },
  {
    name: 'a dead lock service',
    id: 'coordinator',
    script: [kill('lock-service')],
    facts: [/ \d of 45/, /no job is assigned twice/],
  },
  {
    name: 'a lost quorum',
    id: 'client',
    script: TWO_SERVERS.map(kill),
    facts: [/client 2 is still waiting/, /no read/],
  },
  {
    name: 'a quorum that returns after 30 s',
    id: 'client',
    script: [...TWO_SERVERS.map(kill), ...TWO_SERVERS.map(restart)],
    facts: [/client 2 waits up to 3\d\./, /no read/],
  },
  {
    name: 'local reads without a quorum',
    id: 'client',
    solved: 'exactly-once',
    script: TWO_SERVERS.map(kill),
    facts: [/client 1 is still waiting/, /client 2 waits up to \d\./],
  },
])('the outcome says what happens to the work with $name', async ({ id, script, solved, facts }) => {
  const { outcome } = await play(id, script, solved);
  for (const fact of facts) expect(outcome).toMatch(fact);
});

test('a coordinator’s crash is not blamed for jobs that wait for a dead lock service', async () => {
  const { harms, calls } = await play('coordinator', [kill('lock-service')]);
  const harm = harms.find(Boolean)!;
  expect(getEvidence(calls, harm, String).crash).toBeUndefined();
  expect(getEvidence(calls, { ...harm, isDuringOutage: false }, String).crash).toBeDefined();
});

test('a failure opens with the failed check, not with a crash', () => {
  expect(describeFailure('Check.', 'Crash.')).toBe('Check. Crash.');
});

test('the evidence names each timer as the code does', async () => {
  const program = findProgram('worker')!;
  const code = `export async function worker() {
    const ms = 9000;
    setInterval(async () => {
      await sleep(1);
    }, ms / 3);
    setTimeout(
      () => {},
      Math.min(ms, 20),
    );
    setInterval(() => {
    }, 7000);
    AbortSignal.timeout(30); // not sleep(30)
    const delay = sleep;
    await delay(40);
    await sleep(50);
  }`;
  const scenario = getLevelScenario(program, program.freePlay, 1);
  const { calls } = await runProgram(program, program.freePlay, scenario, compile(program, code));
  const { cards } = getEvidence(calls, { atMicros: 1_000_000, processes: ['worker-1'] }, String, code);
  expect(cards.map(({ title }) => title)).toEqual([
    'setInterval(3000)',
    'setTimeout(20)',
    'setInterval(7000)',
    'AbortSignal.timeout(30)',
    'timer(40)',
    'sleep(50)',
  ]);
});
