import { createStore } from 'zustand/vanilla';
import { toSentenceCase } from '#common/utils/text.ts';
import { isSameList } from '#common/utils/values.ts';
import {
  buildScene,
  getLayoutKey,
  layoutScene,
  type SceneDescription,
  type SceneLayout,
  type SceneOptions,
} from '#engine/scene/buildScene.ts';
import { getDrawnLinks } from '#engine/scene/cuts.ts';
import { findMentions, type Mentions } from '#engine/scene/mentions.ts';
import type { Box, Size } from '#engine/scene/parts/box.ts';
import { placeOverlay } from '#engine/scene/placeOverlay.ts';
import type { Scene, SceneNode, SceneObject, Viewport } from '#engine/scene/scene.ts';
import type { Address, InFlight } from '#engine/simulation/kernel/types.ts';
import { getRecentDrops } from '#runs/playback/folds.ts';
import type { Session } from '#runs/playback/session.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { isBetOpen } from '../../state/runProgress.ts';
import { runOrDefer } from '../../ui/deferredUpdates.ts';
import type { Highlight } from '../session/highlightStore.ts';
import { createLegendDebouncer } from './legendDebouncer.ts';

/** The part of a scene that React renders. Only events change it, and never all of it. */
export type SceneElements = Pick<
  Scene,
  'size' | 'unit' | 'background' | 'staticObjects' | 'nodes' | 'listedProcesses' | 'notices'
>;

/** While the canvas draws the shapes, the nodes' accessible names are updated at this interval. */
const LABEL_UPDATE_INTERVAL_MS = 1_000;
/** The margin between the stage's edge and an overlay, in units. */
const OVERLAY_MARGIN = 8;

const LISTS = ['background', 'staticObjects', 'nodes', 'listedProcesses', 'notices'] as const;

type SceneInputs = Pick<SessionState, 'frame' | 'selection' | 'playing' | 'speed' | 'scenario' | 'isPlayground'> & {
  readonly highlightedText: string;
  readonly highlightedAddresses: Highlight['addresses'];
};

type HighlightSelector = (state: SessionState) => Highlight;

/** `speed` includes the slowdown, in which messages can be followed that are otherwise too fast. */
function getSceneInputs(state: SessionState, getHighlight: HighlightSelector): SceneInputs {
  const { frame, selection, playing, speed, scenario, isPlayground } = state;
  const { text, addresses } = getHighlight(state);
  return {
    frame,
    selection,
    playing,
    speed: speed * getSpeedFactor(state),
    scenario,
    isPlayground,
    highlightedText: text,
    highlightedAddresses: addresses,
  };
}

/**
 * Builds the scenes of one session for one viewport. A scene is rebuilt after an event, a seek or a user action,
 * and when it expires; anything else that depends only on time is interpolated from the current scene. The scene highlights
 * what `getHighlight` returns.
 */
export function createSceneController(
  session: Session,
  world: SceneDescription,
  viewport: Viewport,
  getHighlight: HighlightSelector = () => ({ text: '' }),
  clock = () => performance.now(),
) {
  const legendDebouncer = createLegendDebouncer(clock);
  let mentions: Mentions | undefined;
  let cachedLayout:
    | {
        readonly key: string;
        readonly links: string | undefined;
        readonly opened: unknown;
        readonly layout: SceneLayout;
      }
    | undefined;
  let inputs = getSceneInputs(session.getState(), getHighlight);
  let scene = build(inputs);
  let areShapesOnCanvas = () => false;
  const store = createStore<SceneElements>(() => {
    const { size, unit, background, staticObjects, nodes, listedProcesses, notices } = scene;
    return { size, unit, background, staticObjects, nodes, listedProcesses, notices };
  });
  /** The scene that the store's elements come from, and when they were published. */
  let published = { scenario: session.getState().scenario, scene, atMs: clock(), includesMarks: true };

  function build(state: SceneInputs): Scene {
    const { frame, selection, playing, speed, highlightedText } = state;
    const { script } = state.scenario;
    const { opened, viewMicros, queryEventLog } = session.getState();
    if (highlightedText !== mentions?.text) mentions = findMentions(highlightedText, session.getState().world);
    const runOptions: SceneOptions = {
      mentions,
      highlightedAddresses: state.highlightedAddresses,
      isPaused: !playing,
      debounceLegend: legendDebouncer.update,
      selection,
      speed: playing ? speed : undefined,
      drops: getRecentDrops(frame),
      fold: (id) => frame.fold(id),
      isCompared: state.scenario.compare !== undefined,
      isPlayground: state.isPlayground,
      isBetOpen: isBetOpen(session.getState()),
      ruleName: state.scenario.rule?.name,
      script,
      getLink: session.getState().world.kernel.link,
      introduction: state.scenario,
      terms: session.getState().world.terms,
      jobEntries:
        selection?.kind === 'item'
          ? queryEventLog({ itemId: selection.id, untilMicros: viewMicros }).map(({ entry }) => entry)
          : undefined,
    };
    const [view, options] = world.editInputs?.(frame.view, runOptions) ?? [frame.view, runOptions];
    const key = `${state.scenario.preset} ${getLayoutKey(world, { ...options, view }, viewport)}`;
    // A paused picture depends only on its moment, and an entry may name a setting that has changed.
    if (!playing || cachedLayout?.key !== key) legendDebouncer.reset();
    const links = world.getTransientLinks?.(view, state.scenario.preset).join();
    if (cachedLayout?.key !== key || cachedLayout.opened !== opened || cachedLayout.links !== links)
      cachedLayout = { key, opened, links, layout: layoutScene(world, view, options, viewport) };
    return buildScene(world, cachedLayout.layout, view, viewMicros, options);
  }

  /** Rebuilds the scene if its inputs changed, and updates the store. */
  function renew(): void {
    updateScene();
    // If the canvas shows the change and no hit area has moved, only accessible names are left to update.
    if (areShapesOnCanvas() && haveSameBoxes(store.getState().nodes, scene.nodes)) runOrDefer(publishElements);
    else publishElements();
  }

  function updateScene(): void {
    const state = getSceneInputs(session.getState(), getHighlight);
    // This stage cannot draw another world, and is about to be unmounted.
    if (state.scenario.world !== world.id) return;
    // The last picture stays until a seek arrives.
    if (session.getState().pendingSeekMicros !== undefined) return;
    if (areSameInputs(inputs, state) && state.frame.view.nowMicros < scene.expiresAtMicros) return;
    inputs = state;
    scene = build(state);
  }

  /**
   * While the canvas draws the shapes, the SVG keeps its old marks: only hit areas and accessible names are updated.
   */
  function publishElements(): void {
    const includesMarks = !areShapesOnCanvas();
    if (published.scene === scene && (published.includesMarks || !includesMarks)) return;
    const elements = store.getState();
    const { size, unit, background, listedProcesses, notices } = scene;
    const atMs = clock();
    // A user action changes the scenario, and bypasses the throttle.
    const { scenario } = inputs;
    const isThrottled =
      !includesMarks && scenario === published.scenario && atMs - published.atMs < LABEL_UPDATE_INTERVAL_MS;
    if (isThrottled && background === elements.background && haveSameBoxes(elements.nodes, scene.nodes)) return;
    published = { scenario, scene, atMs, includesMarks };
    const staticObjects = includesMarks
      ? reuseUnchanged(elements.staticObjects, scene.staticObjects)
      : elements.staticObjects;
    const nodes = includesMarks
      ? reuseUnchanged(elements.nodes, scene.nodes)
      : withPreviousMarks(elements.nodes, scene.nodes);
    const next = { size, unit, background, staticObjects, nodes, listedProcesses, notices };
    if (LISTS.every((list) => isSameList(elements[list], next[list]))) return;
    store.setState(next);
  }

  return {
    renew,
    /** Registers the function that reports whether the canvas draws the shapes. */
    setShapesOnCanvasGetter(getter: () => boolean): void {
      areShapesOnCanvas = getter;
    },
    /** Whether the session's run belongs to this stage's world. */
    isCurrentWorld: () => session.getState().scenario.world === world.id,
    picture: () => scene,
    /** Whether the picture draws cut links as a partition. */
    hasCutPartition: () => cachedLayout!.layout.rulesWithCutPartition !== undefined,
    /** The links in the picture, cut or not. */
    getLinks: () => getDrawnLinks(cachedLayout!.layout, session.getState().frame.view.rules()),
    /** Finds a position for an overlay that covers no node, between the action buttons and the caption. */
    findFreeArea(sizes: readonly Size[]): Box | undefined {
      const { size, unit, insets } = viewport;
      const margin = OVERLAY_MARGIN * unit;
      const height = size.height - insets.top - insets.bottom;
      return placeOverlay(scene, { x: margin, y: insets.top, width: size.width - 2 * margin, height }, sizes);
    },
    /** The nodes that exchange messages with this one, or did until their link was cut. */
    getPeers(address: Address): readonly Address[] {
      const { frame } = session.getState();
      const links = world.links({ view: frame.view, fold: (id) => frame.fold(id) });
      const rings = cachedLayout!.layout.groups.filter(
        ({ group: { as, members } }) => as === 'ring' && members.includes(address),
      );
      const cuts = frame.view.rules().flatMap((rule) => (rule.kind === 'cut' ? [[rule.from, rule.to]] : []));
      const peers = [
        ...(world.hiddenLinks?.(frame.view) ?? []).filter((ends) => ends.includes(address)).flat(),
        ...links.filter((ends) => ends.includes(address)).flat(),
        ...cuts.filter((ends) => ends.includes(address)).flat(),
        ...rings.flatMap(({ group }) => group.members),
      ];
      return [...new Set(peers)].filter((item) => item !== address);
    },
    /** A short description of a message. */
    read: ({ message }: InFlight) =>
      world.read?.(message, session.getState().frame.view.parameters) ?? toSentenceCase(message.kind),
    /** The part of the picture that React renders. `renew` updates it. */
    store,
  };
}

/** Reuses the previous object if only its canvas-drawn parts changed, so that React skips it. */
function reuseUnchanged<T extends SceneObject>(before: readonly T[], after: readonly T[]): readonly T[] {
  const previous = new Map(before.map((item) => [item.key, item]));
  return after.map((item) => {
    const old = previous.get(item.key);
    return old !== undefined && hasSameSvg(old, item) ? old : item;
  });
}

/** Returns the new nodes with their previous marks. */
function withPreviousMarks(before: readonly SceneNode[], after: readonly SceneNode[]): readonly SceneNode[] {
  const previous = new Map(before.map((item) => [item.key, item]));
  return reuseUnchanged(
    before,
    after.map((item) => ({ ...item, marks: previous.get(item.key)?.marks ?? [] })),
  );
}

/** Whether no node was added, removed or moved. */
const haveSameBoxes = (a: readonly SceneNode[], b: readonly SceneNode[]): boolean =>
  a.length === b.length && a.every(({ box }, i) => box === b[i]!.box);

const NON_SVG_PARTS: readonly (keyof SceneObject)[] = ['gauges', 'cards', 'dataAreas', 'handles'];

const hasSameSvg = (a: SceneObject, b: SceneObject): boolean =>
  a === b ||
  (Object.keys(b) as (keyof SceneObject)[]).every((part) => NON_SVG_PARTS.includes(part) || a[part] === b[part]);

export type SceneController = ReturnType<typeof createSceneController>;

/**
 * During playback only an event changes the scene. Comparing frames is not enough, because they are also renewed for
 * time-dependent metrics.
 */
function areSameInputs(a: SceneInputs, b: SceneInputs): boolean {
  if (a.playing !== b.playing || a.selection !== b.selection || a.speed !== b.speed || a.scenario !== b.scenario)
    return false;
  if (a.highlightedText !== b.highlightedText || a.isPlayground !== b.isPlayground) return false;
  if (a.highlightedAddresses !== b.highlightedAddresses) return false;
  return a.frame === b.frame || (b.playing && a.frame.eventCount === b.frame.eventCount);
}
