import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { getComparison } from '#runs/playback/comparison.ts';
import { Button } from '../../ui/index.ts';
import { useSecondSession } from '../session/useSecondSession.ts';
import { useSessionStore } from '../session/useSession.ts';
import styles from './SeekProgress.module.css';

/** A shorter seek shows no progress, which would only flash. */
const DELAY_MS = 400;

/** Covers the stage with a progress bar during a long seek. Its parent must be positioned. */
export function SeekProgress({ canStop = true }) {
  const { playable } = getComparison(useSessionStore());
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    function reset(): void {
      clearTimeout(timer);
      timer = undefined;
      setLong(false);
    }
    function update(): void {
      if (playable.getState().pendingSeekMicros !== undefined) timer ??= setTimeout(() => setLong(true), DELAY_MS);
      else if (timer !== undefined) reset();
    }
    update();
    const unsubscribe = playable.subscribe(update);
    return () => {
      unsubscribe();
      reset();
    };
  }, [playable]);
  return isLong && <ProgressBar canStop={canStop} />;
}

function ProgressBar({ canStop }: { readonly canStop: boolean }) {
  const first = useSessionStore();
  const second = useSecondSession(first) ?? first;
  const percent = (useStore(first.seekProgress) + useStore(second.seekProgress)) / 2;
  return (
    <div className={styles.cover} data-seek-progress="">
      <label className={styles.label}>
        Fast-forwarding the run…
        <progress max={100} value={Math.floor(percent)} />
      </label>
      {canStop && !first.isRemoteControlled() && <Button onClick={first.getState().stopSeek}>Stop here</Button>}
    </div>
  );
}
