import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { WhySubject } from '#engine/narration/why.ts';
import { getErrorGroups } from '#engine/simulation/log-evidence/errorGroup.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { linkTo } from '#engine/simulation/scenarios/linkPacking.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { findFixes, toBaseRun } from '#runs/analysis/fixes/findFixes.ts';
import { listLogTexts } from '#runs/analysis/fixes/logFindings.ts';
import { summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { createScenarioFromLog, importLog } from '#tools/log-parser/index.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { runCli } from '../../support/runCli.ts';
import { createAttemptsCsv } from './parsedLog.ts';

const world = getWorld('work-queue')!;
const readCase = (name: string) => readFileSync(new URL(`diagnoses/${name}`, import.meta.url), 'utf8');

function open(scenario: object): Scenario {
  const checked = checkScenario(scenario as never, catalogue);
  const opened = checked.ok ? readLink(linkTo(checked.value, {}, catalogue)!, catalogue) : checked;
  if (!opened.ok) throw new Error(opened.problem.sentence);
  return opened.value.scenario;
}

/** A log's scenario, as the recipient of its link gets it. */
function share(text: string, keepNames = false): Scenario {
  const imported = importLog(text);
  if (!imported.ok) throw new Error(imported.problem.sentence);
  return open(createScenarioFromLog(imported.played, imported.settings, { keepNames }));
}

const diagnose = (scenario: Scenario) => [...findFixes(summarizeRun(scenario, world))][0]!.failures;

function ask(scenario: Scenario, about: WhySubject) {
  const atMicros = scenario.untilMs * 1_000;
  return [...explain(scenario, world, { about, atMicros, knownMicros: atMicros })].at(-1)!;
}

describe.each([
  { name: 'same-bug-every-retry.log' },
  { name: 'transient-called-permanent.csv' },
  { name: 'php-fatal.log' },
  { name: 'outage-in-silence.csv' },
  { name: 'broker-down.log', id: 'broker-outage' },
  { name: 'bad jobs among good ones', jobs: 'd fff d fff d d' },
  { name: 'a class that is never retried', jobs: 'd F d F d F d d' },
  { name: 'an outage that doesn’t end', jobs: `${'d '.repeat(12)}${'fff '.repeat(8)}fff` },
])('$name', ({ name, jobs, id }) => {
  test('every answer has what the log shows, and no fix', () => {
    const scenario = share(jobs ? createAttemptsCsv(jobs) : readCase(name));
    const facts = listLogTexts(scenario).map(({ fact }) => fact);
    const answer = ask(scenario, { kind: 'run' });
    expect(answer.steps.map(({ text }) => text)).toEqual(facts);
    for (const failures of [diagnose(scenario), answer.failures!]) {
      expect(failures).toMatchObject([{ harm: facts.join(' '), fixes: [], foldedFixes: [] }]);
      expect(failures[0]!.failure?.id).toBe(id);
    }
  });
});

test('a question about a job begins with the class of its own error', () => {
  const scenario = share(createAttemptsCsv('d fff d fff d g d'));
  const { fact } = listLogTexts(scenario).find(({ evidence }) => evidence === 'unknown')!;
  const { steps, failures } = ask(scenario, { kind: 'job', id: 6 });
  expect(steps[0]!.text).toBe(fact);
  expect(failures![0]!.harm).toBe(fact);
});

test('a fix counts only the jobs whose error other jobs recovered from', () => {
  const withOneAttempt = (scenario: Scenario) => ({
    ...scenario,
    parameters: { ...scenario.parameters, maxAttempts: 1 },
  });
  const findOutcome = (jobs: string) =>
    diagnose(withOneAttempt(share(createAttemptsCsv(`${'fd d '.repeat(6)}f d f d ${jobs} d`))))
      .flatMap(({ fixes }) => fixes)
      .find(({ id }) => id === 'more-attempts')?.outcome;
  expect([findOutcome('f'), findOutcome('g')]).toEqual(['ends', 'helps']);
});

test('a link has each group’s class and counts, and its text only on request', async () => {
  const log = readCase('same-bug-every-retry.log');
  const { error, ...counts } = getErrorGroups(share(log, true))[0]!;
  expect(error).toContain('NameError');
  expect(getErrorGroups(share(log))).toEqual([counts]);

  const print = async (...args: string[]) => (await runCli(args)).stdout.trim();
  const file = 'tests/tools/log-parser/diagnoses/same-bug-every-retry.log';
  expect(await print('open', await print('link', file))).not.toContain('NameError');
  expect(await print('tell', file, '--short')).toMatch(/^.*NameError/);
});

describe('a stored log', () => {
  const getScenario = () => share(readCase('transient-called-permanent.csv'));
  const getRecord = ({ start }: Scenario) => (start as { record: { evidence: string } }).record;

  test.each([
    { change: { evidence: 'constructor' } },
    { change: { jobCount: -1 } },
    { change: { recoveredCount: 4 } },
    { change: { burstMs: '1' } },
    { change: { note: 1 } },
    { change: { error: 'x'.repeat(201) } },
    { count: 10 },
    { column: 'x'.repeat(20) },
    { column: '?' },
  ])('is refused with %j', ({ change, count = 1, column }) => {
    const scenario = getScenario();
    const errorGroups = Array(count).fill({ ...getErrorGroups(scenario)[0], ...change });
    const record = { ...getRecord(scenario), ...(column && { evidence: column }) };
    const checked = checkScenario({ ...scenario, start: { record, errorGroups } }, catalogue);
    expect(checked).toMatchObject({ ok: false, problem: { where: 'start' } });
  });

  test('from an earlier release still repeats the failures that it calls permanent', () => {
    const scenario = getScenario();
    const { evidence, ...record } = getRecord(scenario);
    const parameters = { ...scenario.parameters, maxAttempts: 3, maxReceiveCount: 0 };
    const countLost = (start: object) =>
      toBaseRun(summarizeRun(open({ ...scenario, parameters, start }), world)).amounts.get('lost');
    expect(countLost({ record: { ...record, permanent: evidence.replaceAll('?', '!') } })).toBe(3);
    expect(countLost({ record })).toBe(0);
  });
});
