import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { formatMoment } from '../../format/clock.ts';
import { startFrameLoop } from '../../playback/frameLoop.ts';
import { withTerms } from '../../simulation/scenarios/terms.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { getWorldModule } from '../../state/worldModules.ts';
import { drawStory } from '../../stories/picture.ts';
import type { Still } from '../../stories/story.ts';
import type { StoryRequest } from '../../stories/storyRequest.ts';
import { cx } from '../../ui/index.ts';
import { useFocusRecovery, useHighlight } from '../screens/screenParts.ts';
import { SessionContext } from '../session/useSession.ts';
import { AccessibleNodeTable } from '../stage/AccessibleNodeTable.tsx';
import type { SceneController } from '../stage/index.ts';
import { CanInjectFaultsContext } from '../stage/tools/toolStore.ts';
import { WorldStage } from '../stage/WorldStage.tsx';
import { createPlayhead, isPlaying } from './playhead.ts';
import styles from './Story.module.css';

type Props = {
  readonly request: StoryRequest;
  /** The run plays to the moment of `steps`, and jumps to any other. */
  readonly screen: 'summary' | 'steps' | 'comparison';
  readonly still: Still;
  readonly hiddenParts?: readonly string[] | undefined;
  readonly progress: { readonly value: number; readonly max: number };
  readonly title?: ReactNode;
  readonly controls: ReactNode;
  readonly children: ReactNode;
  readonly onClickCapture?: (event: MouseEvent) => void;
};

/** The picture at a screen's moment, beside its text and its buttons. */
export function StoryFrame({
  request,
  screen,
  still,
  hiddenParts,
  progress,
  title,
  controls,
  children,
  ...rest
}: Props) {
  const { scenario, endMicros } = request;
  const { atMicros } = still;
  const [playhead] = useState(() =>
    createPlayhead(withTerms(getLoadedWorld(scenario.world)!, scenario), request, atMicros),
  );
  const isStill = !useStore(playhead.store, isPlaying);
  const [controller, setController] = useState<SceneController>();
  const picture = useMemo(
    () => drawStory(getWorldModule(scenario.world).get()!.drawing, hiddenParts ?? [], isStill),
    [scenario, hiddenParts, isStill],
  );
  const text = useRef<HTMLDivElement>(null);
  const group = useFocusRecovery(progress.value);

  useEffect(() => startFrameLoop(playhead.playable).destroy, [playhead]);
  useLayoutEffect(() => {
    const plays = screen === 'steps' && !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;
    (plays ? playhead.playTo : playhead.show)(atMicros);
  }, [playhead, screen, atMicros]);
  useLayoutEffect(() => {
    if (screen !== 'steps') text.current!.scrollTop = 0;
    // There's no next screen, so a clicker scrolls through the bars. An embed takes the focus only from itself.
    if (screen === 'comparison' && document.hasFocus()) text.current!.focus({ preventScroll: true });
  }, [screen]);
  useHighlight(still.subject);

  return (
    <div className={cx(styles.story, styles[screen])} data-story={screen} data-still={isStill || undefined} {...rest}>
      <progress className={styles.progress} aria-label="Progress" {...progress} />
      <header className={styles.header}>
        {title}
        <span className={styles.clock}>{`${formatMoment(atMicros)} of ${formatMoment(endMicros)}`}</span>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it. */}
      <div ref={text} className={styles.text} tabIndex={0} data-scrolls="">
        {children}
      </div>
      {/* biome-ignore lint/a11y/useSemanticElements: these buttons are no form. */}
      <div ref={group} className={styles.controls} role="group" aria-label="Story controls" tabIndex={-1}>
        {controls}
      </div>
      <div className={styles.picture}>
        <SessionContext value={playhead.session}>
          <div className={styles.stage} inert>
            <CanInjectFaultsContext value={false}>
              <WorldStage world={picture} isIllustration onController={setController} />
            </CanInjectFaultsContext>
          </div>
          {controller && isStill && <NodeTable controller={controller} />}
        </SessionContext>
      </div>
    </div>
  );
}

function NodeTable({ controller }: { readonly controller: SceneController }) {
  const { nodes, notices } = useStore(controller.store);
  return <AccessibleNodeTable nodes={nodes} notices={notices} />;
}
