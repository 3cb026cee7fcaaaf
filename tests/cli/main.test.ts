import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { main } from '#cli/main.ts';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { belfry, fakeCatalogue, plainInput } from '../support/fakeWorld.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-cli-'));
afterAll(() => rmSync(folder, { recursive: true }));

const writeTempFile = (name: string, content: string): string => {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
};

/** Runs the CLI on the belfry world, and returns its exit status and output. */
async function sim(line: readonly string[], { stdin = '', isTTY = false, now = (): number => 0 } = {}) {
  let stdout = '';
  let stderr = '';
  const sink = (add: (text: string) => void) => ({
    write(text: string) {
      add(text);
      return true;
    },
    once: () => {},
    isTTY,
  });
  const status = await main(line, {
    catalogue: fakeCatalogue,
    now,
    createWorker: () => createLocalWorker((id) => (id === 'belfry' ? belfry : undefined)),
    stdin: Readable.from([Buffer.from(stdin)]),
    stdout: sink((text) => {
      stdout += text;
    }),
    stderr: sink((text) => {
      stderr += text;
    }),
  });
  return { status, stdout, stderr, json: () => JSON.parse(stdout) };
}

const evening = (fields: object = {}): Scenario => {
  const checked = checkScenario({ format: 1, preset: 'evening', ...fields }, fakeCatalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
};
const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('shrink', () => {
  test('reports that there is no violation to shrink', async () => {
    const nothing = await sim(['shrink', 'evening']);
    expect([nothing.status, nothing.stdout, nothing.stderr]).toEqual([1, '', 'This run violates no guarantee.\n']);
    const { stderr } = await sim(['shrink', 'evening', '--guarantee', 'noBellCracks']);
    expect(stderr).toBe('This run does not violate noBellCracks.\n');
  });
});

const getRunJson = (scenario: ReturnType<typeof evening>, hash = false) =>
  asJson(runScenario(scenario, belfry, { hash }));

describe('run', () => {
  test('prints the result as one JSON object', async () => {
    const { status, json, stderr } = await sim(['run', 'evening']);
    expect(status).toBe(0);
    expect(stderr).toBe('');
    expect(json()).toEqual(getRunJson(evening()));
  });

  test('options change the scenario before it runs', async () => {
    const line = [
      'run',
      'evening',
      '--seed',
      '9',
      '--set',
      'bells=4',
      'crackProbability=0',
      '--hash',
      '--until-ms=8000',
    ];
    const scenario = evening({
      seed: 9,
      untilMs: 8_000,
      parameters: { bells: 4, crackProbability: 0 },
      script: evening().script.slice(0, 1),
    });
    expect((await sim(line)).json()).toEqual(getRunJson(scenario, true));
  });

  test.each([
    ['a file', async () => sim(['run', writeTempFile('evening.json', exportScenario(evening(), belfry)), '--hash'])],
    ['standard input', async () => sim(['run', '-', '--hash'], { stdin: exportScenario(evening(), belfry) })],
    ['a link', async () => sim(['run', '#/play?s=evening', '--hash'])],
    [
      'a link in a file',
      async () => sim(['run', writeTempFile('link.txt', 'https://example.org/#/play?s=evening\n'), '--hash']),
    ],
  ])('%s gives the same scenario', async (_, run) => {
    const { hash } = runScenario(evening(), belfry, { hash: true });
    expect((await run()).json().hash).toBe(hash);
  });

  test('--trace writes one line per entry, with its cause', async () => {
    const path = join(folder, 'trace.ndjson');
    expect((await sim(['run', 'evening', '--trace', path])).status).toBe(0);
    const entries = readFileSync(path, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    const expected: unknown[] = [];
    runScenario(evening(), belfry, { onEntry: (entry) => expected.push(asJson(entry)) });
    expect(entries).toEqual(expected);
    expect(Object.keys(entries[0])).toEqual(['id', 'atMicros', 'kind', 'address', 'causeId', 'data']);
  });

  test('--fail-on-broken exits with 1 only if an invariant is violated', async () => {
    const getStatus = async (probability: number, ...more: string[]) =>
      (await sim(['run', 'evening', '--set', `crackProbability=${probability}`, ...more])).status;
    expect(await getStatus(1)).toBe(0);
    expect(await getStatus(1, '--fail-on-broken')).toBe(1);
    expect(await getStatus(0, '--fail-on-broken')).toBe(0);
  });

  test.each([
    { first: 1, second: 0, status: 1 },
    { first: 0, second: 1, status: 1 },
    { first: 0, second: 0, status: 0 },
  ])('--fail-on-broken exits with $status if the sides crack $first and $second', async ({ first, second, status }) => {
    const compare = {
      first: { label: 'First', parameters: { crackProbability: first } },
      second: { label: 'Second', parameters: { crackProbability: second } },
    };
    const stdin = JSON.stringify({ format: 1, preset: 'evening', compare });
    expect(await sim(['run', '-', '--fail-on-broken'], { stdin })).toMatchObject({ status, stderr: '' });
  });
});

describe('tell', () => {
  test('prints timestamped events in order, then metrics and invariants', async () => {
    const { status, stdout } = await sim(['tell', 'evening', '--set', 'crackProbability=0']);
    expect(status).toBe(0);
    const lines = stdout.split('\n');
    expect(lines[0]).toBe('Evening bells · A belfry · seed 7');
    expect(lines).toContain('    4.000 s  bell-2 crashed');
    expect(lines).toContain('   20.000 s  The run ends.');
    expect(lines).toContain('  Heard  110');
    expect(lines).toContain('  holds     No bell cracks');
    expect(lines).toContain('  open      Everyone rings: the hour has not passed');
    const times = lines.filter((line) => / s {2}/.test(line)).map(Number.parseFloat);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.length).toBe(112);
  });

  test('prints a violated invariant with its time', async () => {
    const { stdout } = await sim(['tell', 'evening', '--set', 'crackProbability=1']);
    expect(stdout).toContain('  violated  No bell cracks at 0.100 s: a bell cracked\n');
  });
});

describe('sweep', () => {
  test('prints one line per run, in seed order, with the varied parameters', async () => {
    const { status, stdout, stderr } = await sim(['sweep', 'evening', '--seeds', '3..5', '--vary', 'bells=2,4']);
    expect(status).toBe(0);
    expect(stderr).toBe('');
    const lines = stdout
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(lines.map(({ seed, vary }) => [seed, vary.bells])).toEqual([
      [3, 2],
      [3, 4],
      [4, 2],
      [4, 4],
      [5, 2],
      [5, 4],
    ]);
    const { promises, measures } = runScenario(evening({ seed: 4, parameters: { bells: 4 } }), belfry);
    expect(lines[3]).toMatchObject(asJson({ promises, measures, hash: null }) as object);
  });

  test('uses the scenario’s seed without --seeds', async () => {
    const { stdout } = await sim(['sweep', 'evening', '--vary', 'muffled=true,false']);
    expect(
      stdout
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line).seed),
    ).toEqual([7, 7]);
  });

  test('concatenated shards equal the whole sweep', async () => {
    const line = ['sweep', 'evening', '--seeds', '1..7', '--until-ms', '2000', '--hash'];
    const whole = (await sim(line)).stdout;
    const shards = await Promise.all(
      ['1/3', '2/3', '3/3'].map(async (shard) => (await sim([...line, '--shard', shard])).stdout),
    );
    expect(shards.join('')).toBe(whole);
  });

  test('shows progress only on a TTY, and clears it at the end', async () => {
    vi.stubEnv('TERM', 'xterm');
    const line = ['sweep', 'evening', '--seeds', '1..4', '--until-ms', '500'];
    let nowMs = 0;
    const { stderr } = await sim(line, { isTTY: true, now: () => (nowMs += 1_000) });
    expect((await sim(line, { now: () => (nowMs += 1_000) })).stderr).toBe('');
    expect(stderr).toContain('\r2 of 4 runs');
    expect(stderr.endsWith('\r\u001b[K')).toBe(true);
  });

  test('--verdicts omits only the metrics', async () => {
    const line = ['sweep', 'evening', '--seeds', '1..3'];
    const parseLines = (text: string) =>
      text
        .trim()
        .split('\n')
        .map((result) => JSON.parse(result));
    const whole = parseLines((await sim(line)).stdout);
    expect(Object.keys(whole[0].measures).length).toBeGreaterThan(0);
    expect(parseLines((await sim([...line, '--verdicts'])).stdout)).toEqual(
      whole.map((result) => ({ ...result, measures: {} })),
    );
  });

  test('--fail-on-broken considers every run', async () => {
    const line = ['sweep', 'evening', '--seeds', '1..2', '--fail-on-broken', '--vary'];
    expect((await sim([...line, 'crackProbability=1,0'])).status).toBe(1);
    expect((await sim([...line, 'crackProbability=0,0.0'])).status).toBe(2);
    expect((await sim([...line, 'crackProbability=0'])).status).toBe(0);
  });

  test('a single broken run exits with 1, but only with --fail-on-broken', async () => {
    const line = ['sweep', 'evening', '--seeds', '1', '--vary', 'crackProbability=0,1'];
    expect((await sim([...line, '--fail-on-broken'])).status).toBe(1);
    expect((await sim(line)).status).toBe(0);
  });
});

describe('link and open', () => {
  test('a scenario round-trips through a link', async () => {
    const { stdout } = await sim(['link', 'evening', '--set', 'bells=5']);
    expect(stdout).toBe('#/play?s=evening&r=7&set=bells:5&e=7\n');
    const opened = await sim(['open', stdout.trim()]);
    expect(opened.stdout).toBe(exportScenario(evening({ parameters: { bells: 5 } }), belfry));
  });

  test('--base produces a full URL, which open accepts', async () => {
    const base = 'https://example.org/lockstep/';
    const { stdout } = await sim(['link', '-', '--base', base], { stdin: JSON.stringify(plainInput) });
    expect(stdout.startsWith(`${base}#/play?r=42&e=7&d=1.`)).toBe(true);
    expect((await sim(['open', stdout.trim()])).json()).toMatchObject(plainInput);
  });

  test('link preserves the view state of a link', async () => {
    const link = '#/play?s=evening&r=7&t=5000&sel=bell-2&theme=dark&e=7';
    expect((await sim(['link', link])).stdout).toBe(`${link}\n`);
    expect((await sim(['link', link, '--until-ms', '4000'])).stdout).not.toContain('t=5000');
  });

  test('warns on stderr about a long link', async () => {
    const script = Array.from({ length: 1_500 }, (_, index) => ({
      atMs: index,
      do: 'pause',
      target: 'bell-1',
      forMs: ((index * 7919) % 4999) + 1,
    }));
    const { status, stdout, stderr } = await sim(['link', '-'], { stdin: JSON.stringify({ ...plainInput, script }) });
    expect(status).toBe(0);
    expect(stdout.length).toBeGreaterThan(4_000);
    expect(stderr).toContain('A file is safer.');
  });

  test('a link from a newer version opens with a notice on stderr', async () => {
    const { status, stderr } = await sim(['open', '#/play?s=evening&e=99']);
    expect(status).toBe(0);
    expect(stderr).toContain('a newer version of Lockstep');
  });
});

describe('search', () => {
  test('prints a short run that violates the invariant, and exits with 1', async () => {
    const { status, stderr, json } = await sim([
      'search',
      'evening',
      '--guarantee',
      'noBellCracks',
      '--seeds',
      '1..50',
    ]);
    expect(status).toBe(1);
    expect(runScenario(json(), belfry).promises).toContainEqual(
      expect.objectContaining({ id: 'noBellCracks', kept: false }),
    );
    const [link] = /^#\/play\S+$/m.exec(stderr)!;
    expect((await sim(['open', link])).json()).toEqual(json());
  });

  test('reports what it tried if it finds nothing, and exits with 0', async () => {
    const line = ['search', 'evening', '--guarantee', 'noBellCracks', '--seeds', '1..3', '--set', 'crackProbability=0'];
    const { status, stdout, stderr } = await sim(line);
    expect(status).toBe(0);
    expect(stdout).toBe('');
    expect(stderr).toContain('3 runs');
  });

  test.each([
    ['saved evening', 'no command "saved"'],
    ['search evening --promise noBellCracks', 'no option "--promise"'],
  ])('refuses the removed name in `%s`', async (line, problem) => {
    expect(await sim(line.split(' '))).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(problem),
    });
  });

  test('includes the last seed of the range', async () => {
    const { status, stderr } = await sim(['search', 'evening', '--seeds', '4..4', '--set', 'crackProbability=1']);
    expect(status).toBe(1);
    expect(stderr).toMatch(/^Seed 4 violates/);
  });

  test('uses the fault interval and duration from the options', async () => {
    const line = ['search', 'evening', '--seeds', '1', '--set', 'crackProbability=0'];
    const { stderr } = await sim([...line, '--every-ms', '750', '--longest-ms', '125']);
    expect(stderr).toContain('about one every 750 ms, each for at most 125 ms');
  });
});

describe('compare', () => {
  test('shows an undecided invariant as open', async () => {
    expect((await sim(['compare', 'evening', 'morning'])).stdout).toMatch(/^Everyone rings +open +open$/m);
  });
});

describe('worlds', () => {
  test('describes everything that a scenario can refer to', async () => {
    const { status, json } = await sim(['worlds']);
    expect(status).toBe(0);
    const { worlds, presets } = json();
    expect(worlds).toHaveLength(1);
    expect(worlds[0].parameters).toEqual(asJson(belfry.parameters));
    expect(worlds[0].commands.map((command: { do: string }) => command.do)).toContain('strike');
    expect(worlds[0].commands[1]).toMatchObject({ do: 'crash', on: ['bell', 'tower'] });
    expect(worlds[0].promises.map(({ id }: { id: string }) => id)).toEqual(['noBellCracks', 'everyoneRings']);
    expect(worlds[0].measures[0]).toEqual({ id: 'heard', label: 'Heard', unit: 'count', window: 'run' });
    expect(presets.map(({ id }: { id: string }) => id)).toEqual(['evening', 'morning']);
  });
});

describe('bad input: one line on stderr, status 2, nothing on stdout', () => {
  const big = writeTempFile('big.json', '');
  truncateSync(big, 50_000_000);

  test.each<[readonly string[], string]>([
    [['rnu', 'evening'], 'there is no command "rnu". Did you mean run?'],
    [['search', 'evening', '--faults', 'crash,fire'], '--faults names "fire": expected one or more of crash, pause'],
    [['search', 'evening', '--guarantee', 'noBell'], '--guarantee is "noBell": expected noBellCracks or everyoneRings'],
    [['run'], 'SCENARIO is missing: expected a scenario of the library, a JSON file, - for standard input, or a link'],
    [['open'], 'LINK is missing'],
    [['run', 'evening', 'morning'], 'there is more than one SCENARIO (evening or morning): expected one'],
    [
      ['run', 'evenin'],
      '"evenin" is not a library scenario and not a file: expected one of them, a link, or - for standard input. Did you mean evening?',
    ],
    [['run', folder], `${folder} is a folder: expected a scenario's JSON file`],
    [['run', big], `${big} is 50000000 bytes long: expected a scenario of at most 1000000 characters`],
    [
      ['run', writeTempFile('half.json', '{"format": 1,')],
      'half.json, line 1, column 14: the text ends here: expected a key in double quotes',
    ],
    [['run', writeTempFile('deep.json', '['.repeat(10_000))], 'it is nested more than 32 deep: expected less'],
    [['run', writeTempFile('proto.json', '{"__proto__": {}}')], 'the key "__proto__" is not allowed'],
    [['run', writeTempFile('empty.json', '')], 'empty.json, line 1, column 1: it is empty: expected JSON'],
    [['run', '#/play?s=evening&r=x'], 'the link\'s r (seed) is "x": expected a whole number from 0 to 4294967295'],
    [['run', '%23/play%3Fs=nosuch'], 'this link names a scenario that doesn’t exist: "nosuch"'],
    [['run', 'evening', '--sed', '1'], 'run has no option "--sed". Did you mean --seed?'],
    [
      ['tell', 'evening', '--hash'],
      'tell has no option "--hash": expected --seed, --until-ms, --set, --hold, --stack, --short or --side',
    ],
    [['run', 'evening', '--seed'], '--seed has no value: expected one after it'],
    [['run', 'evening', '--seed', '1', '--seed', '2'], '--seed appears twice: expected it once'],
    [['run', 'evening', '--seed', '-1'], '--seed is "-1": expected a whole number from 0 to 4294967295'],
    [['run', 'evening', '--seed=1e3'], '--seed is "1e3": expected a whole number from 0 to 4294967295'],
    [
      ['run', 'evening', '--until-ms', '86400001'],
      '--until-ms is "86400001": expected a whole number from 1 to 86400000 (1 day), in milliseconds or with a unit (45s, 5m, 2h)',
    ],
    [['run', 'evening', '--set'], '--set has no value: expected name=value after it'],
    [['run', 'evening', '--set', 'bells'], '--set is "bells": expected name=value'],
    [['run', 'evening', '--set', 'bells=1', 'bells=2'], '--set names bells twice: expected it once'],
    [['run', 'evening', '--set', 'bels=1'], '--set: there is no parameter "bels" in belfry. Did you mean bells?'],
    [
      ['run', 'evening', '--set', 'crackProbability=NaN'],
      '--set: parameter crackProbability is "NaN": expected a number from 0 to 1',
    ],
    [['run', 'evening', '--set', 'bells=150'], 'the parameters make 151 processes: expected at most 128'],
    [['run', 'evening', '--hash=yes'], '--hash is "yes": expected nothing after it'],
    [
      ['run', 'evening', '--trace', folder],
      `--trace: ${folder} can't be written (EISDIR): expected the path of a file`,
    ],
    [
      ['sweep', 'evening', '--seeds', '5..1'],
      '--seeds is "5..1": expected first..last, each from 0 to 4294967295, e.g. 1..1000',
    ],
    [['sweep', 'evening', '--seeds', '1-5'], '--seeds is "1-5": expected first..last'],
    [['sweep', 'evening', '--seeds', '0..4294967295'], 'the sweep has 4294967296 runs: expected at most 1000000'],
    [['sweep', 'evening', '--shard', '5/4'], '--shard is "5/4": expected part/parts, e.g. 1/4'],
    [
      ['sweep', 'evening', '--vary', 'bells=1,x'],
      '--vary: parameter bells is "x": expected a whole number from 1 to 200',
    ],
    [['sweep', 'evening', '--vary', 'bells=1,1'], '--vary: parameter bells takes 1 twice: expected different values'],
    [
      ['link', 'evening', '--base', 'example.org'],
      '--base is "example.org": expected an address such as https://example.org/lockstep/',
    ],
    [['worlds', 'all'], 'the command worlds takes no arguments: expected worlds alone'],
  ])('%j', async (line, message) => {
    const { status, stdout, stderr } = await sim(line);
    expect(stderr).toContain(message);
    expect(stderr).toMatch(/^[^\n]+\n$/);
    expect(stdout).toBe('');
    expect(status).toBe(2);
  });

  test('stops reading an endless stdin', async () => {
    let chunkCount = 0;
    function* zeros() {
      for (;;) {
        chunkCount += 1;
        yield Buffer.alloc(1_000_000, 0x20);
      }
    }
    let stderr = '';
    const stdout = { write: () => true, once: () => {} };
    const status = await main(['run', '-'], {
      catalogue: fakeCatalogue,
      stdin: Readable.from(zeros()),
      stdout,
      stderr: {
        ...stdout,
        write(text: string) {
          stderr += text;
          return true;
        },
      },
    });
    expect([status, stderr]).toEqual([
      2,
      'standard input is too large: expected a scenario of at most 1000000 characters\n',
    ]);
    expect(chunkCount).toBeLessThan(30);
  });

  test('a file that is not valid UTF-8', async () => {
    const path = join(folder, 'bytes.json');
    writeFileSync(path, Buffer.from([0x7b, 0xff, 0xfe, 0x7d]));
    const { status, stderr } = await sim(['run', path]);
    expect([status, stderr]).toEqual([2, `${path} is not text in UTF-8 (line 1): save it with the encoding UTF-8\n`]);
  });
});
