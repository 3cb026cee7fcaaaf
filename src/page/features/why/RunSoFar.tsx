import { formatMoment } from '#common/format/clock.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { describeMissedStep } from '#runs/dares/missedSteps.ts';
import { afterSeek } from '#runs/playback/session.ts';
import type { FixTrial, Story } from '#runs/stories/story.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { Button } from '../../ui/index.ts';
import { useSessionStore } from '../session/useSession.ts';
import { Bars } from '../story/Bars.tsx';
import { useUndoneStep } from './useWhatHelps.ts';
import styles from './WhatHelps.module.css';
import { returnToControls } from './WhatHelps.tsx';

/** The story's comparison, over the run up to the question. */
export function RunSoFar({ story, askedMicros }: { readonly story: Story; readonly askedMicros: Micros }) {
  // A following phone can't change the room's past.
  const { isFollowing } = useFollowing();
  const { comparison } = story;
  if (comparison.bars.length < 2) return null;
  return (
    <div className={styles.help} data-run-so-far="">
      <h3>
        {comparison.title} <span className={styles.muted}>{`(replays of the first ${formatMoment(askedMicros)})`}</span>
      </h3>
      <Bars
        story={story}
        isCompact
        renderActions={(trial, labelId) => !isFollowing && <TryButton {...{ trial, labelId, askedMicros }} />}
      />
    </div>
  );
}

type TryButtonProps = { readonly trial: FixTrial; readonly labelId: string; readonly askedMicros: Micros };

function TryButton({ trial, labelId, askedMicros }: TryButtonProps) {
  const session = useSessionStore();
  const undone = useUndoneStep(trial, askedMicros);
  return (
    <>
      <Button
        kind="quiet"
        aria-describedby={labelId}
        onClick={({ detail }) => {
          session.getState().tryScript(trial.script, trial.atMicros, trial.watchMicros);
          afterSeek(session, session.getState().play);
          returnToControls(trial.rowId, detail === 0);
        }}
      >
        Try it
      </Button>
      {undone && <p data-missed-step={undone.kind}>{describeMissedStep(undone)}</p>}
    </>
  );
}
