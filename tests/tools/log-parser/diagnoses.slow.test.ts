import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { findFixes, toBaseRun } from '#runs/analysis/fixes/findFixes.ts';
import { describeLogMismatch, findHiddenSlowJob } from '#runs/analysis/fixes/simulatedLog.ts';
import { getHarms, summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { findSuspects } from '#runs/analysis/fixes/suspects.ts';
import { createScenarioFromLog, importLog } from '#tools/log-parser/index.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { at } from './parsedLog.ts';

/* From a log to its diagnosis. The files in `diagnoses/` were written in the shapes of logs that people have posted. */

const HOUR_MS = 3_600_000;
const readCase = (name: string) => readFileSync(new URL(`diagnoses/${name}`, import.meta.url), 'utf8');

function diagnose(text: string) {
  const imported = importLog(text);
  if (!imported.ok) throw new Error(imported.problem.sentence);
  const { played, settings } = imported;
  const checked = checkScenario(createScenarioFromLog(played, settings) as never, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const run = summarizeRun(checked.value, getWorld('work-queue')!);
  const [report] = findFixes(run);
  const diagnosis = report?.failures[0];
  return {
    ...imported,
    run,
    violatedIds: run.violatedIds,
    diagnosis,
    fixIds: diagnosis?.fixes.map(({ id }) => id),
  };
}

type Attempt = readonly [job: string, startMs: number, error?: string];

/** Twelve attempts, `stepMs` apart. */
const series = (prefix: string, fromMs: number, stepMs: number, error?: string): Attempt[] =>
  Array.from({ length: 12 }, (_, index) => [`${prefix}${index}`, fromMs + index * stepMs, error]);

/** Jobs succeed before and after the given attempts, which lie between 30 s and `resumeMs`. */
function createCsv(attempts: readonly Attempt[], resumeMs = 55_000): string {
  const rows = [...series('a', 0, 2_000), ...attempts, ...series('z', resumeMs, 2_000)].map(([job, startMs, error]) =>
    [job, at(startMs + 1), at(startMs + 11), error === undefined ? 'done' : 'failed', error].join(),
  );
  return ['job_id,started_at,finished_at,status,error', ...rows].join('\n');
}

describe('a retry that is due after the log ends', () => {
  test('loses no job', () => {
    const { played, violatedIds, givenUpCount } = diagnose(readCase('pending-retry.log'));
    expect(played.jobs.filter(({ nextRetry }) => nextRetry === 'announced')).toHaveLength(2);
    expect({ violatedIds, givenUpCount }).toEqual({ violatedIds: [], givenUpCount: 0 });
  });

  test('doesn’t hide a job that was given up', () => {
    const { violatedIds, givenUpCount } = diagnose(
      readCase('pending-retry.log').replace('"retry":true', '"retry":false'),
    );
    expect({ violatedIds, givenUpCount }).toEqual({ violatedIds: ['noJobLost'], givenUpCount: 1 });
  });

  test('stays pending if the log is cut to an hour', () => {
    const { played, violatedIds } = diagnose(createCsv([['b', 30_000, 'will retry in 2 days']], 30 * HOUR_MS));
    expect(played.jobs.at(-1)).toMatchObject({ name: 'b', nextRetry: 'announced' });
    expect(violatedIds).toEqual([]);
  });
});

describe('a burst of failures', () => {
  test('is no outage if it is over within a second, and gets no fix', () => {
    const { played, fixIds } = diagnose(createCsv(series('b', 30_000, 20, 'boom')));
    expect(played).toMatchObject({ outages: [], bursts: [{ cause: 'tooShort' }] });
    expect(fixIds).toEqual([]);
  });

  test('is no outage if its jobs fail again after others have succeeded', () => {
    const attempts = [
      ...series('b', 30_000, 500, 'boom'),
      ...series('c', 37_000, 500),
      ...series('b', 44_000, 500, 'boom'),
    ];
    expect(diagnose(createCsv(attempts)).played.outages).toEqual([]);
  });

  test.each(['connection refused', 'RecordNotFound'])('is an outage if retries succeed after “%s”', (error) => {
    const retries = series('b', 54_000, 50).slice(-3);
    const { played } = diagnose(createCsv([...series('b', 30_000, 2_000, error), ...retries]));
    expect(played.bursts).toMatchObject([{ cause: 'outage', evidence: { hasRecovered: true } }]);
  });

  test.each(['connection refused', 'ValidationError: no address', 'boom'])(
    'gets no advice if nothing is retried after “%s”',
    (error) => {
      const { diagnosis } = diagnose(createCsv(series('b', 30_000, 2_000, error)));
      expect(diagnosis).toMatchObject({ failure: undefined, advice: undefined, fixes: [] });
    },
  );
});

describe('an outage beside a silence', () => {
  test('lasts as long as the log shows', () => {
    const { played, overview } = diagnose(readCase('outage-in-silence.csv'));
    expect(played.bursts).toMatchObject([{ evidence: { durationMs: 19_000, silenceAfterMs: 5 * HOUR_MS - 59_000 } }]);
    expect(played.outages[0]!.toMs - played.outages[0]!.fromMs).toBeLessThan(25_000);
    expect(overview.notes[0]).toContain('09:00:59');
  });

  test('reports a silence between its failures', () => {
    const attempts = [...series('b', 30_000, 1_000, 'timeout'), ...series('c', HOUR_MS, 1_000, 'timeout')];
    const { overview } = diagnose(createCsv(attempts, HOUR_MS + 12_000));
    expect(overview.notes[0]).toMatch(/59 min[^.]*assume/);
  });
});

describe('the simulation of a log', () => {
  const outage = series('b', 30_000, 2_000, 'connection refused');

  test('loses the first job of an outage too, although it starts that job earlier', () => {
    const rows = [...series('a', 0, 2_000), ...outage, ...series('z', 55_000, 2_000)].map(([job, arrivalMs, error]) =>
      [job, at(arrivalMs), at(arrivalMs + 10), at(arrivalMs + 410), error ? 'failed' : 'done', error].join(),
    );
    const { run } = diagnose(['job_id,enqueued_at,started_at,finished_at,status,error', ...rows].join('\n'));
    expect([run, toBaseRun(run)].map(({ amounts }) => amounts.get('lost'))).toEqual([12, 12]);
  });

  test('is mentioned only if it loses another number of jobs', () => {
    const { run } = diagnose(createCsv(outage));
    const lost = getHarms(run.world, run.scenario).find(({ id }) => id === 'lost')!;
    expect(describeLogMismatch(lost, run, toBaseRun(run))).toHaveLength(0);
    expect(describeLogMismatch(lost, run, { ...run, amounts: new Map([['lost', 11]]) })).toHaveLength(1);
  });

  test('doesn’t present its outage as a change of a setting', () => {
    const { run } = diagnose(createCsv(outage));
    expect(findSuspects(toBaseRun(run)).faults).toMatchObject([{ text: expect.stringMatching(/assum/) }]);
  });

  test('gets a longer backoff if some of an outage’s jobs succeeded on a retry', () => {
    const retries = outage.map(
      ([job, startMs, error], index): Attempt => [job, startMs + 7_000, index < 8 ? error : undefined],
    );
    const { diagnosis, fixIds } = diagnose(createCsv([...outage, ...retries], 62_000));
    expect({ id: diagnosis?.failure?.id, fixIds }).toEqual({ id: 'backoff-too-short', fixIds: ['backoff'] });
  });

  test('finds a slow job that the percentile hides', () => {
    const { run } = diagnose(
      createCsv([
        ['b', 30_000, 'timeout'],
        ['b', 630_000],
      ]),
    );
    const percentile = getHarms(run.world, run.scenario).find(({ statistic }) => statistic === 'percentile')!;
    expect(findHiddenSlowJob(percentile, run)).toEqual({ durationMs: expect.closeTo(600_000, -3), isFinished: true });
    const cut = summarizeRun({ ...run.scenario, untilMs: 330_000 }, run.world);
    expect(findHiddenSlowJob(percentile, cut)).toEqual({ durationMs: expect.closeTo(300_000, -3), isFinished: false });
  });
});

test('a crash is marked as assumed, and gets no advice', () => {
  const rows = ['b', 'b'].map((job, index) => [
    job,
    at(30_000 + index * 60_000),
    index ? at(90_010) : '',
    index ? 'done' : '',
    '',
  ]);
  const { played, overview, diagnosis } = diagnose([createCsv([], 100_000), ...rows].join('\n'));
  expect(played.lostWorkers).toHaveLength(1);
  expect(overview.notes).toContainEqual(expect.stringMatching(/assume.*crash/));
  expect(diagnosis).toBeUndefined();
});

test('successes are marked as assumed if no column has an outcome', () => {
  const { overview } = diagnose(`job_id,started_at,finished_at\n1,${at(0)},${at(100)}`);
  expect(overview.notes).toContainEqual(expect.stringMatching(/assume.*succeeded/));
});
