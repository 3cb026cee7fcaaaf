import { useEffect, useState } from 'react';
import { readLog } from '../../log-parser/index.ts';
import type { GivenLog } from '../../state/givenLog.ts';
import { followFolder } from './followFolder.ts';
import LogCard from './LogCard.tsx';
import { playablePartOf, playRun, runOfLog } from './playLog.ts';

/** Plays each log of the folder that the server of this page watches. Where it has to ask something first, the card does so. */
export function WatchedFolder({ keepNames }: { readonly keepNames: boolean }) {
  const [asking, setAsking] = useState<GivenLog>();
  useEffect(() => {
    const leaving = new AbortController();
    followFolder(async (log) => {
      const isPlaying = await playAtOnce(log, keepNames).catch(() => false);
      if (!leaving.signal.aborted) setAsking(isPlaying ? undefined : log);
    }, leaving);
    return () => leaving.abort();
  }, [keepNames]);
  return (
    asking && (
      <LogCard key={`${asking.name} ${asking.bytes.length}`} given={asking} onClose={() => setAsking(undefined)} />
    )
  );
}

async function playAtOnce({ name, bytes }: GivenLog, keepNames: boolean): Promise<boolean> {
  const reading = readLog(bytes);
  if (!reading.ok) return false;
  const run = await runOfLog(playablePartOf(reading.log), { title: keepNames ? name : undefined, keepNames });
  if (run.ok) playRun(run.value);
  return run.ok;
}
