import { createStore } from 'zustand/vanilla';
import type { WhyStep } from '#engine/narration/why.ts';
import type { Sides } from '#engine/scene/partitionGroups.ts';
import type { Box, Point, Size } from '#engine/scene/parts/box.ts';
import type { MessageAppearance, Tone, Viewport } from '#engine/scene/scene.ts';
import { getBandLabelBoxes, getLaneBands, type LaneBand } from '#engine/scene/spaceTime/bands.ts';
import {
  buildCausalChain,
  type CausalChain,
  type ChainLabel,
  getChainBoxes,
  getChainTimeSpan,
  placeChainLabels,
} from '#engine/scene/spaceTime/causalChain.ts';
import { type JobPath, layoutJobPath } from '#engine/scene/spaceTime/jobPath.ts';
import {
  createTimeScale,
  type LaneLayout,
  layoutLanes,
  selectLaneAddresses,
  sortByProcessKind,
  toDiagramPoint,
} from '#engine/scene/spaceTime/lanes.ts';
import type { LaneWorld } from '#engine/scene/spaceTime/laneWorld.ts';
import {
  layoutMessageLines,
  type MessageLineOptions,
  type MessageLines,
} from '#engine/scene/spaceTime/messageLines.ts';
import { type DiagramTarget, hitTestDiagram, type LaneStop } from '#engine/scene/spaceTime/navigation.ts';
import { placeDiagramOverlay } from '#engine/scene/spaceTime/placeDiagramOverlay.ts';
import {
  createTimeWindow,
  getWindowWidth,
  revealRange,
  scrollToPlayhead,
  type TimeWindow,
  windowAround,
} from '#engine/scene/spaceTime/timeWindow.ts';
import { getFaultTones, getLastPartition, TraceSegment } from '#engine/scene/spaceTime/traceSegment.ts';
import { distributionMean } from '#engine/simulation/kernel/distributions.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { isFrameDue } from '#runs/playback/frameLimiter.ts';
import type { Session } from '#runs/playback/session.ts';
import { TraceReplay } from '#runs/playback/traceReplay.ts';
import { getBands } from '../../session/bands.ts';
import { setVisibleRange } from '../../session/visibleRangeStore.ts';
import type { StyleResolver } from '../../stage/paintMarks.ts';
import { createJobFocus } from './jobFocus.ts';
import { LanePainter, paintChain, paintChainLabels, paintDiagram } from './paintDiagram.ts';
import { paintPlayhead } from './paintPlayhead.ts';

/** The initial window spans this many seconds of playback. */
const INITIAL_WINDOW_S = 6;
/** The time budget per frame for replaying the trace. */
const REPLAY_BUDGET_MS = 6;
/** How much is replayed on each side of the window, as a fraction of its width. */
const OVERSCAN = 0.5;
/** The browser allocates a new buffer on each of a canvas's first few paints. */
const WARMUP_PAINTS = 3;
const ANIMATION_MS = 380;
const REDRAW_INTERVAL_MS = 150;
/** Lanes may be reordered only this long after the user last moved the window. */
const REORDER_DELAY_MS = 300;
/** The margin between the diagram's edge and an overlay, in units. */
const OVERLAY_MARGIN = 8;

export type DiagramCanvases = {
  readonly picture: HTMLCanvasElement;
  readonly chain: HTMLCanvasElement;
  readonly now: HTMLCanvasElement;
};

/**
 * Controls the pannable sequence diagram, outside React's render cycle. It uses three canvases with different update
 * rates: lanes and messages (when the window moves or more has been replayed), the causal chain (when there is an
 * answer), and the playhead (every frame).
 */
export function createDiagramController(
  session: Session,
  world: LaneWorld,
  canvases: DiagramCanvases,
  resolve: StyleResolver,
) {
  const faces = new Map<string, MessageAppearance>();
  const replay = new TraceReplay(session, () => new TraceSegment(world, faces));
  let viewport: Viewport | undefined;
  let axis: 'x' | 'y' = 'x';
  let window: TimeWindow = getInitialWindow();
  let animation: { readonly from: TimeWindow; readonly to: TimeWindow; readonly startMs: number } | undefined;
  let lanes: LaneLayout | undefined;
  let sides: Sides = [];
  let isHeld = false;
  let movedMs = Number.NEGATIVE_INFINITY;
  let bands: readonly LaneBand[] = [];
  let leaderless: readonly TimeWindow[] = [];
  let messageLines: MessageLines | undefined;
  let faultTones: ReadonlyMap<Address, Tone | undefined> = new Map();
  let jobPath: JobPath | undefined;
  let steps: readonly Pick<WhyStep, 'entryIds' | 'silence'>[] | undefined;
  let queriedId: number | undefined;
  let chain: CausalChain | undefined;
  let chainLabels: readonly ChainLabel[] = [];
  /** The answer has been scrolled into view once, so updates to it don't scroll again. */
  let isRevealed = false;
  let hovered: DiagramTarget | undefined;
  let markedIds: readonly number[] = [];
  let cursor: LaneStop | undefined;
  let isFollowing = session.getState().playing;
  let isReplayed = false;
  /** The previous frame replayed part of the trace, which can now be drawn. */
  let hasNewSegments = false;
  let isStale = true;
  let isPainted = false;
  let isFirstFrame = true;
  let paintCount = 0;
  let drawnMs = 0;
  /** The inputs from which the playhead canvas was last drawn. */
  let playheadInputs: readonly unknown[] = [];
  let frame: number | undefined;
  const store = createStore<{ readonly chain: CausalChain | undefined }>(() => ({ chain: undefined }));
  const { selection } = session.getState();
  const jobFocus = world.getJobIds && createJobFocus(selection?.kind === 'item' ? selection.id : undefined, repaint);

  function getDefaultWidth(): Micros {
    return INITIAL_WINDOW_S * 1_000_000 * session.getState().opened.speed;
  }

  /** If paused after a leaderless period, the latest such period. Otherwise the time around the playhead. */
  function getInitialWindow(): TimeWindow {
    const { playing, viewMicros, untilMicros } = session.getState();
    const last = playing ? undefined : getLeaderlessPeriods(viewMicros).at(-1);
    if (last !== undefined) return windowAround(last.fromMicros, last.toMicros, untilMicros, getDefaultWidth());
    const width = getDefaultWidth();
    return createTimeWindow(viewMicros - 0.8 * width, width, untilMicros);
  }

  /** The leaderless periods up to a time, except the one with which every run starts. */
  function getLeaderlessPeriods(untilMicros: Micros): readonly TimeWindow[] {
    const { world: definition, frontier } = session.getState();
    return getBands(definition, frontier)
      .filter(({ kind, fromMicros }) => kind === 'nobody' && fromMicros > 0 && fromMicros < untilMicros)
      .map(({ fromMicros, toMicros = untilMicros }) => ({ fromMicros, toMicros: Math.min(toMicros, untilMicros) }));
  }

  const getSegments = () => replay.collectors();
  const prefersReducedMotion = () => globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? true;

  function getLineOptions(): MessageLineOptions {
    const { frontier, frontierMicros, world: definition } = session.getState();
    const { parameters } = frontier.view;
    const dues = new Map(frontier.view.inFlight().map(({ id, dueMicros }) => [id, dueMicros]));
    const latencies = new Map<string, Micros>();
    return {
      knownMicros: frontierMicros,
      getDueMicros: (id) => dues.get(id),
      getLatencyMicros(from, to) {
        const key = `${from} ${to}`;
        let mean = latencies.get(key);
        if (mean === undefined) {
          mean = distributionMean(definition.kernel.link(from, to, parameters).latency);
          latencies.set(key, mean);
        }
        return mean;
      },
    };
  }

  function layOut(): LaneLayout {
    const { frontier, world: definition } = session.getState();
    const selected = selectLaneAddresses(getSegments(), axis, faultTones.keys(), chain?.addresses);
    const hasMessages = getSegments().some(({ ids }) => ids.length > 0);
    const shown = hasMessages ? selected : [...selected, ...frontier.view.addresses()];
    return layoutLanes(sortByProcessKind(shown, definition.processes), viewport!, axis, {
      getName: (address) => world.shortName(address, frontier.view),
      sides,
      prioritized: new Set([...faultTones.keys(), ...(chain?.addresses ?? [])]),
    });
  }

  /** The job whose path is in front. An answer's causal chain takes its place. */
  function updateFocusedJob(): number | undefined {
    if (jobFocus === undefined) return undefined;
    const { viewMicros, playing, pendingSeekMicros } = session.getState();
    // What comes after the playhead is faded, so the job is chosen from what came before.
    const toMicros = viewMicros > window.fromMicros ? Math.min(viewMicros, window.toMicros) : window.toMicros;
    if (isReplayed && pendingSeekMicros === undefined) jobFocus.update(getSegments(), { ...window, toMicros }, playing);
    const { isOn, jobId } = jobFocus.store.getState();
    return isOn && chain === undefined ? jobId : undefined;
  }

  function moveTo(next: TimeWindow): void {
    if (next.fromMicros === window.fromMicros && next.toMicros === window.toMicros) return;
    window = next;
    isReplayed = false;
    isStale = true;
    setVisibleRange({ window, show });
  }

  /** Moves the window immediately, for direct manipulation. */
  function show(next: TimeWindow): void {
    animation = undefined;
    movedMs = performance.now();
    moveTo(next);
    updateFollowing();
    // An interrupted animation has not published its chain yet.
    if (store.getState().chain !== chain) publishChain();
    requestDraw();
  }

  /** Animates the window to a time range. */
  function animateTo(to: TimeWindow): void {
    if (prefersReducedMotion()) {
      show(to);
      return publishChain();
    }
    animation = { from: window, to, startMs: performance.now() };
    requestDraw();
  }

  function stepAnimation(): void {
    if (animation === undefined) return;
    const { from, to, startMs } = animation;
    const progress = Math.min(1, (performance.now() - startMs) / ANIMATION_MS);
    const eased = progress * progress * (3 - 2 * progress);
    const lerp = (a: number, b: number) => a + eased * (b - a);
    moveTo({ fromMicros: lerp(from.fromMicros, to.fromMicros), toMicros: lerp(from.toMicros, to.toMicros) });
    if (progress < 1) return;
    animation = undefined;
    updateFollowing();
    publishChain();
  }

  /** Follows the playhead from now on if it is inside the window. */
  function updateFollowing(): void {
    const { viewMicros } = session.getState();
    isFollowing = viewMicros >= window.fromMicros && viewMicros <= window.toMicros;
  }

  function publishChain(): void {
    store.setState({ chain });
  }

  /** Builds the answer's causal chain once its part of the trace has been replayed. */
  function findChain(): void {
    if (steps === undefined || chain !== undefined) return;
    const ids = [...steps.flatMap(({ entryIds }) => entryIds), ...(queriedId === undefined ? [] : [queriedId])];
    const silences = steps.flatMap(({ silence }) => (silence ? [silence.sinceMicros, silence.untilMicros] : []));
    if (ids.length + silences.length === 0) return;
    const [from, to] = ids.length > 0 ? replay.getTimeRange(ids) : [Number.POSITIVE_INFINITY, 0];
    if (!replay.replayRange(Math.min(from, ...silences), Math.max(to, ...silences), REPLAY_BUDGET_MS))
      return requestDraw();
    chain = buildCausalChain(steps, getSegments(), queriedId);
    isStale = true;
    const span = getChainTimeSpan(chain);
    if (span !== undefined && !isRevealed)
      animateTo(revealRange(window, ...span, getDefaultWidth(), session.getState().untilMicros));
    isRevealed = true;
  }

  /** Groups the lanes by the sides of the latest partition, but not during a gesture or an animation. */
  function updatePartitionSides(): void {
    if (isHeld || animation !== undefined) return;
    if (performance.now() - movedMs < REORDER_DELAY_MS) return requestDraw();
    const next = getLastPartition(getSegments(), window);
    if (JSON.stringify(next) === JSON.stringify(sides)) return;
    sides = next;
    isStale = true;
  }

  function resetCanvas(canvas: HTMLCanvasElement): CanvasRenderingContext2D | null {
    const context = canvas.getContext('2d');
    if (context === null) return null;
    const { width, height } = viewport!.size;
    const ratio = devicePixelRatio;
    const [widthPx, heightPx] = [Math.round(width * ratio), Math.round(height * ratio)];
    if (canvas.width !== widthPx || canvas.height !== heightPx) [canvas.width, canvas.height] = [widthPx, heightPx];
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    return context;
  }

  function draw(atMs: number): void {
    frame = undefined;
    if (viewport === undefined) return;
    // An unfinished replay has a fixed budget per frame, so the cap would slow it down.
    if (!isFrameDue(atMs) && !hasNewSegments) return requestDraw();
    const { playing, viewMicros, untilMicros, frontierMicros } = session.getState();
    findChain();
    stepAnimation();
    if (isFollowing && animation === undefined)
      moveTo(scrollToPlayhead(window, viewMicros, untilMicros, { follows: playing }));
    // Replaying and drawing happen in separate frames. During a long replay, draw only at intervals.
    const isDue = isStale || performance.now() - drawnMs > REDRAW_INTERVAL_MS;
    if (!isReplayed && !(isDue && hasNewSegments)) {
      const overscan = OVERSCAN * getWindowWidth(window);
      isReplayed = replay.replayRange(window.fromMicros - overscan, window.toMicros + overscan, REPLAY_BUDGET_MS);
      hasNewSegments = !isReplayed;
      if (!isReplayed) return requestDraw();
      isStale = true;
    }
    isStale ||= hasNewSegments;
    hasNewSegments = false;
    updatePartitionSides();
    if (isStale) {
      isStale = false;
      isPainted = false;
      drawnMs = performance.now();
      faultTones = getFaultTones(getSegments(), window);
      const next = layOut();
      if (JSON.stringify(next) !== JSON.stringify(lanes)) lanes = next;
      leaderless = getLeaderlessPeriods(frontierMicros);
      bands = getLaneBands(lanes!, getSegments(), window, frontierMicros);
      const options = { ...getLineOptions(), labelBoxes: getBandLabelBoxes(lanes!, bands) };
      messageLines = layoutMessageLines(lanes!, getSegments(), window, options);
      const jobId = updateFocusedJob();
      jobPath = jobId === undefined ? undefined : layoutJobPath(jobId, lanes!, getSegments(), window, options);
      chainLabels = chain === undefined ? [] : placeChainLabels(chain, lanes!, window);
    }
    // The first layout and paints are slow, so spread them over several frames.
    if (isFirstFrame) {
      isFirstFrame = false;
      return requestDraw();
    }
    if (!isPainted) {
      paintAll();
      if (paintCount++ < WARMUP_PAINTS) return requestDraw();
    }
    const inputs = [lanes, window, viewMicros, frontierMicros, hovered, cursor, markedIds, messageLines];
    const overlayContext = inputs.some((input, k) => input !== playheadInputs[k]) ? resetCanvas(canvases.now) : null;
    playheadInputs = inputs;
    if (overlayContext !== null)
      paintPlayhead(new LanePainter(overlayContext, lanes!, resolve), {
        window,
        viewMicros,
        frontierMicros,
        segments: getSegments(),
        hovered,
        cursor,
        markedIds,
        inFlight: session.getState().frame.view.inFlight(),
      });
    if (playing || animation !== undefined || !isReplayed) requestDraw();
  }

  function paintAll(): void {
    isPainted = true;
    const picture = resetCanvas(canvases.picture);
    const inputs = { lanes: lanes!, window, leaderless, bands, faultTones, jobPath, messageLines: messageLines! };
    if (picture !== null) paintDiagram(new LanePainter(picture, lanes!, resolve), inputs, chain && chainLabels);
    canvases.chain.hidden = chain === undefined;
    const overlayContext = chain && resetCanvas(canvases.chain);
    if (!overlayContext || chain === undefined) return;
    const painter = new LanePainter(overlayContext, lanes!, resolve);
    paintChain(painter, chain, window);
    paintChainLabels(painter, chainLabels);
  }

  function repaint(): void {
    playheadInputs = [];
    isStale = true;
    requestDraw();
  }

  function requestDraw(): void {
    frame ??= requestAnimationFrame(draw);
  }

  const unsubscribe = session.subscribe((state, before) => {
    if (state.playing && !before.playing) isFollowing = true;
    const isNear = before.frontierMicros <= window.toMicros + OVERSCAN * getWindowWidth(window);
    // A step can execute an event without moving the clock.
    const hasAdvanced =
      state.frontierMicros !== before.frontierMicros || state.frontier.eventCount !== before.frontier.eventCount;
    if (state.scenario !== before.scenario || (isNear && hasAdvanced)) isReplayed = false;
    if (state.pendingSeekMicros !== before.pendingSeekMicros) isStale = true;
    if (state.viewMicros !== before.viewMicros && !state.playing) isFollowing = true;
    requestDraw();
  });
  setVisibleRange({ window, show });

  return {
    resize(next: Viewport, along: 'x' | 'y') {
      viewport = next;
      axis = along;
      playheadInputs = [];
      isStale = true;
      requestDraw();
    },
    /** Repaints after a change of theme or fonts. */
    repaint,
    jobFocus,
    /** Sets the steps of the "Why?" answer to highlight. */
    setAnswer(next: typeof steps, about?: number) {
      steps = next;
      queriedId = about;
      chain = undefined;
      isRevealed &&= next !== undefined;
      isStale = true;
      publishChain();
      requestDraw();
    },
    /** The causal chain of the current answer. Updated when the answer changes, and when the view has scrolled to it. */
    store,
    getSegments,
    /**
     * Replays these trace entries and passes them to the callback, synchronously or within a few frames. Returns a
     * cancel function.
     */
    loadEntries(ids: readonly number[], onEntries: (entries: readonly TraceEntry[]) => void): () => void {
      let next: number | undefined;
      const steps = replay.findEntries(ids);
      const runSlice = () => {
        const startedMs = performance.now();
        while (performance.now() - startedMs < REPLAY_BUDGET_MS) {
          const { done, value } = steps.next();
          if (done) return onEntries(value);
        }
        next = requestAnimationFrame(runSlice);
      };
      runSlice();
      return () => {
        if (next !== undefined) cancelAnimationFrame(next);
      };
    },
    window: () => window,
    lanes: () => lanes,
    /** Finds a position for an overlay that does not cover the causal chain. Undefined if there is none. */
    findFreeArea(sizes: readonly Size[]): Box | undefined {
      if (chain === undefined || lanes === undefined || messageLines === undefined) return undefined;
      const { size, unit, insets } = viewport!;
      const margin = OVERLAY_MARGIN * unit;
      const top = lanes.axis === 'x' ? lanes.top : insets.top;
      const free = { x: margin, y: top, width: size.width - 2 * margin, height: size.height - insets.bottom - top };
      return placeDiagramOverlay(
        lanes,
        messageLines,
        bands,
        free,
        getChainBoxes(chain, chainLabels, lanes, window),
        sizes,
      );
    },
    show,
    animateTo,
    /** Sets whether a pointer is down on the diagram. */
    setHeld(next: boolean) {
      isHeld = next;
      requestDraw();
    },
    microsAt: (place: number): Micros => createTimeScale(lanes!, window).microsAt(place),
    getPoint(address: Address, atMicros: Micros): Point | undefined {
      const across = lanes?.positions.get(address);
      return across === undefined
        ? undefined
        : toDiagramPoint(lanes!, createTimeScale(lanes!, window).at(atMicros), across);
    },
    hitTest: (point: Point, reachPx: number): DiagramTarget | undefined =>
      lanes &&
      messageLines &&
      hitTestDiagram(point, reachPx, lanes, getSegments(), window, bands, {
        ...getLineOptions(),
        minRank: messageLines.minRank,
        // While an answer is shown, a click on empty space closes it instead.
        leaderless: steps === undefined ? leaderless : [],
      }),
    setHovered(next: DiagramTarget | undefined) {
      if (JSON.stringify(next) === JSON.stringify(hovered)) return;
      hovered = next;
      requestDraw();
    },
    markMessages(ids: readonly number[]) {
      markedIds = ids;
      requestDraw();
    },
    setCursor(next: LaneStop | undefined) {
      cursor = next;
      requestDraw();
    },
    getCursor: () => cursor,
    destroy() {
      unsubscribe();
      setVisibleRange(undefined);
      if (frame !== undefined) cancelAnimationFrame(frame);
    },
  };
}

export type DiagramController = ReturnType<typeof createDiagramController>;
