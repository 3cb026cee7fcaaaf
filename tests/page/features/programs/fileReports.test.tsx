import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { createConnectedStore } from '#page/features/programs/connectedStore.ts';
import { FileHeading, FileProblem } from '#page/features/programs/FileStatus.tsx';
import { WriteCSharpDialog } from '#page/features/programs/RunCSharp.tsx';
import { createServedStore } from '#page/features/programs/servedStore.ts';
import {
  startWorkshopRelay,
  useIsWorkshopConnected,
  useRequiredPackage,
} from '#page/features/programs/workshopRelay.ts';
import { readFileReport } from '#page/state/fileReports.ts';
import { disconnectFileTab, fileTabStore, openFileTab, requestPlan, requestRun } from '#page/state/fileTab.ts';
import { readDraft, readPassedLevels } from '#page/state/programProgress.ts';
import { toSubmittedProgram } from '#page/state/programSubmission.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';
import { createPlan } from '../../../support/faultPlans.ts';

const REPORT = {
  program: 'worker',
  name: 'Worker.cs',
  language: 'csharp',
  code: '// mine',
  results: { failures: 'passed' },
} as const;

const FILE = { ...REPORT, revision: 1, version: 1, status: 'done', gradedRuns: 1 } as const;
const RELAYED = { packageFile, status: 'connected', file: FILE, report: REPORT };
const withReport = (fields: object) => ({ ...RELAYED, report: { ...REPORT, ...fields } });
const REQUEST = { version: 1, level: 'failures', seed: 1 };
const fileTab = { opener: window, postMessage: vi.fn() };

function receive(fields: object): void {
  const message = { origin: 'http://localhost:5000', source: fileTab, data: RELAYED, ...fields };
  window.dispatchEvent(Object.assign(new Event('message'), message));
}

beforeEach(() => {
  vi.stubGlobal('open', () => ({}));
  openFileTab(5000);
});

afterEach(() => {
  vi.unstubAllGlobals();
  localStorage.clear();
  sessionStorage.clear();
  disconnectFileTab();
  fileTab.postMessage.mockClear();
});

test.each(programList)('a file’s levels count in order, and leave the draft alone: $id', ({ id, levels }) => {
  const [first, second, third] = levels.map((level) => level.id);
  receive({ data: withReport({ program: id, results: { [first!]: 'passed', [second!]: 2, [third!]: 'passed' } }) });
  expect(readPassedLevels(id)).toEqual([first]);
  expect(readFileReport(id)?.code).toBe(REPORT.code);
  expect(readDraft(id)).toBeUndefined();
});

test.each([
  { origin: 'http://localhost:5001' },
  { source: { opener: null } },
  { source: null },
  { data: null },
  { data: { ...RELAYED, file: undefined } },
  { data: withReport({ program: 'unknown' }) },
  { data: withReport({ code: 7 }) },
  { data: withReport({ failures: { failures: {} } }) },
  { data: withReport({ mistake: { sentence: 7 } }) },
  { data: withReport({ results: { failures: {} } }) },
])('ignores a message with %j', (fields) => {
  receive(fields);
  expect(Object.keys(localStorage)).toEqual([]);
});

test('drops oversized code and unknown levels, but keeps the grade', () => {
  receive({ data: withReport({ code: 'x'.repeat(200_000), results: { ...REPORT.results, unknown: 'passed' } }) });
  expect(readFileReport('worker')).toEqual({ ...REPORT, code: undefined });
});

test('tells when the pop-up is blocked', () => {
  vi.stubGlobal('open', () => null);
  expect(openFileTab(5000)).toBe(false);
});

test('the file’s tab posts only to the origin from the command line, and repeats until that is gone', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const postMessage = vi.fn();
  vi.stubGlobal('opener', { postMessage });
  const relay = startWorkshopRelay();
  for (const workshopOrigin of [undefined, 'https://workshop.example', undefined]) {
    relay.update({ ...FILE, workshopOrigin });
    vi.advanceTimersToNextTimer();
  }
  relay.stop();
  expect(postMessage.mock.calls).toEqual(
    Array(2).fill([expect.objectContaining({ report: REPORT }), 'https://workshop.example']),
  );
});

test('shows the file of a command from its own package', () => {
  receive({});
  expect(fileTabStore.getState()).toMatchObject({ status: 'connected', file: FILE, report: REPORT });
});

test.each([
  { sender: 'an older package', data: { ...REPORT, packageFile: 'lockstep-1.9.0.tgz', file: FILE } },
  { sender: 'a package that doesn’t name itself', data: REPORT },
  { sender: 'a newer package', data: { ...RELAYED, packageFile: 'lockstep-99.0.0.tgz' } },
])('refuses $sender, asks for its own, and connects to that', ({ data }) => {
  render(<WriteCSharpDialog program={workerProgram} onClose={() => {}} />);
  const readStatus = () => document.querySelector('form [role="status"]')?.textContent;
  act(() => receive({ data }));
  expect(readStatus()).toContain(packageFile);
  expect(fileTabStore.getState().file).toBeUndefined();
  expect(Object.keys(localStorage)).toEqual([]);
  const refusal = { do: 'disconnect', requiredPackage: packageFile };
  expect(fileTab.postMessage.mock.calls).toEqual([[refusal, 'http://localhost:5000']]);

  act(() => receive({}));
  expect(readStatus()).not.toContain(packageFile);
  expect(readPassedLevels('worker')).toEqual(['failures']);
});

test('a step keeps its file and its levels while it asks for the package', () => {
  receive({});
  receive({ data: { ...withReport({ code: '// later', results: {} }), packageFile: 'lockstep-1.9.0.tgz' } });
  render(<FileProblem store={createConnectedStore(workerProgram, null)!} file={FILE} />);
  expect(screen.getByRole('alert').textContent).toContain(packageFile);
  expect(readFileReport('worker')).toEqual(REPORT);
  expect(readPassedLevels('worker')).toEqual(['failures']);
});

test('a refused tab asks for the workshop’s package', () => {
  const opener = { postMessage() {} };
  const file = { ...FILE, workshopOrigin: 'https://workshop.example' };
  vi.stubGlobal('opener', opener);
  const relay = startWorkshopRelay();
  onTestFinished(() => {
    relay.stop();
    useIsWorkshopConnected.setState(undefined);
    useRequiredPackage.setState(undefined);
  });
  relay.update(file);
  const data = { do: 'disconnect', requiredPackage: 'lockstep-99.0.0.tgz' };
  receive({ data, origin: file.workshopOrigin, source: opener });
  const neverAnswer = () => new Promise<never>(() => {});
  render(<FileHeading store={createServedStore(workerProgram, null, file, neverAnswer, neverAnswer)} file={file} />);
  expect(screen.getByRole('status').textContent).toContain(data.requiredPackage);
});

test('a late answer doesn’t count as another package', () => {
  receive({});
  receive({ data: { requestId: 1, response: undefined } });
  expect(fileTabStore.getState().status).toBe('connected');
});

test('repeats a request to a tab that has reloaded, and ignores the answer to an earlier one', async () => {
  receive({ data: RELAYED });
  const answers = Promise.all([requestRun(REQUEST), requestRun({ ...REQUEST, seed: 2 })]);
  receive({ data: { ...RELAYED, isFirst: true } });
  const sent = fileTab.postMessage.mock.calls.map(([message]) => message).filter((message) => message.do === 'run');
  expect(sent.map(({ request }) => request.seed)).toEqual([1, 2, 2]);
  for (const { requestId, request } of sent) receive({ data: { requestId, response: `run ${request.seed}` } });
  expect(await answers).toEqual([undefined, 'run 2']);
});

test('has several plans in flight beside a run, until they are answered or aborted', async () => {
  receive({ data: RELAYED });
  const request = { version: 1, plan: createPlan() };
  const [kept, aborted] = [new AbortController(), new AbortController()];
  const answers = Promise.all([
    requestPlan(request, kept.signal),
    requestRun(REQUEST),
    requestPlan(request, aborted.signal),
    requestPlan(request, kept.signal),
  ]);
  aborted.abort();
  const sent = fileTab.postMessage.mock.calls.map(([message]) => message).filter((message) => message.request);
  for (const [index, { requestId }] of [...sent.entries()].reverse()) receive({ data: { requestId, response: index } });
  expect(await answers).toEqual([0, 1, undefined, 3]);
});

test('after disconnecting, it keeps the levels and ignores further saves', () => {
  receive({});
  disconnectFileTab();
  receive({ data: withReport({ code: '// later' }) });
  expect(fileTabStore.getState().file).toBeUndefined();
  expect(readFileReport('worker')).toEqual(REPORT);
  expect(readPassedLevels('worker')).toEqual(['failures']);
});

test.each(['run', 'tryPlan'])(
  'the file’s tab relays %s only for its opener, at the origin from the command line',
  (verb) => {
    const fetch = vi.fn(() => new Promise(() => {}));
    const opener = { postMessage() {} };
    const origin = 'https://workshop.example';
    vi.stubGlobal('fetch', fetch);
    vi.stubGlobal('opener', opener);
    const relay = startWorkshopRelay();
    onTestFinished(relay.stop);
    relay.update({ ...FILE, workshopOrigin: origin });
    const data = { do: verb, requestId: 1, request: REQUEST };
    receive({ data, origin: 'https://other.example', source: opener });
    receive({ data, origin, source: {} });
    expect(fetch).not.toHaveBeenCalled();
    receive({ data, origin, source: opener });
    expect(fetch).toHaveBeenCalledOnce();
  },
);

test.each(programList)('a room gets the first failure, and no recording from a later step: $id', ({ id, levels }) => {
  const [first = '', second = '', third = ''] = levels.map((level) => level.id);
  const graded = {
    program: id,
    results: { [first]: 'passed', [second]: 2, [third]: 1 },
    failures: { [second]: 'Lost.', [third]: 'Late.' },
    links: { [first]: 'passing run', [second]: 'failing run' },
  } as const;
  expect(toSubmittedProgram(graded)).toMatchObject({
    failure: { level: second, sentence: 'Lost.' },
    link: 'failing run',
  });
  expect(toSubmittedProgram({ ...graded, reachedLevel: first }).link).toBe('passing run');
});
