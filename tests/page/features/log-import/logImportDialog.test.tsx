import { readFileSync } from 'node:fs';
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import LogImportDialog from '#page/features/log-import/LogImportDialog.tsx';
import type { ImportRequest, ImportResponse } from '#page/features/log-import/workerMessages.ts';
import { importLog } from '#tools/log-parser/index.ts';
import { needsReport } from '#tools/log-parser/replayScope.ts';

/** A worker that answers only when the test tells it to. */
class ManualWorker extends EventTarget {
  static readers: ManualWorker[] = [];
  isTerminated = false;
  private request: ImportRequest | undefined;

  postMessage(request: ImportRequest): void {
    this.request = request;
    if ('bytes' in request) ManualWorker.readers.push(this);
  }

  terminate(): void {
    this.isTerminated = true;
  }

  respond(data: ImportResponse): Promise<unknown> {
    return act(async () => this.dispatchEvent(new MessageEvent('message', { data })));
  }

  finish(): Promise<unknown> {
    return this.respond({ result: importLog(this.request!.bytes, this.request!.choices) });
  }
}

beforeEach(() => {
  ManualWorker.readers = [];
  vi.stubGlobal('Worker', ManualWorker);
});
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

function openDialog(lines: readonly string[], leftOut?: readonly string[]) {
  const onClose = vi.fn();
  const logFile = { name: 'a.log', bytes: new TextEncoder().encode(lines.join('\n')), leftOut };
  return {
    ...render(<LogImportDialog openOtherFile={async () => undefined} logFile={logFile} onClose={onClose} />),
    onClose,
    worker: ManualWorker.readers[0]!,
  };
}

const TABLE = ['job_id,started_at,finished_at,host', 'a,2026-03-09 10:15:00.100,2026-03-09 10:15:00.400,w1'];

const createFailedTask = (day: number, error = "ValueError('<b>bad</b> size')") => {
  const task = `Task a.b[4b2e7245-e07b-49d8-8a55-27a25fb65b${day}]`;
  return [
    `[2026-03-${day} 10:15:00,129: INFO/MainProcess] ${task} received`,
    `[2026-03-${day} 10:15:00,756: ERROR/ForkPoolWorker-1] ${task} raised unexpected: ${error}`,
  ];
};

test('shows the progress of reading, and cancelling ends the worker', async () => {
  const { worker, onClose, unmount } = openDialog(TABLE);
  await worker.respond({ progress: 0.4 });
  expect(screen.getByRole('progressbar').getAttribute('value')).toBe('0.4');
  fireEvent.click(screen.getByRole('button', { name: 'Cancel' }));
  expect(onClose).toHaveBeenCalled();
  await act(async () => unmount());
  expect(worker.isTerminated).toBe(true);
});

test('names a file that it left out once, and doesn’t call the rest free of errors', async () => {
  await openDialog(TABLE, ['b.log']).worker.finish();
  expect(screen.getAllByText(/b\.log/)).toHaveLength(1);
  expect(screen.queryByText(/has no errors/)).toBeNull();
});

const readLines = (name: string) => readFileSync(`tests/tools/log-parser/${name}`, 'utf8').split('\n');
const getRows = (caption: string) =>
  [...screen.getByRole<HTMLTableElement>('table', { name: caption }).rows].map(({ cells }) =>
    [...cells].map(({ textContent }) => textContent),
  );
const getFold = (title: string) => screen.getByText(title).closest('details')!;

test('reports the whole log in tables, and then says which part plays', async () => {
  await openDialog(['Welcome', ...[10, 11, 12].flatMap((day) => createFailedTask(day))]).worker.finish();
  expect(screen.getByRole('status').textContent).toBe('3 jobs: 3 failed.');
  expect(getRows('Jobs by class').map((row) => row.slice(0, 4))).toEqual([
    ['Class', 'Jobs', 'Done', 'Failed'],
    ['a.b', '3', '-', '3'],
  ]);
  expect(getRows('Errors')[1]).toEqual(['3×', expect.stringContaining('<b>bad</b> size'), expect.any(String)]);
  const replay = within(screen.getByRole('heading', { name: 'Replay' }).parentElement!);
  replay.getByText(/from 2026-03-10 10:15:00 to 11:15:00 plays, with 1 job. 2 jobs and 2 failed attempts are outside/);
  screen.getByRole('button', { name: 'Replay 1 of 3 jobs' });
  expect(getFold('How we read the file').textContent).toMatch(/used 6 of 7 lines.*left out 1 line/);
  expect(document.querySelector('details[open]')).toBeNull();
});

test('messages and class names are kept from translators, but the sentences around them are not', async () => {
  await openDialog([10, 11, 12].flatMap((day) => createFailedTask(day))).worker.finish();
  const isProtected = (element: HTMLElement) => element.closest('[translate="no"]') !== null;
  expect(screen.getAllByText(/bad<\/b> size|a\.b/).filter((quote) => !isProtected(quote))).toEqual([]);
  expect(screen.getAllByText(/undone|never succeeded/).filter(isProtected)).toEqual([]);
});

test('shows the remaining errors on request', async () => {
  const errors = ['Key', 'Value', 'Type', 'Index', 'Name', 'Lookup', 'Import'].map((kind) => `${kind}Error()`);
  await openDialog(errors.flatMap((error, index) => createFailedTask(10 + index, error))).worker.finish();
  expect(getRows('Errors')).toHaveLength(1 + 5);
  fireEvent.click(screen.getByRole('button', { name: 'Show 2 more errors' }));
  expect(getRows('Errors')).toHaveLength(1 + 7);
});

test('says that the replay lacks the jobs that never started', async () => {
  await openDialog(readLines('../../cli/logs/unknown-task.log')).worker.finish();
  screen.getByText(/except for 4 jobs that ended without a finished attempt/);
  screen.getByRole('button', { name: 'Replay 8 of 12 jobs' });
  const link = within(screen.getByRole('table', { name: 'Errors' })).getByRole<HTMLAnchorElement>('link');
  expect([link.hash, link.target]).toEqual(['#/failures/work-queue/unknown-job-type', '_blank']);
});

test.each([
  ['../../cli/logs/unknown-task.log', true],
  ['logs/pgboss-cancelled-a.csv', true],
  ['logs/several-days-a.log', true],
  ['diagnoses/outage-in-silence.csv', false],
])('a watched folder shows the report of %s only if its replay lacks undone jobs', (name, isNeeded) => {
  const log = importLog(readLines(name).join('\n'));
  expect(log.ok && needsReport(log)).toBe(isNeeded);
});

test.each([
  ['diagnoses/transient-called-permanent.csv', undefined],
  ['diagnoses/outage-in-silence.csv', false],
])('the dead-letter switch is offered, and off, only for failed jobs that %s doesn’t keep', async (name, isChecked) => {
  await openDialog(readLines(name)).worker.finish();
  expect(screen.queryByLabelText<HTMLInputElement>(/kept somewhere/)?.checked).toBe(isChecked);
});

test('the columns open for a refusal, and stay open once it is corrected', async () => {
  await openDialog(TABLE.map((row) => row.replace('job_id', 'thing'))).worker.finish();
  screen.getByRole('alert');
  fireEvent.change(screen.getByLabelText('What thing means'), { target: { value: 'job' } });
  await ManualWorker.readers[1]!.finish();
  screen.getByRole('table', { name: 'Jobs by class' });
  expect(getFold('How we read the file').open).toBe(true);
});

test('a log without jobs has its errors reported above the refusal', async () => {
  await openDialog(readLines('logs/hint-no-jobs-a.log')).worker.finish();
  const errors = screen.getByRole('table', { name: 'Errors' });
  expect(errors.compareDocumentPosition(screen.getByRole('alert'))).toBe(Node.DOCUMENT_POSITION_FOLLOWING);
  expect(screen.queryByRole('button', { name: /^Replay/ })).toBeNull();
});

test('a changed column shows at once, and nothing plays until the file has been read again', async () => {
  await openDialog(TABLE).worker.finish();
  const play = screen.getByRole<HTMLButtonElement>('button', { name: 'Replay' });
  const select = screen.getByLabelText<HTMLSelectElement>('What host means');
  fireEvent.change(select, { target: { value: '' } });
  expect([select.value, play.disabled]).toEqual(['', true]);
  screen.getByRole('progressbar');
  await ManualWorker.readers[1]!.finish();
  expect(screen.queryByRole('progressbar')).toBeNull();
  screen.getByText(/The file names no workers/);
});

test('a refusal shows the export query of the system that it recognises', async () => {
  const { worker } = openDialog(["[09:30:00 WRN] Failed to process the job '40': an exception occurred.", 'at A.B()']);
  await worker.finish();
  expect(screen.getByRole('alert').textContent).toContain('Hangfire');
  expect(screen.getByText(/FROM hangfire\.state/)).toBeTruthy();
});
