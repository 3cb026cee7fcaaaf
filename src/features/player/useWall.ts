import { useState } from 'react';
import { useStepState } from '../../state/lessonPosition.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { setOpenDrawer } from '../panels/drawerStore.ts';
import { useIsPlaying } from '../panels/useSession.ts';

type WallLayout = {
  /** The page shows only what the room needs. */
  readonly isPlain: boolean;
  /** The caption and the transport are hidden, because nobody is watching a run. */
  readonly hidesPlayback: boolean;
  readonly toggleTools: () => void;
};

/** What a projected lesson hides. *Tools* shows everything until the next step, and so does an open drawer. */
export function useWall(isWall: boolean, hasDrawer: boolean): WallLayout {
  const step = usePositionStore(({ shown }) => isWall && `${shown?.lesson} ${shown?.step}`);
  const phase = usePositionStore(({ shown }) => isWall && shown?.phase);
  const isPlaying = useIsPlaying();
  const isExerciseRun = useStepState()?.isOwnRun === true;
  const [tools, setTools] = useState({ step, isShown: false });
  if (tools.step !== step) setTools({ step, isShown: false });

  const isPlain = isWall && !tools.isShown && !hasDrawer;
  const isWatching = phase === 'run' || isPlaying || isExerciseRun;
  return {
    isPlain,
    hidesPlayback: isPlain && !isWatching,
    toggleTools() {
      setTools({ step, isShown: isPlain });
      setOpenDrawer(undefined);
    },
  };
}
