import { create } from 'zustand';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import type { PlanRequest, RunRequest, ServedFile } from '#runs/grader/programs/servedFile.ts';
import type { FileReport } from '../../state/fileReports.ts';
import type { FileTabStatus, FromFileTab, ToFileTab } from '../../state/fileTab.ts';
import { fetchPlan, fetchRun, reportWorkshopConnection } from './buildClient.ts';

/* The file tab's end of *Connect*. The workshop's end is `state/fileTab.ts`. */

/** The file is repeated, because the workshop's tab misses messages while it reloads. */
const REPEAT_INTERVAL_MS = 2_000;

/** Undefined until the workshop has answered. */
export const useIsWorkshopConnected = create<boolean | undefined>(() => undefined);

/** The workshop's own package, once it has refused this one. */
export const useRequiredPackage = create<string | undefined>(() => undefined);

/** Relays the file and its runs to the tab that opened this one, if that is at the origin of `--workshop`. */
export function startWorkshopRelay() {
  let file: ServedFile | undefined;
  let report: FileReport | undefined;
  let status: FileTabStatus = 'connected';
  let runRequest: AbortController | undefined;
  const planRequests = new AbortController();
  let timer = setInterval(postFile, REPEAT_INTERVAL_MS);

  function post(message: FromFileTab): void {
    if (file?.workshopOrigin !== undefined) window.opener?.postMessage(message, file.workshopOrigin);
  }

  function postFile(): void {
    if (file?.workshopOrigin === undefined) return;
    if (!window.opener) setConnected(false);
    const isConnected = useIsWorkshopConnected.getState();
    if (isConnected !== false) post({ report, packageFile, status, file, isFirst: isConnected === undefined });
  }

  function setConnected(isConnected: boolean): void {
    const wasConnected = useIsWorkshopConnected.getState() ?? false;
    useIsWorkshopConnected.setState(isConnected);
    if (isConnected !== wasConnected) reportWorkshopConnection(isConnected);
  }

  /** The command validates the request. */
  async function relayRun(requestId: number, request: RunRequest): Promise<void> {
    runRequest?.abort();
    runRequest = new AbortController();
    const { signal } = runRequest;
    const response = await fetchRun(request, signal);
    if (!signal.aborted) post({ requestId, response });
  }

  /** A search has several in flight. */
  async function relayPlan(requestId: number, request: PlanRequest): Promise<void> {
    const response = await fetchPlan(request, planRequests.signal);
    if (!planRequests.signal.aborted) post({ requestId, response });
  }

  function onMessage({ origin, source, data }: MessageEvent<ToFileTab | null>): void {
    if (origin !== file?.workshopOrigin || source !== window.opener) return;
    if (data?.do === 'run') void relayRun(data.requestId, data.request);
    if (data?.do === 'tryPlan') void relayPlan(data.requestId, data.request);
    if (data?.do === 'disconnect') {
      useRequiredPackage.setState(data.requiredPackage);
      setConnected(false);
    }
    if (data?.do !== 'acknowledge') return;
    setConnected(true);
    // In a hidden tab, Chrome slows a timer that keeps repeating to once a minute.
    clearInterval(timer);
    timer = setInterval(postFile, REPEAT_INTERVAL_MS);
  }

  function signOff(): void {
    if (file === undefined || !useIsWorkshopConnected.getState()) return;
    post({ report, packageFile, status: 'closed', file, isFirst: false });
    reportWorkshopConnection(false);
    useIsWorkshopConnected.setState(undefined);
  }

  window.addEventListener('message', onMessage);
  window.addEventListener('pagehide', signOff);
  return {
    /** Takes the file's next revision, or undefined if the command doesn't answer. */
    update(next: ServedFile | undefined): void {
      if (next === undefined) {
        status = 'stopped';
        return postFile();
      }
      const { workshopOrigin, program, name, language, code, results, failures, mistake } = next;
      const isSameFile = workshopOrigin === file?.workshopOrigin && program === file?.program && name === file.name;
      if (!isSameFile) report = undefined;
      // A restarted command has to hear of the connection again.
      if (status === 'stopped' && useIsWorkshopConnected.getState()) useIsWorkshopConnected.setState(undefined);
      // The last report stays while a save compiles.
      if (mistake !== undefined || Object.keys(results).length > 0)
        report = { program, name, language, code, results, failures, mistake };
      file = next;
      status = 'connected';
      postFile();
    },
    stop(): void {
      window.removeEventListener('message', onMessage);
      window.removeEventListener('pagehide', signOff);
      clearInterval(timer);
      runRequest?.abort();
      planRequests.abort();
      signOff();
    },
  };
}
