import { type MouseEvent, type ReactNode, useLayoutEffect, useRef } from 'react';
import { formatMoment } from '#common/format/clock.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Still } from '#runs/stories/story.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { cx } from '../../ui/index.ts';
import { useFocusRecovery, useHighlight } from '../screens/screenParts.ts';
import styles from './Story.module.css';
import { type PictureProps, StoryPicture } from './StoryPicture.tsx';

type Props = PictureProps & {
  readonly request: StoryRequest;
  /** The run plays to the moment of `steps` or the `secondAct`, and jumps to any other. */
  readonly screen: 'bet' | 'summary' | 'steps' | 'secondAct' | 'comparison' | 'editor';
  readonly still: Still & { readonly targets?: readonly string[] };
  readonly progress?: { readonly value: number; readonly max: number };
  readonly title?: ReactNode;
  /** At the end of the header. */
  readonly action?: ReactNode;
  readonly belowPicture?: ReactNode;
  readonly controls: ReactNode;
  readonly children: ReactNode;
  readonly onClickCapture?: (event: MouseEvent) => void;
};

/** The picture at a screen's moment, beside its text and its buttons. */
export function StoryFrame(props: Props) {
  const { request, screen, still, progress, isPlayground, hiddenParts, onPoint } = props;
  const { scenario, endMicros } = request;
  const { atMicros, targets = [] } = still;
  const text = useRef<HTMLDivElement>(null);
  const group = useFocusRecovery(progress?.value);
  const hasSteps = screen === 'steps' || screen === 'secondAct';
  const plays = hasSteps && !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;

  useLayoutEffect(() => {
    if (screen !== 'steps') text.current!.scrollTop = 0;
    // There's no next screen, so a clicker scrolls through the table. An embed takes the focus only from itself.
    if (screen === 'comparison' && document.hasFocus()) text.current!.focus({ preventScroll: true });
  }, [screen]);
  useHighlight(still.subject);

  return (
    <div className={cx(styles.story, styles[screen])} data-story={screen} onClickCapture={props.onClickCapture}>
      {progress && <progress className={styles.progress} aria-label="Progress" {...progress} />}
      <header className={styles.header}>
        {props.title}
        <span className={styles.clock}>{`${formatMoment(atMicros)} of ${formatMoment(endMicros)}`}</span>
        {props.action}
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it. */}
      <div ref={text} className={styles.text} tabIndex={0} data-scrolls="">
        {props.children}
      </div>
      {/* biome-ignore lint/a11y/useSemanticElements: these buttons are no form. */}
      <div ref={group} className={styles.controls} role="group" aria-label="Story controls" tabIndex={-1}>
        {props.controls}
      </div>
      <div className={styles.picture}>
        <div className={styles.sides}>
          {SIDES.slice(0, scenario.compare ? 2 : 1).map((side) => (
            <StoryPicture
              key={JSON.stringify([side, screen === 'secondAct', scenario.names, scenario.untilMs])}
              scenario={getSideScenario(scenario, side)}
              label={scenario.compare?.[side].label}
              {...{ isPlayground, atMicros, plays, targets, hiddenParts, onPoint }}
            />
          ))}
        </div>
        {props.belowPicture}
      </div>
    </div>
  );
}
