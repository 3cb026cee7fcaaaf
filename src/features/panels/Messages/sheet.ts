import { createStore } from 'zustand/vanilla';
import type { Step } from '../../../narration/why.ts';
import { Retelling } from '../../../playback/retelling.ts';
import type { Session } from '../../../playback/session.ts';
import type { Sides } from '../../../scene/islands.ts';
import type { Box, Point, Size } from '../../../scene/parts/box.ts';
import type { MessageAppearance, Viewport } from '../../../scene/scene.ts';
import { getBandLabelBoxes, getLaneBands, type LaneBand } from '../../../scene/spaceTime/bands.ts';
import {
  buildCausalChain,
  type CausalChain,
  type ChainLabel,
  getChainBoxes,
  getChainTimeSpan,
  placeChainLabels,
} from '../../../scene/spaceTime/causalChain.ts';
import {
  createTimeScale,
  type LaneLayout,
  layoutLanes,
  sortByCast,
  toDiagramPoint,
} from '../../../scene/spaceTime/lanes.ts';
import type { LaneWorld } from '../../../scene/spaceTime/laneWorld.ts';
import {
  layoutMessageLines,
  type MessageLineOptions,
  type MessageLines,
} from '../../../scene/spaceTime/messageLines.ts';
import { type DiagramTarget, hitTestDiagram, type LaneStop } from '../../../scene/spaceTime/navigation.ts';
import { placeDiagramOverlay } from '../../../scene/spaceTime/placeDiagramOverlay.ts';
import {
  createTimeWindow,
  getWindowWidth,
  revealRange,
  scrollToPlayhead,
  type TimeWindow,
  windowAround,
} from '../../../scene/spaceTime/timeWindow.ts';
import { getLastPartition, TraceSegment } from '../../../scene/spaceTime/traceSegment.ts';
import { distributionMean } from '../../../simulation/kernel/distributions.ts';
import type { Address, Micros, TraceEntry } from '../../../simulation/kernel/types.ts';
import { bandsOf } from '../bandWords.ts';
import type { Resolve } from '../Stage/paint.ts';
import { setVisibleRange } from '../visibleRangeStore.ts';
import { paintNow } from './paintNow.ts';
import { Brush, paintChain, paintPicture, paintSigns } from './paintPicture.ts';

/** At first it shows what passes in so many seconds of the viewer's time. */
const OPENS_WITH_S = 6;
/** A frame's share for telling the run again, in milliseconds. */
const TELL_MS = 6;
/** So much is told beside the window, as a share of it. */
const BESIDE = 0.5;
/** The browser gives a canvas new memory this many times when it is drawn. */
const BUFFERS = 3;
const GLIDE_MS = 380;
const DRAWN_EVERY_MS = 150;
/** So long after somebody moved the window, lanes may go to other places. */
const SETTLES_MS = 300;
/** From the edges of the picture to what floats on it, in units. */
const MARGIN = 8;

export type Canvases = {
  readonly picture: HTMLCanvasElement;
  readonly chain: HTMLCanvasElement;
  readonly now: HTMLCanvasElement;
};

/**
 * All messages of a run as a picture that one can move, outside React's render. Three canvases, by their rhythm: lanes and
 * messages are drawn when the window moves or more was told, an answer when there is one, the moment in view in each frame.
 */
export function createSheet(session: Session, world: LaneWorld, canvases: Canvases, resolve: Resolve) {
  const faces = new Map<string, MessageAppearance>();
  const retelling = new Retelling(session, () => new TraceSegment(world, faces));
  let room: Viewport | undefined;
  let axis: 'x' | 'y' = 'x';
  let window: TimeWindow = firstWindow();
  let glide: { readonly from: TimeWindow; readonly to: TimeWindow; readonly startMs: number } | undefined;
  let lanes: LaneLayout | undefined;
  let sides: Sides = [];
  let isHeld = false;
  let movedMs = Number.NEGATIVE_INFINITY;
  let bands: readonly LaneBand[] = [];
  let leaderless: readonly TimeWindow[] = [];
  let crossing: MessageLines | undefined;
  let steps: readonly Pick<Step, 'entryIds' | 'silence'>[] | undefined;
  let askedId: number | undefined;
  let chain: CausalChain | undefined;
  let signs: readonly ChainLabel[] = [];
  /** The answer has been brought into sight: more of it moves nothing. */
  let isShown = false;
  let pointed: DiagramTarget | undefined;
  let stop: LaneStop | undefined;
  let isFollowing = session.getState().playing;
  let isTold = false;
  /** The frame before told a part of the run: now that part can be drawn. */
  let hasJustTold = false;
  let isStale = true;
  let isPainted = false;
  let isNew = true;
  let pictures = 0;
  let drawnMs = 0;
  /** What the canvas of the moment in view shows. */
  let drawnNow: readonly unknown[] = [];
  let frame: number | undefined;
  const store = createStore<{ readonly chain: CausalChain | undefined }>(() => ({ chain: undefined }));

  function usualWidth(): Micros {
    return OPENS_WITH_S * 1_000_000 * session.getState().opened.speed;
  }

  /** The last stretch without a leader if the run stands after one, else what passed just now. */
  function firstWindow(): TimeWindow {
    const { playing, viewMicros, untilMicros } = session.getState();
    const last = playing ? undefined : withoutLeader(viewMicros).at(-1);
    if (last !== undefined) return windowAround(last.fromMicros, last.toMicros, untilMicros, usualWidth());
    const width = usualWidth();
    return createTimeWindow(viewMicros - 0.8 * width, width, untilMicros);
  }

  /** When nobody led, up to an instant. At the beginning of a run nobody has led yet: that is no news. */
  function withoutLeader(untilMicros: Micros): readonly TimeWindow[] {
    const { world: described, frontier } = session.getState();
    return bandsOf(described, frontier)
      .filter(({ kind, fromMicros }) => kind === 'nobody' && fromMicros > 0 && fromMicros < untilMicros)
      .map(({ fromMicros, toMicros = untilMicros }) => ({ fromMicros, toMicros: Math.min(toMicros, untilMicros) }));
  }

  const told = () => retelling.heard();
  const isStill = () => globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? true;

  function options(): MessageLineOptions {
    const { frontier, frontierMicros, world: described } = session.getState();
    const { parameters } = frontier.view;
    const dues = new Map(frontier.view.inFlight().map(({ id, dueMicros }) => [id, dueMicros]));
    const latencies = new Map<string, Micros>();
    return {
      knownMicros: frontierMicros,
      dueOf: (id) => dues.get(id),
      latencyOf(from, to) {
        const key = `${from} ${to}`;
        let mean = latencies.get(key);
        if (mean === undefined) {
          mean = distributionMean(described.kernel.link(from, to, parameters).latency);
          latencies.set(key, mean);
        }
        return mean;
      },
    };
  }

  /** Who has a lane: all who ever had a part in what was told; on a narrow picture only those in the answer. */
  function layOut(): LaneLayout {
    const { frontier, world: described } = session.getState();
    const present = new Set<Address>();
    for (const stretch of told()) {
      for (const address of stretch.participants) present.add(address);
    }
    const all = present.size > 0 ? present : new Set(frontier.view.addresses());
    const isNarrow = axis === 'y' && chain !== undefined && chain.addresses.size > 1;
    const shown = isNarrow ? [...all].filter((address) => chain!.addresses.has(address)) : all;
    const first = chain?.addresses;
    return layoutLanes(sortByCast(shown, described.cast), room!, axis, {
      nameOf: world.shortName,
      sides,
      ...(first !== undefined && { first }),
    });
  }

  function moveTo(next: TimeWindow): void {
    if (next.fromMicros === window.fromMicros && next.toMicros === window.toMicros) return;
    window = next;
    isTold = false;
    isStale = true;
    setVisibleRange({ window, show });
  }

  /** Shows a stretch at once: somebody moves it by hand. */
  function show(next: TimeWindow): void {
    glide = undefined;
    movedMs = performance.now();
    moveTo(next);
    arrive();
    // An interrupted glide has not published its chain yet.
    if (store.getState().chain !== chain) publishChain();
    wake();
  }

  /** Goes to a stretch, so that the eye can follow. */
  function goTo(to: TimeWindow): void {
    if (isStill()) {
      show(to);
      return publishChain();
    }
    glide = { from: window, to, startMs: performance.now() };
    wake();
  }

  function glideOn(): void {
    if (glide === undefined) return;
    const { from, to, startMs } = glide;
    const share = Math.min(1, (performance.now() - startMs) / GLIDE_MS);
    const eased = share * share * (3 - 2 * share);
    const between = (a: number, b: number) => a + eased * (b - a);
    moveTo({ fromMicros: between(from.fromMicros, to.fromMicros), toMicros: between(from.toMicros, to.toMicros) });
    if (share < 1) return;
    glide = undefined;
    arrive();
    publishChain();
  }

  /** It follows the moment in view from here on, if that is in sight. */
  function arrive(): void {
    const { viewMicros } = session.getState();
    isFollowing = viewMicros >= window.fromMicros && viewMicros <= window.toMicros;
  }

  function publishChain(): void {
    store.setState({ chain });
  }

  /** Where an answer lies is known as soon as its part of the run was told. */
  function findChain(): void {
    if (steps === undefined || chain !== undefined) return;
    const ids = [...steps.flatMap(({ entryIds }) => entryIds), ...(askedId === undefined ? [] : [askedId])];
    const silences = steps.flatMap(({ silence }) => (silence ? [silence.sinceMicros, silence.untilMicros] : []));
    if (ids.length + silences.length === 0) return;
    const [from, to] = ids.length > 0 ? retelling.stretchWith(ids) : [Number.POSITIVE_INFINITY, 0];
    if (!retelling.tell(Math.min(from, ...silences), Math.max(to, ...silences), TELL_MS)) return wake();
    chain = buildCausalChain(steps, told(), askedId);
    isStale = true;
    const span = getChainTimeSpan(chain);
    if (span !== undefined && !isShown)
      goTo(revealRange(window, ...span, usualWidth(), session.getState().untilMicros));
    isShown = true;
  }

  /** After a partition its sides stand apart, but no lane moves below somebody's hand. */
  function part(): void {
    if (isHeld || glide !== undefined) return;
    if (performance.now() - movedMs < SETTLES_MS) return wake();
    const next = getLastPartition(told(), window);
    if (JSON.stringify(next) === JSON.stringify(sides)) return;
    sides = next;
    isStale = true;
  }

  function fit(canvas: HTMLCanvasElement): CanvasRenderingContext2D | null {
    const context = canvas.getContext('2d');
    if (context === null) return null;
    const { width, height } = room!.size;
    const ratio = devicePixelRatio;
    const [wide, high] = [Math.round(width * ratio), Math.round(height * ratio)];
    if (canvas.width !== wide || canvas.height !== high) [canvas.width, canvas.height] = [wide, high];
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    return context;
  }

  function draw(): void {
    frame = undefined;
    if (room === undefined) return;
    const { playing, viewMicros, untilMicros, frontierMicros } = session.getState();
    findChain();
    glideOn();
    if (isFollowing && glide === undefined)
      moveTo(scrollToPlayhead(window, viewMicros, untilMicros, { follows: playing }));
    // One frame tells a part of the run, the next one draws it, now and then while there is much.
    const isDue = isStale || performance.now() - drawnMs > DRAWN_EVERY_MS;
    if (!isTold && !(isDue && hasJustTold)) {
      const beside = BESIDE * getWindowWidth(window);
      isTold = retelling.tell(window.fromMicros - beside, window.toMicros + beside, TELL_MS);
      hasJustTold = !isTold;
      if (!isTold) return wake();
      isStale = true;
    }
    isStale ||= hasJustTold;
    hasJustTold = false;
    part();
    if (isStale) {
      isStale = false;
      isPainted = false;
      drawnMs = performance.now();
      const next = layOut();
      if (JSON.stringify(next) !== JSON.stringify(lanes)) lanes = next;
      leaderless = withoutLeader(frontierMicros);
      bands = getLaneBands(lanes!, told(), window, frontierMicros);
      crossing = layoutMessageLines(lanes!, told(), window, {
        ...options(),
        labelBoxes: getBandLabelBoxes(lanes!, bands),
      });
      signs = chain === undefined ? [] : placeChainLabels(chain, lanes!, window);
    }
    // At first all of it is new to the browser: one thing a frame.
    if (isNew) {
      isNew = false;
      return wake();
    }
    if (!isPainted) {
      paintAll();
      if (pictures++ < BUFFERS) return wake();
    }
    const seen = [lanes, window, viewMicros, frontierMicros, pointed, stop];
    const over = seen.some((one, k) => one !== drawnNow[k]) ? fit(canvases.now) : null;
    drawnNow = seen;
    if (over !== null)
      paintNow(new Brush(over, lanes!, resolve), { window, viewMicros, frontierMicros, told: told(), pointed, stop });
    if (playing || glide !== undefined || !isTold) wake();
  }

  function paintAll(): void {
    isPainted = true;
    const picture = fit(canvases.picture);
    const seen = { lanes: lanes!, window, leaderless, bands, crossing: crossing! };
    if (picture !== null) paintPicture(new Brush(picture, lanes!, resolve), seen, chain && signs);
    canvases.chain.hidden = chain === undefined;
    const over = chain && fit(canvases.chain);
    if (!over || chain === undefined) return;
    const brush = new Brush(over, lanes!, resolve);
    paintChain(brush, chain, window);
    paintSigns(brush, signs);
  }

  function wake(): void {
    frame ??= requestAnimationFrame(draw);
  }

  const leave = session.subscribe((state, before) => {
    if (state.playing && !before.playing) isFollowing = true;
    const isNear = before.frontierMicros <= window.toMicros + BESIDE * getWindowWidth(window);
    if (state.scenario !== before.scenario || (isNear && state.frontierMicros !== before.frontierMicros))
      isTold = false;
    if (state.viewMicros !== before.viewMicros && !state.playing) isFollowing = true;
    wake();
  });
  setVisibleRange({ window, show });

  return {
    resize(next: Viewport, along: 'x' | 'y') {
      room = next;
      axis = along;
      drawnNow = [];
      isStale = true;
      wake();
    },
    /** After a change of theme or fonts. */
    renew() {
      drawnNow = [];
      isStale = true;
      wake();
    },
    /** The sentences of an answer, to be drawn where they belong. */
    answer(next: typeof steps, about?: number) {
      steps = next;
      askedId = about;
      chain = undefined;
      isShown &&= next !== undefined;
      isStale = true;
      publishChain();
      wake();
    },
    /** The causal chain of the current answer. Updated when the answer changes, and when the view has scrolled to it. */
    store,
    told,
    /** Entries as they were: at once, or in a few frames. Returns a function that ends it. */
    recall(ids: readonly number[], hear: (entries: readonly TraceEntry[]) => void): () => void {
      let next: number | undefined;
      const steps = retelling.recall(ids);
      const look = () => {
        const startedMs = performance.now();
        while (performance.now() - startedMs < TELL_MS) {
          const { done, value } = steps.next();
          if (done) return hear(value);
        }
        next = requestAnimationFrame(look);
      };
      look();
      return () => {
        if (next !== undefined) cancelAnimationFrame(next);
      };
    },
    window: () => window,
    lanes: () => lanes,
    /** Where a card hides nothing of an answer; undefined where there is none. */
    quietPlace(sizes: readonly Size[]): Box | undefined {
      if (chain === undefined || lanes === undefined || crossing === undefined) return undefined;
      const { size, unit, insets } = room!;
      const margin = MARGIN * unit;
      const top = lanes.axis === 'x' ? lanes.top : insets.top;
      const free = { x: margin, y: top, width: size.width - 2 * margin, height: size.height - insets.bottom - top };
      return placeDiagramOverlay(lanes, crossing, bands, free, getChainBoxes(chain, signs, lanes, window), sizes);
    },
    show,
    goTo,
    /** Somebody has a hand on it. */
    hold(next: boolean) {
      isHeld = next;
      wake();
    },
    microsAt: (place: number): Micros => createTimeScale(lanes!, window).microsAt(place),
    placeOf(address: Address, atMicros: Micros): Point | undefined {
      const across = lanes?.positions.get(address);
      return across === undefined
        ? undefined
        : toDiagramPoint(lanes!, createTimeScale(lanes!, window).at(atMicros), across);
    },
    find: (point: Point, reachPx: number): DiagramTarget | undefined =>
      lanes &&
      crossing &&
      hitTestDiagram(point, reachPx, lanes, told(), window, bands, {
        ...options(),
        minRank: crossing.minRank,
        // Beside an answer, a press on nothing closes it.
        leaderless: steps === undefined ? leaderless : [],
      }),
    point(next: DiagramTarget | undefined) {
      if (JSON.stringify(next) === JSON.stringify(pointed)) return;
      pointed = next;
      wake();
    },
    stand(next: LaneStop | undefined) {
      stop = next;
      wake();
    },
    stop: () => stop,
    destroy() {
      leave();
      setVisibleRange(undefined);
      if (frame !== undefined) cancelAnimationFrame(frame);
    },
  };
}

export type Sheet = ReturnType<typeof createSheet>;
