import { useEffect } from 'react';
import { needsReport } from '#tools/log-parser/replayScope.ts';
import { useFileDialog } from '../../state/fileDialog.ts';
import type { LogFile } from '../../state/logFile.ts';
import { LONG_RUN_KEY } from '../../state/longRuns.ts';
import { sleep } from '../../ui/sleep.ts';
import { importInWorker } from './importInWorker.ts';
import { loadLogScenario, playScenario } from './playLog.ts';

const RETRY_DELAY_MS = 2_000;

/**
 * Plays each new log from the folder that the server watches. Opens the import dialog if a log can't be played as it
 * is, or if its run would hide a part of it.
 */
export function WatchedFolder({ keepNames }: { readonly keepNames: boolean }) {
  useEffect(() => {
    const controller = new AbortController();
    pollWatchedFolder(async (log) => {
      const isPlaying = await tryPlayLog(log, keepNames, controller.signal).catch(() => false);
      if (!controller.signal.aborted) useFileDialog.setState({ log: isPlaying ? undefined : log });
    }, controller);
    return () => controller.abort();
  }, [keepNames]);
  return null;
}

async function tryPlayLog({ name, bytes }: LogFile, keepNames: boolean, signal: AbortSignal): Promise<boolean> {
  const result = await importInWorker({ bytes, choices: {} }, { signal });
  if (!result.ok || needsReport(result)) return false;
  const run = await loadLogScenario(result, { title: name, keepNames });
  if (run.ok) playScenario(run.value, result, name);
  return run.ok;
}

/** Long-polls the folder-watching server for its latest log and each later one, until aborted. */
async function pollWatchedFolder(onLog: (log: LogFile) => Promise<void>, { signal }: AbortController): Promise<void> {
  // Skip the first log if the URL already names a run, after a reload or from a link.
  let shouldOpen = /^#?\/?$/.test(location.hash) || location.hash.includes(`?${LONG_RUN_KEY}=`);
  let lastLogNumber: string | undefined;
  while (!signal.aborted) {
    try {
      const response = await fetch(`./watch/log${lastLogNumber === undefined ? '' : `?had=${lastLogNumber}`}`, {
        headers: { 'x-lockstep': 'the-page-that-watches' },
        cache: 'no-store',
        signal,
      });
      if (!response.ok) throw new Error(`The server answers ${response.status}.`);
      const [number, name = ''] = response.headers.get('X-Lockstep-Log')!.split(' ');
      const bytes = new Uint8Array(await response.arrayBuffer());
      lastLogNumber = number;
      if (response.status === 200 && shouldOpen) await onLog({ name: decodeURIComponent(name), bytes });
      shouldOpen = true;
    } catch {
      // The server has stopped, and may be restarted.
      await sleep(RETRY_DELAY_MS);
    }
  }
}
