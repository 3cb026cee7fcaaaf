import { useEffect, useState } from 'react';
import { readLog } from '../../log-parser/index.ts';
import type { GivenLog } from '../../state/givenLog.ts';
import { followFolder } from './followFolder.ts';
import LogCard from './LogCard.tsx';
import { playablePartOf, playRun, runOfLog } from './playLog.ts';

/**
 * Plays each new log from the folder that the server watches. Opens the import dialog if a log can't be played as it
 * is.
 */
export function WatchedFolder({ keepNames }: { readonly keepNames: boolean }) {
  const [pendingLog, setPendingLog] = useState<GivenLog>();
  useEffect(() => {
    const controller = new AbortController();
    followFolder(async (log) => {
      const isPlaying = await tryPlayLog(log, keepNames).catch(() => false);
      if (!controller.signal.aborted) setPendingLog(isPlaying ? undefined : log);
    }, controller);
    return () => controller.abort();
  }, [keepNames]);
  return (
    pendingLog && (
      <LogCard
        key={`${pendingLog.name} ${pendingLog.bytes.length}`}
        given={pendingLog}
        onClose={() => setPendingLog(undefined)}
      />
    )
  );
}

async function tryPlayLog({ name, bytes }: GivenLog, keepNames: boolean): Promise<boolean> {
  const parsed = readLog(bytes);
  if (!parsed.ok) return false;
  const run = await runOfLog(playablePartOf(parsed.log), { title: keepNames ? name : undefined, keepNames });
  if (run.ok) playRun(run.value);
  return run.ok;
}
