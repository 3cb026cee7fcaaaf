import { useState } from 'react';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { type TimedStep, toStorySteps } from '#runs/stories/storySteps.ts';
import { Button, lazyComponent, useIsPhone } from '../../ui/index.ts';

const WatchSteps = lazyComponent('the steps', () => import('../story/WatchSteps.tsx'));

type Props = {
  readonly request: StoryRequest;
  readonly title: string;
  readonly question: string | undefined;
  readonly steps: readonly TimedStep[];
};

/** On a phone, the answer covers the picture, so this plays its steps beside it. */
export function WatchButton({ steps, ...props }: Props) {
  const [isOpen, setOpen] = useState(false);
  if (!useIsPhone()) return null;
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        Watch the steps
      </Button>
      {isOpen && <WatchSteps {...props} steps={toStorySteps(steps, props.request)} onClose={() => setOpen(false)} />}
    </>
  );
}
