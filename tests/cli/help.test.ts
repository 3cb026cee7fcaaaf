import { readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { expect, test, vi } from 'vitest';
import { detectCommandPrefix } from '#cli/commandPrefix.ts';
import { COMMAND_NAMES, COMMAND_TABLE } from '#cli/commandTable.ts';
import { main } from '#cli/main.ts';
import { parseCommandArgs } from '#cli/options.ts';
import { packageCommand } from '#common/package/packageCommand.ts';

async function print(line: string, { commandPrefix = 'lockstep', isTTY = false } = {}): Promise<string> {
  let output = '';
  const write = (text: string) => {
    output += text;
    return true;
  };
  const stdout = { write, once() {}, isTTY };
  expect(await main(line.split(' ').filter(Boolean), { stdout, commandPrefix, servesPage: true })).toBe(0);
  return output;
}

test.each(['', 'help', '--help', '-h', 'help -h', 'naive --help'])(
  '"%s" lists each command once, within 80 columns',
  async (line) => {
    const text = await print(line);
    for (const name of COMMAND_NAMES) expect(text.split(`\n  ${name} `), name).toHaveLength(2);
    expect(text).not.toMatch(/.{81}|npx/);
  },
);

test.each(COMMAND_NAMES)('%s has its own page, within 80 columns', async (name) => {
  const page = await print(`help ${name}`);
  expect(page).toMatch(new RegExp(`Usage:\n  lockstep ${name}.*Options:.*Exit status:.*Example`, 's'));
  for (const option of ['-h', '--help', 'x --seed -h']) expect(await print(`${name} ${option}`)).toBe(page);
  const throughNpx = await print(`help ${name}`, { commandPrefix: packageCommand });
  expect(throughNpx).toContain(`${packageCommand} ${name}`);
  expect(throughNpx).not.toMatch(/.{81}/);
});

test('--version prints the version of the package', async () => {
  expect(await print('--version')).toBe(`lockstep ${JSON.parse(readFileSync('package.json', 'utf8')).version}\n`);
});

test.each([
  ['run naive --json', 'run naive'],
  ['open naive --json', 'open naive'],
])('%s is the same as %s', async (line, other) => {
  expect(await print(line)).toBe(await print(other));
});

test('no option takes the next option as its value', () => {
  for (const [name, { options }] of Object.entries(COMMAND_TABLE))
    for (const [option, value] of Object.keys(options).map((signature) => signature.split(' ')))
      if (value)
        expect(parseCommandArgs([option!, '--json'], name, options)).toMatchObject({ problem: { where: option } });
});

test.each([
  ['--trace -', '-'],
  ['--trace -1', '-1'],
  ['--trace=--json', '--json'],
])('%s has a value', (line, value) => {
  const args = parseCommandArgs(line.split(' '), 'run', COMMAND_TABLE.run.options);
  expect(args.ok && args.value.values.get('--trace')).toBe(value);
});

test.each([
  ['usr/lib', {}, 'lockstep'],
  ['usr/lib', { npm_command: 'exec', npm_lifecycle_script: 'nodemon' }, 'lockstep'],
  ['project', { npm_command: 'exec', npm_lifecycle_script: 'lockstep' }, 'npx --no-install lockstep'],
  ['project', { npm_command: 'exec', npm_lifecycle_script: "'lockstep'" }, 'npx --no-install lockstep'],
  ['C:/npm-cache/_npx/1a', {}, packageCommand],
])('in %s with %j, the command calls itself %s', (folder, env, prefix) => {
  expect(detectCommandPrefix(`file:///${folder}/node_modules/lockstep/terminal/lockstep.mjs`, env)).toBe(prefix);
});

test.each([
  ['tell naive', undefined, 'xterm', true],
  ['compare naive naive', '', 'xterm', true],
  ['tell naive', '0', 'xterm', false],
  ['tell naive', undefined, 'dumb', false],
  ['run naive', undefined, 'xterm', false],
])('%s with NO_COLOR=%s and TERM=%s has colours: %s', async (line, noColor, term, hasColor) => {
  vi.stubEnv('NO_COLOR', noColor);
  vi.stubEnv('TERM', term);
  const text = await print(line, { isTTY: true });
  for (const verdict of ['\u001b[31mviolated', '\u001b[32mholds']) expect(text.includes(verdict)).toBe(hasColor);
  expect(hasColor ? stripVTControlCharacters(text) : text).toBe(await print(line));
});

test.each([
  { line: 'list', status: 2, pointer: '--help' },
  { line: 'help chek', status: 0, pointer: 'check' },
  { line: '-v', status: 2, pointer: '--version' },
  { line: 'version', status: 2, pointer: '--version' },
  { line: '--json why naive', status: 2, pointer: 'a command' },
  { line: 'run naive --trace no-such/trace.jsonl', status: 2, pointer: 'folder' },
  { line: 'run nothing-like-it', status: 2, pointer: '"scenarios"' },
  { line: 'run naive --set nothingLikeIt=6', status: 2, pointer: '"settings"' },
])('the error for “$line” points to $pointer', async ({ line, status, pointer }) => {
  const stdout = { write: () => true, once() {} };
  const stderr = { ...stdout, write: vi.fn(stdout.write) };
  expect(await main(line.split(' '), { stdout, stderr })).toBe(status);
  expect(stderr.write).toHaveBeenCalledWith(expect.stringContaining(pointer));
});
