import { describe, expect, test } from 'vitest';
import type { ProgramStep } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getLevelScenario, runProgram } from '#runs/grader/programs/levels.ts';
import { listPlayableLevels } from '#worlds/common/programs/program.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from '../../programs/support.ts';
import { workshops } from './support/workshops.ts';

/* The runs behind the texts and notes of the steps `starter` and `break-it`. */

const steps = workshops.flatMap((workshop) => workshop.steps).filter((step) => step.kind === 'program');

const WORK_CALLS = ['album.save', 'http.send', 'storage.write', 'app.reply'];

async function play(programId: string, task: ProgramStep['task'], faults: Scenario['script'] = []) {
  const program = programs.find(({ id }) => id === programId)!;
  const step = steps.find((one) => one.program === programId && one.task === task)!;
  const level = listPlayableLevels(program).find(({ id }) => id === step.levels[0])!;
  const scenario = getLevelScenario(program, level, 1);
  const script = [...scenario.script, ...faults].toSorted((a, b) => a.atMs - b.atMs);
  const code = task === 'watch' ? program.starter : program.levels.at(-1)!.solution;
  const { harms, calls } = await runProgram(program, level, { ...scenario, script }, compile(program, code));
  return {
    harms: harms.flatMap((harm) => harm?.sentence ?? []),
    lastCallMs: calls.findLast(({ text }) => WORK_CALLS.includes(text))!.atMicros / 1_000,
    getCalls: (name: string) => calls.filter(({ text }) => text === name),
  };
}

const kill = (target: string, atMs: number) => ({ atMs, do: 'crash', target }) as const;
const restart = (target: string, atMs: number) => ({ atMs, do: 'restart', target }) as const;
const freeze = (target: string, atMs: number) => ({ atMs, do: 'pause', target, forMs: 15_000 }) as const;

test.each([
  ['worker', /is lost: it was deleted/],
  ['balancer', /has timed out/],
  ['coordinator', /is assigned twice/],
  ['client', /confirmed job \d+, but .* committed/],
])('the starter of the %s fails in the run that Observe shows', async (program, harm) => {
  expect((await play(program, 'watch')).harms.join()).toMatch(harm);
});

test.each(programs.filter(({ id }) => steps.some((step) => step.program === id && step.task === 'break')))(
  'the $id works unharmed for over a minute, if the learner adds no fault',
  async ({ id, freePlay }) => {
    const { harms, lastCallMs } = await play(id, 'break');
    expect(freePlay.getScript(1)).toEqual([]);
    expect(harms).toEqual([]);
    expect(lastCallMs).toBeGreaterThan(60_000);
  },
);

describe('our solution, with the faults that Test suggests,', () => {
  test.each([kill, freeze])('resizes a photo again, but saves it once (%o)', async (fault) => {
    const before = await play('worker', 'break');
    const { harms, getCalls } = await play('worker', 'break', [fault('busy-worker', 5_000)]);
    expect(getCalls('photos.resize').length).toBeGreaterThan(before.getCalls('photos.resize').length);
    expect(harms).toEqual([]);
  });

  test('survives a killed worker, but not a killed load balancer', async () => {
    expect((await play('balancer', 'break', [kill('worker-2', 6_000)])).harms).toEqual([]);
    expect((await play('balancer', 'break', [kill('dispatcher', 6_000)])).harms.join()).toMatch(/has timed out/);
  });

  test('survives a frozen leader, and stops assigning without the lock service', async () => {
    expect((await play('coordinator', 'break', [freeze('leader', 4_500)])).harms).toEqual([]);
    const { harms } = await play('coordinator', 'break', [kill('lock-service', 4_500)]);
    expect(harms).toEqual([expect.stringMatching(/assigned after .* The lock service is down\./)]);
  });

  test('answers no request until the quorum is back', async () => {
    const faults = ['server-1', 'server-2'].flatMap((server) => [kill(server, 5_000), restart(server, 20_000)]);
    const { harms, getCalls } = await play('client', 'break', faults);
    const nextReply = getCalls('app.reply').find(({ atMicros }) => atMicros > 6_000_000);
    expect(nextReply?.atMicros).toBeGreaterThan(20_000_000);
    expect(harms).toEqual([]);
  });
});
