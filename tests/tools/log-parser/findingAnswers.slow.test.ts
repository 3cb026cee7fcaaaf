import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { listFindings } from '#cli/logOverview.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { linkTo } from '#engine/simulation/scenarios/linkPacking.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { explain } from '#runs/analysis/explain.ts';
import { findFixes, toBaseRun } from '#runs/analysis/fixes/findFixes.ts';
import { summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { createScenarioFromLog, importLog } from '#tools/log-parser/index.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { RECORDED_REASON } from '#worlds/work-queue/model/protocol/asRecorded.ts';
import { runCli } from '../../support/runCli.ts';

const world = getWorld('work-queue')!;

/** A log's scenario, as the recipient of its link gets it. */
function share(file: string, keepNames = false) {
  const imported = importLog(readFileSync(new URL(`diagnoses/${file}`, import.meta.url)));
  if (!imported.ok) throw new Error(imported.problem.sentence);
  const checked = checkScenario(createScenarioFromLog(imported.played, imported.settings, { keepNames }), catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const opened = readLink(linkTo(checked.value, {}, catalogue)!, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  return opened.value.scenario;
}

describe.each([
  { file: 'ran-twice.csv', id: 'visibility-too-short', kept: null, names: /m2/ },
  { file: 'ran-twice-laravel.log', id: 'visibility-too-short', kept: null, names: /"41"/ },
  { file: 'one-class-fails.log', id: 'poison-message', kept: true, names: /LabelJob|too wide|3f1f65a8/ },
  { file: 'pushed-back.log', id: 'killed-mid-job', kept: true, names: /2d1634b4/ },
])('$file', ({ file, id, kept, names }) => {
  test('both questions name only the finding’s failure', () => {
    const scenario = share(file);
    const atMicros = scenario.untilMs * 1_000;
    const [report] = findFixes(summarizeRun(scenario, world));
    const answer = [...explain(scenario, world, { about: { kind: 'run' }, atMicros, knownMicros: atMicros })].at(-1);
    const pageId = `work-queue/${id}`;
    expect(report!.failures.flatMap(({ failure }) => failure ?? [])).toMatchObject([{ id, pageId }]);
    expect(answer!.failures).toEqual(report!.failures);
    expect(listFindings(scenario)).toMatchObject([{ page: `#/failures/${pageId}` }]);
  });

  test('“No duplicate effects” is undecided only if a job ran twice', () => {
    const { promises } = runScenario(share(file), world);
    expect(promises.find((promise) => promise.id === 'eachJobTakesEffectOnce')!.kept).toBe(kept);
  });

  test('a link has names only on request', () => {
    expect(JSON.stringify(share(file))).not.toMatch(names);
    expect(JSON.stringify(listFindings(share(file, true)))).toMatch(names);
  });
});

test('a completed run is never replayed as the log’s failure', () => {
  expect(JSON.stringify(summarizeRun(share('ran-twice.csv'), world).recorded.entries)).not.toContain(RECORDED_REASON);
  expect(runScenario(share('ran-twice.csv'), world).measures).toMatchObject({ attempts: 12, failures: 0 });
});

test.each([
  { findings: 'none' },
  { findings: [{ kind: 'constructor', jobCount: 1 }] },
  { findings: [{ kind: 'completedTwice', jobCount: 1 }] },
  { findings: [{ kind: 'interruptedByShutdown', jobCount: 1, exampleId: 5 }] },
])('refuses %j', (invalid) => {
  const scenario = share('ran-twice.csv');
  const start = { ...(scenario.start as object), ...invalid };
  expect(checkScenario({ ...scenario, start }, catalogue)).toMatchObject({ ok: false, problem: { where: 'start' } });
});

test('the simulation loses all six jobs of the failing class, as the log does', () => {
  expect(toBaseRun(summarizeRun(share('one-class-fails.log'), world)).amounts.get('lost')).toBe(6);
});

test.each(['no-end-idle.csv', 'no-end-backlog.csv'])('an assumed crash gets no advice: %s', (file) => {
  const [report] = findFixes(summarizeRun(share(file), world));
  expect(report!.failures).toEqual([]);
});

test('the command line’s links have a class’s name and error only on request', async () => {
  const log = 'tests/tools/log-parser/diagnoses/one-class-fails.log';
  const print = async (...args: string[]) => (await runCli(args)).stdout.trim();
  const opened = await print('open', await print('link', log));
  expect(opened).toContain('classNeverSucceeds');
  expect(opened).not.toMatch(/LabelJob|label too wide/);
  expect(await print('open', await print('link', log, '--keep-names'))).toMatch(/LabelJob/);
});
