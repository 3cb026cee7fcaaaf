import { type RefObject, useCallback, useLayoutEffect, useRef } from 'react';
import type { Size } from '#engine/scene/parts/box.ts';
import type { Scene, SceneNode } from '#engine/scene/scene.ts';
import { isFrameDue } from '#runs/playback/frameLimiter.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import { useSidePanel, useWhyQuery } from '../../state/sidePanel/sidePanel.ts';
import { cx, useMediaQuery } from '../../ui/index.ts';
import { highlightStore } from '../session/highlightStore.ts';
import { useSessionStore } from '../session/useSession.ts';
import type { RendererEvent } from './drawing.ts';
import { animateNodeMoves, animateStateChanges, type NodeAnimation } from './nodeAnimation.ts';
import { findPulses, PULSE_MS } from './pulses.ts';
import { createRendererClient } from './rendererClient.ts';
import styles from './Stage.module.css';
import type { SceneController } from './sceneController.ts';
import { createShapeHandoff } from './shapeHandoff.ts';
import { type RendererHandle, startRenderer } from './startRenderer.ts';
import { findNodeChanges } from './stateChanges.ts';
import { createStyleResolver, onThemeOrFontChange } from './styleResolver.ts';

/** Above this playback speed, cards jump instead of animating, because the animation would lag behind the run. */
const MAX_ANIMATED_SPEED = 4;
/** With more nodes than this, individual cards are not animated. */
const MAX_ANIMATED_NODES = 24;

type AnimateNodes = (svg: SVGSVGElement, before: readonly SceneNode[], after: readonly SceneNode[]) => void;

type CanvasHandle = {
  readonly move: AnimateNodes;
  readonly draw: () => void;
  /** Redraws after discarding all cached styles and images. */
  readonly redrawAll: () => void;
  readonly onMessage: (message: RendererEvent) => void;
};

type StageCanvasProps = {
  readonly controller: SceneController;
  /** The SVG that contains the node elements, and the nodes that it currently shows. */
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly nodes: readonly SceneNode[];
  readonly size: Size;
  /** A remark highlights some nodes, so everything else is dimmed. */
  readonly isDimmed: boolean;
  /** Told whether the canvas shows the current run at the current size. It must be referentially stable. */
  readonly onCurrent: (isCurrent: boolean) => void;
};

/** The stage's canvas, which draws everything animated. During playback it also draws the shapes. */
export function StageCanvas({ controller, svg, nodes, size, isDimmed, onCurrent }: StageCanvasProps) {
  const session = useSessionStore();
  const host = useRef<HTMLDivElement>(null);
  const probe = useRef<HTMLElement>(null);
  const move = useCanvas(controller, host, probe, onCurrent);

  // Animate nodes to their new positions, unless the stage was resized or another run was opened.
  const last = useRef({ nodes, size, opened: session.getState().opened });
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { nodes, size, opened: session.getState().opened };
    const isSameSize = before.size.width === size.width && before.size.height === size.height;
    if (isSameSize && before.opened === last.current.opened) move(svg.current!, before.nodes, nodes);
  }, [nodes, size, session, svg, move]);

  return (
    <>
      <div
        ref={host}
        className={cx(styles.canvas, isDimmed && styles.dim)}
        style={roundToDevicePixels(size)}
        aria-hidden="true"
      />
      <span ref={probe} className={styles.probe} aria-hidden="true" />
    </>
  );
}

/** Rounds a size to device pixels. A canvas stretched by a fraction of a pixel has blurry text. */
const roundToDevicePixels = ({ width, height }: Size): Size => ({
  width: Math.round(width * devicePixelRatio) / devicePixelRatio,
  height: Math.round(height * devicePixelRatio) / devicePixelRatio,
});

/** Draws outside React's render cycle: whenever the playhead moves, and while a node pulses or changes position. */
function useCanvas(
  controller: SceneController,
  host: RefObject<HTMLElement | null>,
  probe: RefObject<HTMLElement | null>,
  onCurrent: StageCanvasProps['onCurrent'],
): AnimateNodes {
  const session = useSessionStore();
  const prefersReducedMotion = useMediaQuery('(prefers-reduced-motion: reduce)');
  const handle = useRef<CanvasHandle>(undefined);
  const whyQuery = useWhyQuery();
  const isOnThisSide = whyQuery?.about.kind === 'entry' && whyQuery.side === session.getState().side;
  const openId = useSidePanel(({ card }) =>
    card?.kind === 'message' && card.session === session ? card.id : undefined,
  );
  const queriedId = isOnThisSide ? whyQuery.about.id : openId;
  const highlightedId = useRef(queriedId);

  const rendererRef = useRef<RendererHandle>(undefined);
  useLayoutEffect(() => {
    rendererRef.current = startRenderer(
      host.current!,
      () => handle.current?.redrawAll(),
      (message) => handle.current?.onMessage(message),
    );
    return rendererRef.current.end;
  }, [host]);

  useLayoutEffect(() => {
    const renderer = rendererRef.current!;
    const { resolve, forget: clearStyleCache } = createStyleResolver(probe.current!);
    const client = createRendererClient(renderer, resolve);
    let sentScene: Scene | undefined;
    let sentMicros = 0;
    let paintedScene: Scene | undefined;
    let { opened } = session.getState();
    let moves: NodeAnimation | undefined;
    /** What was last on screen, while the SVG has yet to animate the changes since. */
    let seenNodes: readonly SceneNode[] | undefined;
    let pulsesEndMs: number | undefined;
    let frame: number | undefined;
    const handoff = createShapeHandoff({
      stage: host.current!.parentElement!,
      updateSvg: controller.renew,
      onCurrent,
      clearCanvas() {
        paintedScene = undefined;
        client.clearShapes();
      },
    });
    controller.setShapesOnCanvasGetter(handoff.isOnCanvas);
    const draw = () => {
      const state = session.getState();
      const { viewMicros, playing, opened: currentOpened } = state;
      if (currentOpened !== opened) {
        opened = currentOpened;
        sentScene = undefined;
        seenNodes = undefined;
        handoff.abandon();
        client.clear();
      }
      // The world has changed, and this stage is about to be replaced.
      if (!controller.isCurrentWorld()) return;
      if (state.pendingSeekMicros !== undefined) return;
      handoff.setCanvasEnabled(playing && renderer.isReady());
      controller.renew();
      const scene = controller.picture();
      if (sentScene !== scene) {
        client.adopt(scene);
        if (sentScene !== undefined && !prefersReducedMotion) {
          pulse(sentScene, scene);
          // Animated, a rewind would look like a restart or an election.
          const skipsSvgAnimation = viewMicros < sentMicros || (playing && handoff.isOnCanvas());
          seenNodes = skipsSvgAnimation ? undefined : (seenNodes ?? sentScene.nodes);
        }
      }
      sentScene = scene;
      sentMicros = viewMicros;
      // After a pause, the canvas must not show the end of an animation that the SVG is about to start.
      const isLeftToSvg = () => !playing && findNodeChanges(seenNodes ?? [], scene.nodes).length > 0;
      if (handoff.isOnCanvas() && paintedScene !== scene && !isLeftToSvg()) {
        paintedScene = scene;
        const speed = state.speed * getSpeedFactor(state);
        const animatesCards = speed <= MAX_ANIMATED_SPEED && scene.nodes.length <= MAX_ANIMATED_NODES;
        handoff.onSent(client.paintShapes(prefersReducedMotion || !playing ? 'none' : animatesCards ? 'all' : 'nodes'));
      }
      client.ask(highlightedId.current);
      if (moves?.isOver()) moves = undefined;
      if (pulsesEndMs !== undefined && performance.now() >= pulsesEndMs) {
        pulsesEndMs = undefined;
        renderer.send({ type: 'clearPulses' });
      }
      client.draw({
        viewMicros,
        isStepped: prefersReducedMotion && playing,
        isMoving: playing,
        areNodesMoving: moves !== undefined,
      });
      // During playback, the session already triggers a draw in every frame.
      if (moves !== undefined || (pulsesEndMs !== undefined && !playing))
        frame ??= requestAnimationFrame(onAnimationFrame);
    };
    const onAnimationFrame = (atMs: number) => {
      frame = undefined;
      if (isFrameDue(atMs)) draw();
      else frame = requestAnimationFrame(onAnimationFrame);
    };
    const pulse = (before: Scene, after: Scene) => {
      const pulses = findPulses(before.nodes, after.nodes, session.getState().frame.view);
      if (pulses.length === 0) return;
      pulsesEndMs = performance.now() + PULSE_MS;
      renderer.send({ type: 'pulses', pulses });
    };
    const redrawAll = () => {
      clearStyleCache();
      client.resendAll();
      paintedScene = undefined;
      draw();
    };
    handle.current = {
      draw,
      redrawAll,
      onMessage(message) {
        if (message.type === 'painted') handoff.onPainted(message.generation);
        if (message.type === 'redrawn' && message.epoch === client.getEpoch()) handoff.onRedrawn();
      },
      move(svg, before, after) {
        if (prefersReducedMotion || handoff.isOnCanvas()) return;
        animateStateChanges(svg, findNodeChanges(seenNodes ?? [], after));
        seenNodes = undefined;
        const next = animateNodeMoves(svg, before, after);
        if (next === undefined) return;
        moves = next;
        draw();
      },
    };
    const subscriptions = [
      session.subscribe((state, before) => {
        if (
          state.viewMicros !== before.viewMicros ||
          state.frame !== before.frame ||
          state.pendingSeekMicros !== before.pendingSeekMicros ||
          state.selection !== before.selection ||
          state.playing !== before.playing ||
          state.speed !== before.speed
        )
          draw();
      }),
      highlightStore.subscribe(draw),
      onThemeOrFontChange(redrawAll),
    ];
    draw();
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      if (frame !== undefined) cancelAnimationFrame(frame);
      renderer.send({ type: 'clearPulses' });
      handoff.abandon();
    };
  }, [session, controller, host, probe, prefersReducedMotion, onCurrent]);

  useLayoutEffect(() => {
    if (highlightedId.current === queriedId) return;
    highlightedId.current = queriedId;
    handle.current?.draw();
  }, [queriedId]);

  return useCallback<AnimateNodes>((svg, before, after) => handle.current?.move(svg, before, after), []);
}
