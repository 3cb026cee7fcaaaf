import {
  FILE_PATH,
  PLAN_PATH,
  type PlanRequest,
  type PlanResponse,
  RUN_PATH,
  type RunRequest,
  type RunResponse,
  type ServedFile,
  WORKSHOP_PATH,
} from '#runs/grader/programs/servedFile.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { sleep } from '../../ui/sleep.ts';

/* The client of `lockstep build --watch`. */

const RETRY_DELAY_MS = 1_000;
const HEADERS = { 'X-Lockstep': 'the-page-that-builds' };

export const isProgramServed = (id: string): boolean => document.documentElement.dataset.live === `build-${id}`;

/** Gets undefined while the server doesn't answer. */
type FileListener = (file: ServedFile | undefined) => void;

/** Returns undefined if the long poll ends without a new revision. */
async function fetchFile(had: number | undefined, signal: AbortSignal): Promise<ServedFile | undefined> {
  const query = had === undefined ? '' : `?had=${had}`;
  const response = await fetch(`${FILE_PATH}${query}`, { headers: HEADERS, cache: 'no-store', signal });
  if (!response.ok) throw new Error(`The server responded with ${response.status}.`);
  return response.status === 204 ? undefined : response.json();
}

async function pollFile(onFile: FileListener, signal: AbortSignal): Promise<void> {
  let file: ServedFile | undefined;
  while (!signal.aborted) {
    try {
      file = (await fetchFile(file?.revision, signal)) ?? file;
    } catch {
      file = undefined;
    }
    if (signal.aborted) return;
    onFile(file);
    if (file === undefined) await sleep(RETRY_DELAY_MS);
  }
}

/**
 * Reports the file and its changes, until the returned function is called. A hidden tab doesn't poll, because each start
 * of the command opens another tab, and six long polls would use up the browser's connections to the server. The
 * tab that a workshop has opened keeps polling, because it reports each save.
 */
export function watchFile(onFile: FileListener): () => void {
  let polling: AbortController | undefined;
  function restart(): void {
    polling?.abort();
    polling = new AbortController();
    if (!document.hidden || window.opener) void pollFile(onFile, polling.signal);
  }
  restart();
  document.addEventListener('visibilitychange', restart);
  return () => {
    document.removeEventListener('visibilitychange', restart);
    polling?.abort();
  };
}

/** Retries until the server answers. Returns undefined if it is aborted, or if the file has been saved again. */
async function post<Result>(
  path: string,
  request: object,
  signal: AbortSignal,
): Promise<Result | { readonly mistake: CodeError } | undefined> {
  const headers = { ...HEADERS, 'Content-Type': 'application/json' };
  while (!signal.aborted) {
    try {
      const response = await fetch(path, { method: 'POST', headers, body: JSON.stringify(request), signal });
      if (response.status === 409) return undefined;
      return response.ok ? await response.json() : { mistake: { sentence: await response.text() } };
    } catch {
      await sleep(RETRY_DELAY_MS);
    }
  }
  return undefined;
}

export const fetchRun = (request: RunRequest, signal: AbortSignal) => post<RunResponse>(RUN_PATH, request, signal);

export const fetchPlan = (request: PlanRequest, signal: AbortSignal) => post<PlanResponse>(PLAN_PATH, request, signal);

/** The request outlives a tab that closes. If it fails, the command has stopped, and nobody is left to tell. */
export function reportWorkshopConnection(isConnected: boolean): void {
  fetch(`${WORKSHOP_PATH}?connected=${isConnected}`, { method: 'POST', headers: HEADERS, keepalive: true }).catch(
    () => {},
  );
}
