import { createStore } from 'zustand/vanilla';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { isObject } from '#common/utils/values.ts';
import type {
  PlanRequest,
  PlanResponse,
  RunRequest,
  RunResponse,
  ServedFile,
} from '#runs/grader/programs/servedFile.ts';
import { type FileReport, parseFileReport, readFileReport, saveFileReport } from './fileReports.ts';
import { readFileTabOrigin, saveFileTabOrigin } from './fileTabOrigin.ts';
import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

/*
 * The workshop's end of *Connect*. `lockstep build --watch` answers only its own page, the file tab, so that tab relays
 * the file and its runs through `postMessage`. The other end is `features/programs/workshopRelay.ts`.
 */

/**
 * `stopped` means that the command doesn't answer, and `closed` that its tab doesn't. `wrongPackage` means that the
 * command is of another version, whose levels and runs may differ, so the workshop has refused it.
 */
export type FileTabStatus = 'connected' | 'stopped' | 'closed' | 'wrongPackage';

export type FromFileTab =
  | {
      readonly packageFile: string;
      readonly status: FileTabStatus;
      readonly file: ServedFile;
      /** Undefined until the file has a grade or a mistake. */
      readonly report: FileReport | undefined;
      /** No message has been acknowledged yet. */
      readonly isFirst: boolean;
    }
  | { readonly requestId: number; readonly response: RunResponse | PlanResponse | undefined };

export type ToFileTab =
  | { readonly do: 'acknowledge' }
  | { readonly do: 'disconnect'; readonly requiredPackage?: string }
  | { readonly do: 'run'; readonly requestId: number; readonly request: RunRequest }
  | { readonly do: 'tryPlan'; readonly requestId: number; readonly request: PlanRequest };

type FileTabState = {
  readonly status: FileTabStatus;
  /** Set until the user disconnects. */
  readonly file?: ServedFile | undefined;
  /** Whether `file` came from its tab, and not from the stored report. */
  readonly isRelayed: boolean;
  /** The last report since this page was loaded. A room gets only these, and not a stored file from another day. */
  readonly report?: FileReport | undefined;
  /** The user has pressed *Disconnect* in this tab, and so has chosen the page's own code. */
  readonly prefersDraft?: boolean;
  /** The last level that the workshop's steps have introduced. */
  readonly reachedLevel?: string | undefined;
  /** The level that the workshop's plan takes before the previous one. */
  readonly earlyLevel?: string | undefined;
};

const PROGRAM_KEY = 'lockstep.fileTab.program';
const CLOSED_CHECK_INTERVAL_MS = 1_000;

/** After a reload, the stored report stands in until the file tab is heard, so that the page's own code doesn't run. */
function restoreFile(): ServedFile | undefined {
  const programId = readTabValue(PROGRAM_KEY, isString);
  const report = programId === undefined ? undefined : readFileReport(programId);
  return report && { ...report, code: report.code ?? '', revision: 0, version: 0, status: 'done', gradedRuns: 0 };
}

export const fileTabStore = createStore<FileTabState>(() => ({
  status: 'closed',
  isRelayed: false,
  file: restoreFile(),
}));
const { getState: get, setState: set } = fileTabStore;

let tabOrigin: string | undefined;
let tab: Window | undefined;
let closedCheck: ReturnType<typeof setInterval> | undefined;
// Start from the clock, so that an answer from before a reload matches no request.
let lastRequestId = Date.now();
let runRequestId: number | undefined;

type Request = Extract<ToFileTab, { readonly requestId: number }>;

/** The requests that wait for an answer, by id. */
const pending = new Map<unknown, { readonly message: Request; readonly resolve: (response: unknown) => void }>();

function post(message: ToFileTab): void {
  if (tabOrigin !== undefined) tab?.postMessage(message, tabOrigin);
}

function send<Response>(message: Request): Promise<Response | undefined> {
  return new Promise((resolve) => {
    pending.set(message.requestId, { message, resolve: (response) => resolve(response as Response | undefined) });
    post(message);
  });
}

function settleRequest(requestId: unknown, response?: unknown): void {
  pending.get(requestId)?.resolve(response);
  pending.delete(requestId);
}

/** Waits until the file tab answers. Resolves with undefined if a later request or a save has replaced this one. */
export function requestRun(request: RunRequest): Promise<RunResponse | undefined> {
  settleRequest(runRequestId);
  runRequestId = ++lastRequestId;
  return send({ do: 'run', requestId: runRequestId, request });
}

/** Like `requestRun`, but only `signal` or a save ends it, so that several can be in flight. */
export async function requestPlan(request: PlanRequest, signal: AbortSignal): Promise<PlanResponse | undefined> {
  if (signal.aborted) return undefined;
  const requestId = ++lastRequestId;
  const onAbort = () => settleRequest(requestId);
  signal.addEventListener('abort', onAbort);
  const response = await send<PlanResponse>({ do: 'tryPlan', requestId, request });
  signal.removeEventListener('abort', onAbort);
  return response;
}

const keepIfEqual = <T>(before: T, value: T): T => (JSON.stringify(before) === JSON.stringify(value) ? before : value);

/** The file and the levels from before stay. */
function refuseTab(refused: Window, origin: string): void {
  refused.postMessage({ do: 'disconnect', requiredPackage: packageFile } satisfies ToFileTab, origin);
  tab = undefined;
  set({ status: 'wrongPackage' });
}

function onMessage({ origin, source, data }: MessageEvent<unknown>): void {
  // A reload loses the result of `window.open`, but the other tab's `opener` stays, and is readable across origins.
  const isFromFileTab = origin === tabOrigin && (source as Window | null)?.opener === window;
  if (!isFromFileTab || !isObject(data)) return;
  if ('requestId' in data) return settleRequest(data.requestId, data.response);
  if (data.packageFile !== packageFile) return refuseTab(source as Window, origin);
  if (parseFileReport(data.file) === undefined) return;

  const file = data.file as ServedFile;
  const before = get();
  const status = data.status === 'stopped' || data.status === 'closed' ? data.status : 'connected';
  const report = keepIfEqual(before.report, parseFileReport(data.report));
  tab = source as Window;
  post({ do: 'acknowledge' });
  // A file tab that has reloaded has lost the requests.
  if (data.isFirst === true) for (const { message } of pending.values()) post(message);
  if (report !== undefined && report !== before.report) saveFileReport(report);
  writeTabValue(PROGRAM_KEY, file.program);
  set({ status, isRelayed: true, report, file: keepIfEqual(before.file, file) });
}

/** Keeps listening on every step and page. */
export function listenToFileTab(origin = readFileTabOrigin()): void {
  tabOrigin = origin;
  window.addEventListener('message', onMessage);
  closedCheck ??= setInterval(() => tab?.closed && set({ status: 'closed' }), CLOSED_CHECK_INTERVAL_MS);
}

/** Opens the command's tab, or reuses it. Returns false if the browser blocks that. */
export function openFileTab(port: number): boolean {
  const { origin } = new URL(`http://localhost:${port}`);
  if (window.open(origin, 'lockstep-file') === null) return false;
  saveFileTabOrigin(origin);
  listenToFileTab(origin);
  set({ status: 'closed', prefersDraft: false });
  return true;
}

/** The stored report and the passed levels stay. */
export function disconnectFileTab(): void {
  post({ do: 'disconnect' });
  for (const requestId of pending.keys()) settleRequest(requestId);
  clearInterval(closedCheck);
  closedCheck = undefined;
  tabOrigin = undefined;
  tab = undefined;
  saveFileTabOrigin(undefined);
  writeTabValue(PROGRAM_KEY, undefined);
  set({ status: 'closed', isRelayed: false, prefersDraft: true }, true);
}
