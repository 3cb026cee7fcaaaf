import { expect, test } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { facts } from '#worlds/work-queue/explanations/result/index.ts';
import { runCli } from '../../support/runCli.ts';
import { getStill } from '../../support/stills.ts';

test.each(catalogue.worlds.map((world) => [world.id, world] as const))(
  '%s: a changed setting is told with the value that its control shows',
  (_, world) => {
    const told = world.parameters.flatMap((parameter) => {
      if (parameter.kind !== 'number') return [];
      const value = parameter.unit === 'probability' ? 0.29 : parameter.max;
      const entry = {
        id: 1,
        kind: 'parameterChanged',
        atMicros: 1,
        address: 'script',
        data: { name: parameter.name, value },
      };
      const sentence = world.describeEntry(entry as unknown as TraceEntry);
      return sentence?.isLabelAndValue ? [{ text: sentence.text, shown: formatParameterValue(parameter, value) }] : [];
    });
    expect(told).not.toEqual([]);
    expect(told.filter(({ text, shown }) => !text.includes(shown))).toEqual([]);
  },
);

test('a fix’s purpose is not its price', async () => {
  const { stdout } = await runCli(['fixes', '#/play?s=dead-worker&set=healthCheckMs:0']);
  expect(stdout).toContain('1 worker taken out');
  expect(stdout).not.toMatch(/But [^.]*taken out/);
});

test('“Why?” doesn’t say that nobody leads while a server that is cut off still does', async () => {
  const link = '#/play?s=kill-the-leader&set=checkQuorum:false&do=partition:leader/rest@1000';
  const { stdout } = await runCli(['why', link, '--at', '1.1s']);
  expect(stdout).toContain('no leader with a quorum?');
  expect(stdout).not.toMatch(/nobody led/i);
});

test('“Why?” blames neither the jobs nor chance in a log in which nothing succeeded', async () => {
  const { stdout } = await runCli(['fixes', 'tests/tools/log-parser/logs/sidekiq-backoff-a.log']);
  expect(stdout).toContain('3 jobs: 3 failed.');
  expect(stdout).not.toMatch(/poison|transient/i);
});

test('the result of two redrives says which one got the jobs done', () => {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'dead-letters')!;
  const { still } = getStill(facts, { scenario, evidence: undefined });
  expect(still.runs[0]!.facts.map(({ sentence }) => sentence)).toContain(
    'After the fix, the redrive at 18 s got jobs 1 and 3 done.',
  );
});
