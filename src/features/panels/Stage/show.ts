import { createStore } from 'zustand/vanilla';
import { recentDropsOf } from '../../../playback/folds.ts';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import {
  buildScene,
  getLayoutKey,
  layoutScene,
  type SceneDescription,
  type SceneLayout,
  type SceneOptions,
} from '../../../scene/buildScene.ts';
import type { Box, Size } from '../../../scene/parts/box.ts';
import { placeOverlay } from '../../../scene/placeOverlay.ts';
import type { Scene, SceneNode, SceneObject, Viewport } from '../../../scene/scene.ts';
import type { Address, InFlight } from '../../../simulation/kernel/types.ts';

/** What React draws of a picture: only events change it, and never all of it. */
export type Elements = Pick<Scene, 'size' | 'unit' | 'ground' | 'furniture' | 'nodes'>;

/** While the canvas has the figures, what is said of the nodes is renewed this often: nobody listens faster. */
const SAID_EVERY_MS = 1_000;
/** From the edge of the stage to what floats on it, in units. */
const FLOAT_MARGIN = 8;

const LISTS = ['ground', 'furniture', 'nodes'] as const;

type Seen = Pick<SessionState, 'frame' | 'selection' | 'playing' | 'speed' | 'scenario'>;

/**
 * The pictures of one session on one stage. A new one is made where an event, a look or an action may have changed it; what
 * moves with time alone is read from the same picture.
 */
export function createShow(session: Session, world: SceneDescription, room: Viewport) {
  let plan: { readonly key: string; readonly made: SceneLayout } | undefined;
  let seen: Seen = session.getState();
  let picture = draw(seen);
  let isPainted = () => false;
  const store = createStore<Elements>(() => {
    const { size, unit, ground, furniture, nodes } = picture;
    return { size, unit, ground, furniture, nodes };
  });
  /** Which picture the store's elements come from, and when they were taken. */
  let taken = { scenario: session.getState().scenario, picture, atMs: performance.now(), isWhole: true };

  function draw(state: Seen): Scene {
    const { frame, selection, playing, speed } = state;
    const { view } = frame;
    const { viewMicros, tell } = session.getState();
    const options: SceneOptions = {
      selection,
      speed: playing ? speed : undefined,
      drops: recentDropsOf(frame),
      fold: (id) => frame.fold(id),
      isCompared: state.scenario.compare !== undefined,
      visited:
        selection?.kind === 'item'
          ? world.visitedBy?.(tell({ itemId: selection.id, untilMicros: viewMicros }).map(({ entry }) => entry))
          : undefined,
    };
    const key = getLayoutKey(world, view, room);
    if (plan?.key !== key) plan = { key, made: layoutScene(world, view, options, room) };
    return buildScene(world, plan.made, view, viewMicros, options);
  }

  /** Makes a new picture if anything happened. */
  function renew(): void {
    takePicture();
    takeElements();
  }

  function takePicture(): void {
    const { frame, selection, playing, speed, scenario } = session.getState();
    const state: Seen = { frame, selection, playing, speed, scenario };
    // Of another world this stage knows nobody; it is about to be taken away.
    if (isSame(seen, state) || scenario.world !== world.id) return;
    seen = state;
    picture = draw(state);
  }

  /** While the canvas has the figures, their elements stay as they are: only what can be pressed and heard follows the run. */
  function takeElements(): void {
    const isWhole = !isPainted();
    if (taken.picture === picture && (taken.isWhole || !isWhole)) return;
    const elements = store.getState();
    const { size, unit, ground } = picture;
    const atMs = performance.now();
    // After an action, the names follow at once.
    const { scenario } = seen;
    const isEarly = !isWhole && scenario === taken.scenario && atMs - taken.atMs < SAID_EVERY_MS;
    if (isEarly && ground === elements.ground && standAlike(elements.nodes, picture.nodes)) return;
    taken = { scenario, picture, atMs, isWhole };
    const furniture = isWhole ? kept(elements.furniture, picture.furniture) : elements.furniture;
    const nodes = isWhole ? kept(elements.nodes, picture.nodes) : said(elements.nodes, picture.nodes);
    const next = { size, unit, ground, furniture, nodes };
    if (LISTS.every((list) => isSameList(elements[list], next[list]))) return;
    store.setState(next);
  }

  return {
    renew,
    /** Says how to know whether the canvas has the figures. */
    leaveFigures(when: () => boolean): void {
      isPainted = when;
    },
    /** Whether the run is one of this stage's world. */
    isHere: () => session.getState().scenario.world === world.id,
    picture: () => picture,
    /** Where something that floats on the stage hides nobody, between the actions and the caption. */
    quietPlace(sizes: readonly Size[]): Box | undefined {
      const { size, unit, insets } = room;
      const margin = FLOAT_MARGIN * unit;
      const height = size.height - insets.top - insets.bottom;
      return placeOverlay(picture, { x: margin, y: insets.top, width: size.width - 2 * margin, height }, sizes);
    },
    /** The nodes that exchange messages with this one. */
    peersOf(address: Address): readonly Address[] {
      const { frame } = session.getState();
      const links = world.links({ view: frame.view, fold: (id) => frame.fold(id) });
      const rings = plan!.made.groups.filter(
        ({ group: { as, members } }) => as === 'ring' && members.includes(address),
      );
      const peers = [
        ...(world.hiddenLinks?.(frame.view) ?? []).filter((ends) => ends.includes(address)).flat(),
        ...links.filter((ends) => ends.includes(address)).flat(),
        ...rings.flatMap(({ group }) => group.members),
      ];
      return [...new Set(peers)].filter((one) => one !== address);
    },
    /** What a message says, in a few words. */
    read: ({ message }: InFlight) => world.read?.(message) ?? inWords(message.kind),
    /** The part of the picture that React renders. `renew` updates it. */
    store,
  };
}

/** A node that has changed only in what the canvas draws stays the same object for React. */
function kept<One extends SceneObject>(before: readonly One[], after: readonly One[]): readonly One[] {
  const olds = new Map(before.map((one) => [one.key, one]));
  return after.map((one) => {
    const old = olds.get(one.key);
    return old !== undefined && isDrawnAlike(old, one) ? old : one;
  });
}

/** The nodes as they are now, with the marks that they had. */
function said(before: readonly SceneNode[], after: readonly SceneNode[]): readonly SceneNode[] {
  const olds = new Map(before.map((one) => [one.key, one]));
  return kept(
    before,
    after.map((one) => ({ ...one, marks: olds.get(one.key)?.marks ?? [] })),
  );
}

/** Nobody has come, gone or moved. */
const standAlike = (a: readonly SceneNode[], b: readonly SceneNode[]): boolean =>
  a.length === b.length && a.every(({ box }, i) => box === b[i]!.box);

const isDrawnAlike = (a: SceneObject, b: SceneObject): boolean =>
  a === b ||
  (Object.keys(b) as (keyof SceneObject)[]).every(
    (part) => part === 'gauges' || part === 'cards' || a[part] === b[part],
  );

/** `requestVote` → "Request vote". */
function inWords(kind: string): string {
  const words = kind.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return words.charAt(0).toUpperCase() + words.slice(1);
}

export type Show = ReturnType<typeof createShow>;

/** While the run plays, only an event changes the picture: frames are renewed for figures that age, too. */
function isSame(a: Seen, b: Seen): boolean {
  if (a.playing !== b.playing || a.selection !== b.selection || a.speed !== b.speed || a.scenario !== b.scenario)
    return false;
  return a.frame === b.frame || (b.playing && a.frame.eventCount === b.frame.eventCount);
}

function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((one, i) => one === b[i]);
}
