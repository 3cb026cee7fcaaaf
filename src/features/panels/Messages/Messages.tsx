import { type CSSProperties, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { Viewport } from '../../../scene/scene.ts';
import type { LaneWorld } from '../../../scene/spaceTime/laneWorld.ts';
import { getWorldModule } from '../../../state/worldModules.ts';
import { cx, Lazy, VisuallyHidden } from '../../../ui/index.ts';
import type { Show } from '../Stage/index.ts';
import { createResolve, onNewLook } from '../Stage/resolve.ts';
import { useRoom } from '../Stage/useRoom.ts';
import { useSession, useTheSession } from '../useSession.ts';
import { useVisibleRangeStore } from '../visibleRangeStore.ts';
import { useWhyQuery } from '../whyStore.ts';
import { ChainList } from './ChainList.tsx';
import { Legend } from './Legend.tsx';
import styles from './Messages.module.css';
import { createSheet, type Sheet } from './sheet.ts';
import { type Tip, useGestures } from './useGestures.ts';
import { useWalking } from './useWalking.ts';

export type MessagesProps = {
  /** What floats over it, in pixels: actions above, the caption below. */
  readonly insets: Viewport['insets'];
  /** Hears where something may float without hiding the answer. */
  readonly onShow?: ((show: Pick<Show, 'quietPlace'>) => void) | undefined;
};

/** *Who said what to whom, and when?* All messages of a run: a lane for each process, and time along them. */
export default function Messages(props: MessagesProps) {
  const id = useSession((state) => state.world.id);
  const module = getWorldModule(id);
  return (
    <Lazy key={id} name={module.name} module={module}>
      {({ drawing }) => <MessagesOf world={drawing} {...props} />}
    </Lazy>
  );
}

function MessagesOf({ world, insets, onShow }: MessagesProps & { readonly world: LaneWorld }) {
  const session = useTheSession();
  const heading = useId();
  const box = useRef<HTMLElement>(null);
  const measure = useRef<HTMLElement>(null);
  const probe = useRef<HTMLElement>(null);
  const legend = useRef<HTMLDivElement>(null);
  const [picture, chain, now] = [useCanvasRef(), useCanvasRef(), useCanvasRef()];
  const room = useRoom(box, measure, insets);
  const [sheet, setSheet] = useState<Sheet>();
  const asked = useWhyQuery();
  const steps = asked?.answer?.steps;
  const askedId = asked?.about.kind === 'entry' ? asked.about.id : undefined;

  useLayoutEffect(() => {
    const { resolve, forget } = createResolve(probe.current!);
    const canvases = { picture: picture.current!, chain: chain.current!, now: now.current! };
    const made = createSheet(session, world, canvases, resolve);
    const leave = onNewLook(() => {
      forget();
      made.renew();
    });
    setSheet(made);
    return () => {
      leave();
      made.destroy();
    };
  }, [session, world, picture, chain, now]);

  useLayoutEffect(() => {
    if (sheet === undefined || room === undefined) return;
    const { size, insets } = room;
    const bottom = insets.bottom + legend.current!.offsetHeight;
    sheet.resize({ ...room, insets: { ...insets, bottom } }, size.width > size.height ? 'x' : 'y');
    const show = () => onShow?.({ quietPlace: sheet.quietPlace });
    show();
    return sheet.store.subscribe(show);
  }, [sheet, room, onShow]);

  useEffect(() => sheet?.answer(steps, askedId), [sheet, steps, askedId]);

  // Opened by a press, its keys work at once. Opened by a key, the focus stays where it is. An embed never takes it from its host.
  useEffect(() => {
    if (window.parent !== window.self && !document.hasFocus()) return;
    if (!document.activeElement?.matches(':focus-visible')) box.current!.focus({ preventScroll: true });
  }, []);

  const { tip, isOver, handlers } = useGestures(session, sheet, box, world);
  const { said, onKeyDown } = useWalking(session, sheet, world);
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
        <p role="status">{said}</p>
      </VisuallyHidden>
      <i ref={measure} className={styles.measure} aria-hidden="true" />
      {[picture, now, chain].map((ref, k) => (
        // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a picture, it takes no focus
        <canvas key={k} ref={ref} className={styles.canvas} style={room?.size} aria-hidden="true" />
      ))}
      <span ref={probe} className={styles.probe} aria-hidden="true" />
      {tip ? <InWords {...tip} /> : said && <AtStop sheet={sheet!} words={said} />}
      {room && <Legend ref={legend} world={world} bottom={room.insets.bottom} />}
      {sheet && <ChainList sheet={sheet} world={world} />}
    </section>
  );
}

/** Below a point of the picture. */
const InWords = ({ words, at }: Tip) => (
  <p className={styles.tip} aria-hidden="true" style={{ '--x': `${at.x}px`, top: at.y } as CSSProperties}>
    {words}
  </p>
);

/** Goes along when the picture moves. */
function AtStop({ sheet, words }: { readonly sheet: Sheet; readonly words: string }) {
  useVisibleRangeStore((state) => state.range);
  const stop = sheet.stop();
  const at = stop && sheet.placeOf(stop.address, stop.atMicros);
  return at && <InWords words={words} at={at} />;
}

const useCanvasRef = () => useRef<HTMLCanvasElement>(null);
