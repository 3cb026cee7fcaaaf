import { type RefObject, useCallback, useLayoutEffect, useRef } from 'react';
import type { Size } from '../../../scene/parts/box.ts';
import type { Scene, SceneNode } from '../../../scene/scene.ts';
import { cx, useMediaQuery } from '../../../ui/index.ts';
import { useTheSession } from '../useSession.ts';
import { useWhyQuery } from '../whyStore.ts';
import { createCanvas } from './canvas.ts';
import type { FromDrawing } from './drawing.ts';
import { createHandOver } from './handOver.ts';
import { type Moves, moveNodes } from './moves.ts';
import { PULSE_MS, pulsesBetween } from './pulses.ts';
import { createResolve, onNewLook } from './resolve.ts';
import styles from './Stage.module.css';
import type { Show } from './show.ts';
import { type Drawing, startDrawing } from './startDrawing.ts';

/** Above this speed, cards change their place at once: a glide would lag behind the run. */
const LIVELY_SPEED_MOST = 4;
/** More nodes than that are a crowd, in which single cards no longer glide. */
const CROWD = 24;

type Move = (svg: SVGSVGElement, before: readonly SceneNode[], after: readonly SceneNode[]) => void;

type Hand = {
  readonly move: Move;
  readonly draw: () => void;
  /** With nothing known of how things look. */
  readonly drawAnew: () => void;
  readonly onSaid: (message: FromDrawing) => void;
};

export type MovingProps = {
  readonly show: Show;
  /** The elements of the nodes, and the nodes as they show them. */
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly nodes: readonly SceneNode[];
  readonly size: Size;
  /** A sentence is about some nodes, and all else is dimmed. */
  readonly isDim: boolean;
};

/** All that moves on the stage. While the run plays, its canvas has the figures, too. */
export function Moving({ show, svg, nodes, size, isDim }: MovingProps) {
  const session = useTheSession();
  const host = useRef<HTMLDivElement>(null);
  const probe = useRef<HTMLElement>(null);
  const move = useCanvas(show, host, probe);

  // Within one run, those who stand elsewhere now go there. A stage of another size is another picture.
  const last = useRef({ nodes, size, opened: session.getState().opened });
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { nodes, size, opened: session.getState().opened };
    const isSamePlace = before.size.width === size.width && before.size.height === size.height;
    if (isSamePlace && before.opened === last.current.opened) move(svg.current!, before.nodes, nodes);
  }, [nodes, size, session, svg, move]);

  return (
    <>
      <div
        ref={host}
        className={cx(styles.canvas, isDim && styles.dim)}
        style={onWholePixels(size)}
        aria-hidden="true"
      />
      <span ref={probe} className={styles.probe} aria-hidden="true" />
    </>
  );
}

/** A canvas that is stretched by a part of a pixel would blur its words. */
const onWholePixels = ({ width, height }: Size): Size => ({
  width: Math.round(width * devicePixelRatio) / devicePixelRatio,
  height: Math.round(height * devicePixelRatio) / devicePixelRatio,
});

/** Draws outside React's render: whenever time passed, and while a node pulses or goes to a new place. */
function useCanvas(show: Show, host: RefObject<HTMLElement | null>, probe: RefObject<HTMLElement | null>): Move {
  const session = useTheSession();
  const isStill = useMediaQuery('(prefers-reduced-motion: reduce)');
  const hand = useRef<Hand>(undefined);
  const asked = useWhyQuery();
  const isHere = asked?.about.kind === 'entry' && asked.side === session.getState().side;
  const askedId = isHere ? asked.about.id : undefined;
  const lit = useRef(askedId);

  const started = useRef<Drawing>(undefined);
  useLayoutEffect(() => {
    started.current = startDrawing(
      host.current!,
      () => hand.current?.drawAnew(),
      (message) => hand.current?.onSaid(message),
    );
    return started.current.end;
  }, [host]);

  useLayoutEffect(() => {
    const drawing = started.current!;
    const { resolve, forget } = createResolve(probe.current!);
    const pen = createCanvas(drawing, resolve);
    let adopted: Scene | undefined;
    let painted: Scene | undefined;
    let { opened } = session.getState();
    let moves: Moves | undefined;
    let pulsesEndMs: number | undefined;
    let frame: number | undefined;
    const figures = createHandOver({
      stage: host.current!.parentElement!,
      renewElements: show.renew,
      clearCanvas() {
        painted = undefined;
        pen.dropFigures();
      },
    });
    show.leaveFigures(figures.isOnCanvas);
    const draw = () => {
      const { viewMicros, playing, speed, opened: now } = session.getState();
      if (now !== opened) {
        opened = now;
        adopted = undefined;
        figures.abandon();
        pen.clear();
      }
      // The stage of another world is on its way.
      if (!show.isHere()) return;
      figures.want(playing && drawing.isReady());
      show.renew();
      const picture = show.picture();
      if (adopted !== picture) {
        pen.adopt(picture);
        if (adopted !== undefined && !isStill) pulse(adopted, picture);
      }
      adopted = picture;
      if (figures.isOnCanvas() && painted !== picture) {
        painted = picture;
        const isLively = speed <= LIVELY_SPEED_MOST && picture.nodes.length <= CROWD;
        figures.told(pen.paintFigures(isStill || !playing ? 'none' : isLively ? 'all' : 'nodes'));
      }
      pen.ask(lit.current);
      if (moves?.isOver()) moves = undefined;
      if (pulsesEndMs !== undefined && performance.now() >= pulsesEndMs) {
        pulsesEndMs = undefined;
        drawing.tell({ is: 'noPulses' });
      }
      pen.draw({
        viewMicros,
        inSteps: isStill && playing,
        isMoving: playing,
        areMoving: moves !== undefined,
      });
      // A run that plays brings its own frames.
      if (moves !== undefined || (pulsesEndMs !== undefined && !playing)) frame ??= requestAnimationFrame(goOn);
    };
    const goOn = () => {
      frame = undefined;
      draw();
    };
    const pulse = (before: Scene, after: Scene) => {
      const pulses = pulsesBetween(before.nodes, after.nodes);
      if (pulses.length === 0) return;
      pulsesEndMs = performance.now() + PULSE_MS;
      drawing.tell({ is: 'pulses', pulses });
    };
    const drawAnew = () => {
      forget();
      pen.drawAnew();
      painted = undefined;
      draw();
    };
    hand.current = {
      draw,
      drawAnew,
      onSaid(message) {
        if (message.is === 'painted') figures.onPainted(message.turn);
        // A drawing that has just become ready has no figures either.
        else figures.onCleared();
      },
      move(svg, before, after) {
        const next = isStill || figures.isOnCanvas() ? undefined : moveNodes(svg, before, after);
        if (next === undefined) return;
        moves = next;
        draw();
      },
    };
    const stops = [
      session.subscribe((state, before) => {
        if (
          state.viewMicros !== before.viewMicros ||
          state.frame !== before.frame ||
          state.selection !== before.selection ||
          state.playing !== before.playing ||
          state.speed !== before.speed
        )
          draw();
      }),
      onNewLook(drawAnew),
    ];
    draw();
    return () => {
      for (const stop of stops) stop();
      if (frame !== undefined) cancelAnimationFrame(frame);
      drawing.tell({ is: 'noPulses' });
      figures.abandon();
    };
  }, [session, show, host, probe, isStill]);

  useLayoutEffect(() => {
    if (lit.current === askedId) return;
    lit.current = askedId;
    hand.current?.draw();
  }, [askedId]);

  return useCallback<Move>((svg, before, after) => hand.current?.move(svg, before, after), []);
}
