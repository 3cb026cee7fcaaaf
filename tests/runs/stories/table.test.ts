import { describe, expect, it } from 'vitest';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { examine } from '#runs/stories/draftStory.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import { toMarkdownTable } from '#runs/stories/table/tableText.ts';
import { tabulate } from '#runs/stories/table/tabulate.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { draftWithTable } from '../../support/storyTable.ts';
import invoices from './invoices.json';
import { requestLink, requestRandomRun } from './support.ts';

const check = (story: object, rest = {}) =>
  checkScenario({ ...invoices, ...rest, story: { endMs: invoices.untilMs, ...story } }, catalogue);

function tell(story: object, rest = {}) {
  const checked = check(story, rest);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

function tabulateRequest(request: Parameters<typeof examine>[0], budget?: number) {
  const { replays, findings } = examine(request);
  return tabulate(replays, findings, { budget });
}

// The expected figures are those of `lockstep run --set`.
describe('the invoices incident', () => {
  const rows = [{ visibilityTimeoutMs: 300_000 }, { jobTimeoutMs: 10_000 }];
  const scenario = tell({ rows, removedRows: ['without:330000:0'] });
  const table = tabulateRequest(toStoryRequest(scenario));
  const getRow = (id: string) => table.rows.find((row) => row.id === id)!;

  it('has the work done and every harm as its columns, of which a phone shows three', () => {
    expect(table.columns.map(({ outcomeId }) => outcomeId)).toEqual([
      'completions',
      'duplicates',
      'deadLetters',
      'open',
    ]);
    expect(table.columns.map(({ isMain }) => isMain)).toEqual([true, true, true, false]);
  });

  it.each([
    ['actual', [302, 68, 12, 497]],
    ['without:120000:0', [150, 28, 4, 649]],
    ['own:0', [370, 0, 0, 429]],
    ['fix:heartbeat', [370, 0, 0, 429]],
    ['fix:idempotent:on', [302, 0, 12, 497]],
    ['own:1', [190, 0, 606, 3]],
  ])('has the row %s', (id, amounts) => expect(getRow(id).cells.map(({ amount }) => amount)).toEqual(amounts));

  it('renews every 10 s, and leaves the team’s timeout of 30 s alone', () => {
    const added = getRow('fix:heartbeat').run.script.filter(
      (entry) => !scenario.script.some(({ atMs }) => atMs === entry.atMs),
    );
    expect(added).toMatchObject([{ parameter: 'heartbeatMs', value: 10_000 }]);
    expect(table.offers.map(({ changes }) => Object.keys(changes))).toContainEqual(['heartbeatMs']);
  });

  it('marks clear differences, but not a backlog that has only become dead letters', () => {
    const getMarks = (id: string) => getRow(id).cells.map(({ mark }) => mark);
    expect(getMarks('own:1')).toEqual(['worse', 'better', 'worse', undefined]);
    expect(getMarks('without:120000:0').slice(0, 2)).toEqual(['worse', 'better']);
    expect(getMarks('actual').filter(Boolean)).toEqual([]);
  });

  it('lacks the row that its author has removed', () => {
    expect(table.rows.filter(({ kind }) => kind === 'without').map(({ id }) => id)).toEqual([
      'without:30000:0',
      'without:120000:0',
    ]);
  });

  it('carries its rows in a link that an earlier release calls too new', () => {
    const link = writeLink(scenario, {}, catalogue)!;
    expect(link).toContain('&d=6.');
    expect(readLink(link, catalogue)).toMatchObject({ value: { scenario: { story: scenario.story } } });
  });

  it('is a Markdown table, in which a name stays text', () => {
    const named = { ...table, rows: [{ ...table.rows[0]!, label: 'a | <b>' }] };
    expect(toMarkdownTable(named).split('\n')).toContain('| a \\| \\<b\\> | 302 | 68 | 12 | 497 |');
  });
});

it.each([
  [[{ visibilityTimeout: 1 }], 'story.rows[0]'],
  [[{ idempotent: true }, { workers: -1 }], 'story.rows[1]'],
  [[{}], 'story.rows[0]'],
  [Array(7).fill({ idempotent: true }), 'story.rows'],
])('refuses the rows %j', (rows, where) => {
  expect(check({ rows })).toMatchObject({ ok: false, problem: { where } });
});

it('names the rows that its budget doesn’t allow, but keeps an author’s, and those that the story has played', () => {
  const request = requestLink('#/story?s=sandbox-retries&r=3&do=outage@9000.001&e=7');
  const scenario = { ...request.scenario, story: { endMs: 29_000, rows: [{ workers: 2 }] } };
  const { rows, skipped } = tabulateRequest({ ...request, scenario }, 0);
  expect(skipped.map(({ id }) => id)).toEqual(['fix:retry:requeue']);
  expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(['actual', 'own:0', 'fix:backoff']));
});

it('keeps a fault that came at the same instant as a setting which a row replaces', () => {
  const request = requestLink(
    '#/story?s=sandbox-slow-store&do=set:dependencyMs=4000@9000,set:workers=6@9000&t=20000&e=7',
  );
  const scenario = { ...request.scenario, story: { endMs: 20_000, rows: [{ workers: 8 }] } };
  const { run } = tabulateRequest({ ...request, scenario }).rows.find(({ kind }) => kind === 'own')!;
  expect(run).toMatchObject({ parameters: { workers: 8 }, script: [{ parameter: 'dependencyMs', value: 4_000 }] });
});

it('doesn’t mark a harm as better if it’s only postponed within the story', () => {
  const { rows } = draftWithTable(requestLink('#/story?s=sandbox-retries&r=3&do=outage@9000.001&e=7'));
  expect(rows.find(({ fixId }) => fixId === 'backoff')).toMatchObject({ amount: 0, mark: undefined });
});

it('drafts at most eight rows, and groups the minor actions', () => {
  const { rows } = tabulateRequest(requestRandomRun('sandbox-retries', 1, 14, 2));
  expect(rows.length).toBeLessThanOrEqual(8);
  expect(rows.map(({ id }) => id)).toContain('without:others');
});

it('has a row for the one of two equal actions that had an effect', () => {
  const { rows } = tabulateRequest(
    requestLink('#/story?s=sandbox-retries&do=crash:worker-1@9000,crash:worker-1@9000&t=12000&e=7'),
  );
  expect(rows.filter(({ kind }) => kind === 'without')).toHaveLength(1);
});

describe('a story whose work has stopped', () => {
  const listFixIds = (link: string) =>
    tabulateRequest(requestLink(link))
      .rows.filter(({ kind }) => kind === 'fix')
      .map(({ fixId }) => fixId);

  // Until about 25 s, too few page views have run out of retries to be the story's harm.
  it.each([13_000, 16_000, 20_000])('drafts the fixes that keep the site up, if it ends at %i ms', (endMs) => {
    const fixIds = listFixIds(`#/story?s=sandbox-web-app&r=7&do=slow:payments;100@6000&t=${endMs}`);
    expect(fixIds).toEqual(expect.arrayContaining(['bulkhead', 'circuit-breaker', 'async-waiting']));
    expect(fixIds).not.toContain('larger-database');
  });
});
