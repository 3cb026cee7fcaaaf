import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { columnRoleLabels, createScenarioFromLog, inferSettings, readLog } from '#tools/log-parser/index.ts';
import { findExcerpt } from '#tools/log-parser/replay/worstHour.ts';
import { catalogue } from '#worlds/registry/library.ts';

/** A parsed log must give a valid scenario; a failure must be one short line. Returns whether the file parsed. */
function expectValidResult(file: string | Uint8Array, choices = {}): boolean {
  const answer = readLog(file, choices);
  if (!answer.ok) {
    expect(answer.problem.sentence).toMatch(/^.{10,400}[.?]$/);
    return false;
  }
  const log = findExcerpt(answer.log)?.log ?? answer.log;
  const checked = checkScenario(createScenarioFromLog(log, inferSettings(answer.log)) as never, catalogue);
  expect(checked.ok ? '' : checked.problem.sentence).toBe('');
  return true;
}

const FOLDER = join(import.meta.dirname, '../../cases/own');
const FILES = readdirSync(FOLDER)
  .filter((name) => name.includes('.'))
  .map((name) => readFileSync(join(FOLDER, name)).subarray(0, 6_000));

/** Part of a file is removed or overwritten. */
const corrupted = fc
  .record({
    file: fc.constantFrom(...FILES),
    at: fc.nat(6_000),
    length: fc.oneof(fc.nat(30), fc.nat(3_000)),
    instead: fc.oneof(
      fc.constantFrom('', '"', '\n', '{', ',', '\0', '9'.repeat(30), '-1', 'null', '__proto__'),
      fc.string({ unit: 'binary' }),
    ),
  })
  .map(({ file, at, length, instead }) =>
    Buffer.concat([file.subarray(0, at), Buffer.from(instead), file.subarray(at + length)]),
  );

test('a corrupted file is parsed or rejected, without throwing', async () => {
  await fc.assert(
    fc.property(corrupted, (file) => void expectValidResult(file)),
    { numRuns: 500 },
  );
});

const NAMES = 'job attempt created_at started_at finished_at duration_ms worker status error event time'.split(' ');
const INVALID_CELLS = ['', 'null', '-5', '9'.repeat(30), '0001-01-01 00:00:00', '{"a":1}', '1e9', '#####'];

/** A row for an attempt or an event. Some have an invalid cell, or times out of order. */
const row = fc
  .record({
    times: fc.array(fc.nat(3_000_000), { minLength: 4, maxLength: 4 }),
    isInOrder: fc.nat(50),
    few: fc.array(fc.nat(3), { minLength: 6, maxLength: 6 }),
    strangeAt: fc.nat(300),
    strange: fc.constantFrom(...INVALID_CELLS),
  })
  .map(({ times, isInOrder, few, strangeAt, strange }) => {
    const ordered = isInOrder > 0 ? times.toSorted((a, b) => a - b) : times;
    const [created, started, finished, time] = ordered.map((ms) => new Date(Date.UTC(2026, 11, 23) + ms).toISOString());
    const [job, attempt, lasted, worker, status, event] = few as [number, number, number, number, number, number];
    const said = ['done', 'failed', 'running', 'done'][status];
    const happened = ['queued', 'started', 'done', 'failed'][event];
    const why = status === 1 ? 'broken' : '';
    const cells = [
      job * 4 + attempt,
      attempt,
      created,
      started,
      finished,
      lasted * 700,
      worker,
      said,
      why,
      happened,
      time,
    ];
    return cells.map((cell, column) => (column === strangeAt ? strange : String(cell)));
  });

const table = fc
  .tuple(fc.subarray(NAMES.slice(1), { minLength: 3 }), fc.array(row, { minLength: 1, maxLength: 40 }))
  .map(([some, rows]) => {
    const names = ['job', ...some];
    const lines = [names, ...rows.map((cells) => names.map((name) => cells[NAMES.indexOf(name)]))];
    return lines.map((cells) => cells.join(',')).join('\n');
  });

const choices = fc.option(
  fc.record({
    columnRoles: fc.array(fc.option(fc.constantFrom(...Object.keys(columnRoleLabels)), { nil: undefined }), {
      maxLength: 11,
    }),
  }),
  { nil: {}, freq: 1 },
);

test('a random table is parsed or rejected with any column roles', async () => {
  let taken = 0;
  await fc.assert(
    fc.property(table, choices, (file, given) => {
      if (expectValidResult(file, given)) taken++;
    }),
    { numRuns: 1_500 },
  );
  expect(taken).toBeGreaterThan(300);
});
