import { useEffect, useState } from 'react';
import { readLog } from '../../log-parser/index.ts';
import type { LogFile } from '../../state/logFile.ts';
import LogImportDialog from './LogImportDialog.tsx';
import { loadLogScenario, playScenario, trimLargeLog } from './playLog.ts';
import { pollWatchedFolder } from './pollWatchedFolder.ts';

/**
 * Plays each new log from the folder that the server watches. Opens the import dialog if a log can't be played as it
 * is.
 */
export function WatchedFolder({ keepNames }: { readonly keepNames: boolean }) {
  const [pendingLog, setPendingLog] = useState<LogFile>();
  useEffect(() => {
    const controller = new AbortController();
    pollWatchedFolder(async (log) => {
      const isPlaying = await tryPlayLog(log, keepNames).catch(() => false);
      if (!controller.signal.aborted) setPendingLog(isPlaying ? undefined : log);
    }, controller);
    return () => controller.abort();
  }, [keepNames]);
  return (
    pendingLog && (
      <LogImportDialog
        key={`${pendingLog.name} ${pendingLog.bytes.length}`}
        logFile={pendingLog}
        onClose={() => setPendingLog(undefined)}
      />
    )
  );
}

async function tryPlayLog({ name, bytes }: LogFile, keepNames: boolean): Promise<boolean> {
  const parsed = readLog(bytes);
  if (!parsed.ok) return false;
  const run = await loadLogScenario(trimLargeLog(parsed.log), { title: keepNames ? name : undefined, keepNames });
  if (run.ok) playScenario(run.value);
  return run.ok;
}
