import { type CSSProperties, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { getTimeAxis } from '#engine/scene/spaceTime/lanes.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import { useSidePanel, useWhyQuery } from '../../../state/sidePanel/sidePanel.ts';
import { getWorldModule } from '../../../state/worldModules.ts';
import { cx, Lazy, VisuallyHidden } from '../../../ui/index.ts';
import { useStepStore } from '../../session/steps/stepStore.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { useVisibleRangeStore } from '../../session/visibleRangeStore.ts';
import type { SceneController } from '../../stage/index.ts';
import { createStyleResolver, onThemeOrFontChange } from '../../stage/styleResolver.ts';
import { useViewport } from '../../stage/useViewport.ts';
import { ChainList } from './ChainList.tsx';
import { createDiagramController, type DiagramController } from './diagramController.ts';
import { Legend } from './Legend.tsx';
import styles from './Messages.module.css';
import { useDiagramKeyboard } from './useDiagramKeyboard.ts';
import { type TooltipState, useGestures } from './useGestures.ts';

export type MessagesProps = {
  /** Receives the means to position an overlay so that it does not cover the answer. */
  readonly onController?: ((notify: Pick<SceneController, 'findFreeArea'>) => void) | undefined;
};

/** The Messages view: a sequence diagram of the run, with a lane for each process. */
export default function Messages(props: MessagesProps) {
  const id = useSession((state) => state.world.id);
  const module = getWorldModule(id);
  return (
    <Lazy key={id} name={module.name} module={module}>
      {({ drawing }) => <WorldMessages world={drawing} {...props} />}
    </Lazy>
  );
}

function WorldMessages({ world, onController }: MessagesProps & { readonly world: LaneWorld }) {
  const session = useSessionStore();
  const heading = useId();
  const box = useRef<HTMLElement>(null);
  const ruler = useRef<HTMLElement>(null);
  const probe = useRef<HTMLElement>(null);
  const legend = useRef<HTMLDivElement>(null);
  const [picture, chain, now] = [useCanvasRef(), useCanvasRef(), useCanvasRef()];
  const viewport = useViewport(box, ruler);
  const [diagram, setDiagram] = useState<DiagramController>();
  const whyQuery = useWhyQuery();
  const steps = whyQuery?.answer?.steps;
  const queriedId = whyQuery?.about.kind === 'entry' ? whyQuery.about.id : undefined;

  useLayoutEffect(() => {
    const { resolve, forget: clearStyleCache } = createStyleResolver(probe.current!);
    const canvases = { picture: picture.current!, chain: chain.current!, now: now.current! };
    const created = createDiagramController(session, world, canvases, resolve);
    const unsubscribe = onThemeOrFontChange(() => {
      clearStyleCache();
      created.repaint();
    });
    setDiagram(created);
    return () => {
      unsubscribe();
      created.destroy();
    };
  }, [session, world, picture, chain, now]);

  useLayoutEffect(() => {
    if (diagram === undefined || viewport === undefined) return;
    const bottom = legend.current!.offsetHeight;
    diagram.resize({ ...viewport, insets: { top: 0, bottom } }, getTimeAxis(viewport));
    const notify = () => onController?.({ findFreeArea: diagram.findFreeArea });
    notify();
    return diagram.store.subscribe(notify);
  }, [diagram, viewport, onController]);

  useEffect(() => diagram?.setAnswer(steps, queriedId), [diagram, steps, queriedId]);

  const openId = useSidePanel(({ card }) => (card?.kind === 'message' ? card.id : undefined));
  const stepIds = useStepStore(({ shown }) => shown?.messageIds);
  useEffect(() => diagram?.markMessages(openId === undefined ? (stepIds ?? []) : [openId]), [diagram, openId, stepIds]);

  // If opened by a click, take the focus so that the keys work at once. If opened by keyboard, leave the focus alone.
  // An embed never steals the focus from its host page.
  useEffect(() => {
    if (window.parent !== window.self && !document.hasFocus()) return;
    if (!document.activeElement?.matches(':focus-visible')) box.current!.focus({ preventScroll: true });
  }, []);

  const { tip, isOver, handlers } = useGestures(session, diagram, box, world);
  const { announcement, onKeyDown } = useDiagramKeyboard(session, diagram, world);
  return (
    <section
      ref={box}
      className={cx(styles.messages, isOver && styles.pressable)}
      aria-labelledby={heading}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: one walks through it with arrow keys
      tabIndex={0}
      data-own-arrows
      onKeyDown={onKeyDown}
      {...handlers}
    >
      <VisuallyHidden>
        <h2 id={heading}>Who said what to whom, and when?</h2>
        <p role="status">{announcement}</p>
      </VisuallyHidden>
      <i ref={ruler} className={styles.ruler} aria-hidden="true" />
      {[picture, now, chain].map((ref, k) => (
        // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a picture, it takes no focus
        <canvas key={k} ref={ref} className={styles.canvas} style={viewport?.size} aria-hidden="true" />
      ))}
      <span ref={probe} className={styles.probe} aria-hidden="true" />
      {tip ? <Tooltip {...tip} /> : announcement && <CursorTooltip diagram={diagram!} text={announcement} />}
      {viewport && <Legend ref={legend} world={world} jobFocus={diagram?.jobFocus} />}
      {diagram && <ChainList diagram={diagram} world={world} />}
    </section>
  );
}

/** A tooltip below a point of the diagram. */
const Tooltip = ({ text, at }: TooltipState) => (
  <p className={styles.tip} aria-hidden="true" style={{ '--x': `${at.x}px`, top: at.y } as CSSProperties}>
    {text}
  </p>
);

/** The tooltip of the keyboard cursor. It follows when the diagram pans or zooms. */
function CursorTooltip({ diagram, text }: { readonly diagram: DiagramController; readonly text: string }) {
  useVisibleRangeStore((state) => state.range);
  const stop = diagram.getCursor();
  const at = stop && diagram.getPoint(stop.address, stop.atMicros);
  return at && <Tooltip text={text} at={at} />;
}

const useCanvasRef = () => useRef<HTMLCanvasElement>(null);
