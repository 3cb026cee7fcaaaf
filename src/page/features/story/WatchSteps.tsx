import { useState } from 'react';
import type { StoryStep } from '#runs/stories/story.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { useScreenKeys } from '../screens/useScreenKeys.ts';
import { StepList } from './StepList.tsx';
import styles from './Story.module.css';
import { StoryFrame } from './StoryFrame.tsx';
import { getStillAt, listStepMoments } from './steps.ts';

type Props = {
  readonly request: StoryRequest;
  readonly title: string;
  readonly question: string | undefined;
  readonly steps: readonly StoryStep[];
  readonly onClose: () => void;
};

/** Plays the steps of *Why?* beside the picture. It has a run of its own, so the playground stays where it is. */
export default function WatchSteps({ request, title, question, steps, onClose }: Props) {
  const [index, setIndex] = useState(0);
  const moments = listStepMoments(steps);
  const atMicros = moments[index]!;
  const next = index < moments.length - 1 ? () => setIndex(index + 1) : undefined;
  const back = index > 0 ? () => setIndex(index - 1) : undefined;
  useScreenKeys({ next, back, isInDialog: true });
  const controls = (
    <>
      {back && (
        <Button kind="plain" className={styles.back} onClick={back}>
          Back
        </Button>
      )}
      <Button kind="primary" onClick={next ?? onClose}>
        {next ? 'Next' : 'Done'}
      </Button>
    </>
  );
  return (
    <Dialog title={title} size="screen" onClose={onClose}>
      <StoryFrame
        request={request}
        screen="steps"
        isPlayground
        still={getStillAt(steps, atMicros)}
        progress={{ value: index + 1, max: moments.length }}
        controls={controls}
      >
        <div aria-live="polite">
          <StepList steps={steps} question={question} atMicros={atMicros} />
        </div>
      </StoryFrame>
    </Dialog>
  );
}
