import { describe, expect, test } from 'vitest';
import { unsimulatedFailures } from '#engine/failures/unsimulated/index.ts';
import { startRun } from '#runs/analysis/run.ts';
import { selectEvidence } from '#runs/grader/programs/evidence.ts';
import { getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import type { Context } from '#worlds/leader-election/picture/context.ts';
import { getCoordinatorProps } from '#worlds/leader-election/picture/coordinatorProps.ts';
import { getGateProps } from '#worlds/leader-election/picture/gateProps.ts';
import { getLegend } from '#worlds/leader-election/picture/legend.ts';
import { FROZEN, LONG_JOB, ONE_LEADER, STARTER } from '#worlds/leader-election/teaching/program/solutions.ts';
import { failureTextsByWorld } from '#worlds/registry/failureTexts.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

const program = findProgram('coordinator')!;

async function run(levelId: string, code?: string) {
  const level = program.levels.find(({ id }) => id === levelId)!;
  const open = compile(program, code ?? level.solution);
  const result = await runProgram(program, level, getLevelScenario(program, level, 1), open);
  return { ...result, level, harm: result.harms.find(Boolean)! };
}

describe('a duplicate', () => {
  test('shows both writers’ acquires and renewals, and the expiry', async () => {
    const { harm, calls } = await run('cut-off', LONG_JOB.solution);
    const rows = selectEvidence(calls, harm);
    const [first, second] = harm.processes!.map((writer) =>
      rows.filter(({ process }) => process === writer).map(({ text }) => text),
    );
    const both = ['lock.acquire', 'lock.renew', 'job 1 assigned'];
    expect(first).toEqual(expect.arrayContaining([...both, expect.stringMatching(/lock.* cut/), 'lease expired']));
    expect(second).toEqual(expect.arrayContaining(both));
    expect(harm.sentence).toMatch(/first by coordinator \d, .* after its lease expired, and now by the new leader/);
  });

  test('is not blamed on a crash after the late write', async () => {
    const { harm, calls } = await run('long-job', ONE_LEADER.solution);
    const { crash, cards } = getEvidence(calls, harm, String);
    expect(cards.map(({ kind }) => kind)).toContain('exited');
    expect(crash).toBeUndefined();
  });

  test('is drawn without beliefs, deadlines or stale tokens', async () => {
    const { harm, scenario } = await run('long-job', ONE_LEADER.solution);
    const simulation = startRun(scenario, getProgramWorld(program));
    simulation.runUntil(harm.atMicros);
    const context = { view: simulation.view, ruleName: scenario.rule!.name } as unknown as Context;
    const writer = getCoordinatorProps(harm.processes![1]!, context);
    expect(writer).toMatchObject({ label: ['writes'], note: ['no lease'], isMistaken: true, isLeader: false });
    expect(harm.sentence).toContain(`Coordinator ${harm.processes![1]!.at(-1)}’s write arrived`);
    expect(getGateProps(context, []).runs.at(-1)!.summaries).toContain('job 1 again');
    expect(JSON.stringify(getLegend(context))).not.toMatch(/thinks|deadline/);
  });
});

describe('a late job', () => {
  test('names a holder that is down', async () => {
    const { harm } = await run('one-leader', ONE_LEADER.wrongEdits[1]);
    expect(harm.sentence).toMatch(/after 25 s\. Coordinator \d is down, but still holds the lease/);
  });

  test('shows what each process waits for', async () => {
    const { harm } = await run('bad-day', FROZEN.solution);
    const texts = harm.events!.filter(({ atMicros }) => atMicros === harm.atMicros).map(({ text }) => text);
    expect(texts.toSorted()).toEqual([
      'still down',
      'still down',
      expect.stringMatching(/^waits for .*a timer \(line/),
    ]);
    expect(harm.sentence).toMatch(/free for [\d.]+\ss, and nobody has asked for it/);
  });
});

test.each([
  ['one-leader', 'Leader election with a lease'],
  ['long-job', 'Lease renewal (keep-alive)'],
  ['cut-off', 'Stepping down'],
  ['frozen', 'Fencing token'],
  ['bad-day', 'Exit and restart (crash-only)'],
])('the solution of %s ends early, and is called “%s” with a link to a page', async (id, name) => {
  const { pattern, scenario, level } = await run(id);
  const pages = Object.entries(failureTextsByWorld['leader-election'].failures)
    .filter(([, { page }]) => typeof page === 'object')
    .map(([failure]) => `leader-election/${failure}`);
  expect(pattern!.name).toBe(name);
  expect([...pages, ...Object.keys(unsimulatedFailures)]).toContain(pattern!.link.replace('#/failures/', ''));
  expect(scenario.untilMs).toBeLessThan(level.untilMs);
});

test.each([
  ['lock.acquire(10)', 'not 10.'],
  ['lock.renew(null)', 'not null.'],
  ['jobs.plan(job.id)', 'not 1.'],
  ['storage.write(job)', 'not {"id":1}.'],
  ['storage.write({ jobId: 2 })', 'not {"jobId":2}.'],
  ['storage.write(plan, 99)', 'not 99.'],
])('%s is refused with its value', async (call, ending) => {
  await expect(run('one-leader', STARTER.replace('storage.write(plan)', call))).rejects.toThrow(ending);
});

describe('a renewal timer for each job', () => {
  const withTimer = (start: string, stop = '') =>
    ONE_LEADER.solution
      .replace('    const plan =', `    ${start}\n    const plan =`)
      .replace('write(plan);', `write(plan);\n    ${stop}`);
  const INTERVAL = 'const timer = setInterval(() => lock.renew(lease).catch(console.warn), 3000);';

  test.each([
    ['an interval', INTERVAL],
    ['a loop', 'void (async () => { while (true) { await sleep(3000); await lock.renew(lease); } })();'],
    [
      'a timeout that sets itself',
      'const again = () => setTimeout(() => lock.renew(lease).then(again), 2000); again();',
    ],
  ])('fails if it is %s that is never stopped', async (_, start) => {
    const { harm, pattern } = await run('one-leader', withTimer(start));
    expect(harm.cause?.id).toBe('leaked-timers');
    expect(pattern).toBeUndefined();
  });

  test.each([
    ['is stopped', withTimer(INTERVAL.replace('3000', '300'), 'clearInterval(timer);')],
    ['fires only once', withTimer('setTimeout(() => lock.renew(lease), 8000);')],
  ])('passes if it %s', async (_, code) => {
    expect((await run('one-leader', code)).harm).toBeUndefined();
  });
});
