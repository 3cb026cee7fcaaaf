import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type ImportedLog, importLog } from '#tools/log-parser/importLog.ts';
import { createScenarioFromLog } from '#tools/log-parser/replay/scenario.ts';
import { toShareableScenario } from '#tools/log-parser/replay/shareableScenario.ts';

const log = importLog(readFileSync('tests/tools/log-parser/diagnoses/one-class-fails.log')) as ImportedLog;
const scenario = createScenarioFromLog(log.played, log.settings, { keepNames: true });

test('a shared replay has the log’s ids, classes and errors only on request', () => {
  const { findings } = scenario.start as { findings: { exampleId: string; jobClass: string; error: string }[] };
  const { exampleId, jobClass, error } = findings[0]!;
  const quotes = [exampleId, jobClass, error];
  const listShared = (keepNames: boolean) =>
    quotes.filter((text) => JSON.stringify(toShareableScenario(scenario, keepNames)).includes(JSON.stringify(text)));
  expect(listShared(true)).toEqual(quotes);
  expect(listShared(false)).toEqual([]);
});

test('a text in a field that nobody has listed is dropped, and a number stays', () => {
  const start = { added: { host: 'db-7.internal', hosts: ['db-8.internal'], count: 2 } };
  expect(toShareableScenario({ ...scenario, start }, false).start).toEqual({ added: { hosts: [], count: 2 } });
});
