import { expect, test } from 'vitest';
import { catalogue } from '#worlds/registry/library.ts';
import { runCli } from '../support/runCli.ts';

const getIds = (table: string) =>
  table
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((line) => line.split(' ')[0]);

test('lists every scenario on one line, and as JSON', async () => {
  const listed: { id: string }[] = JSON.parse((await runCli(['scenarios', '--json'])).stdout);
  expect(new Set(listed)).toEqual(
    new Set(catalogue.presets.map(({ preset, world, title }) => ({ id: preset, world, title }))),
  );
  expect(getIds((await runCli(['scenarios'])).stdout)).toEqual(listed.map(({ id }) => id));
});

test.each(catalogue.worlds)('lists only the scenarios of $id', async ({ id }) => {
  const ids = catalogue.presets.filter(({ world }) => world === id).map(({ preset }) => preset);
  expect(getIds((await runCli(['scenarios', id])).stdout)).toEqual(ids);
});

test.each(['naive', 'streams work-queue'])('refuses the world "%s"', async (operands) => {
  expect(await runCli(['scenarios', ...operands.split(' ')])).toMatchObject({ status: 2, stdout: '' });
});

const file = (fields: object) => ({ args: ['-'], stdin: JSON.stringify({ format: 1, preset: 'naive', ...fields }) });
const side = (fields: object) => file({ compare: { first: { label: 'A' }, second: { label: 'B', ...fields } } });

type Place = (name: string) => { readonly args: readonly string[]; readonly stdin?: string };

const SCENARIO_PLACES: readonly Place[] = [
  (id) => ({ args: [id] }),
  (id) => ({ args: [`#/play?s=${id}`] }),
  (id) => ({ args: [`#/play?s=naive&vs=${id}`] }),
  (id) => file({ preset: id }),
  (id) => file({ pair: [id] }),
  (id) => side({ preset: id }),
];
const PARAMETER_PLACES: readonly Place[] = [
  (name) => ({ args: ['naive', '--set', `${name}=1`] }),
  (name) => ({ args: ['naive', '--hold', name] }),
  (name) => ({ args: [`#/play?s=naive&set=${name}:1`] }),
  (name) => ({ args: [`#/play?s=naive&do=set:${name}=1@5`] }),
  (name) => file({ parameters: { [name]: 1 } }),
  (name) => file({ script: [{ atMs: 1, do: 'set', parameter: name, value: 1 }] }),
  (name) => side({ parameters: { [name]: 1 } }),
];

test.each([
  { command: 'scenarios', places: SCENARIO_PLACES, typo: 'naivee' },
  { command: 'settings', places: PARAMETER_PLACES, typo: 'workerz' },
])('an unknown name without a close match points to $command', async ({ command, places, typo }) => {
  for (const place of places)
    for (const name of ['nothinglikeit', typo]) {
      const { args, stdin } = place(name);
      const { status, stderr } = await runCli(['run', ...args], stdin);
      expect([status, stderr.includes(`"${command}"`)], stderr).toEqual([2, name !== typo]);
    }
});
