import { easeBackOut, easeBounceOut, easeQuadInOut, easeQuadOut } from 'd3-ease';
import { interpolateTransform } from '../../../scene/parts/transform.ts';
import type { Mark } from '../../../scene/scene.ts';
import { MOVE_MS, startOfMove } from './moves.ts';

/** What is seen to move when it changes: nothing, nodes that go to a new place, or cards and crowns, too. */
export type Motion = 'none' | 'nodes' | 'all';

/** It changes a mark for a while. `share`: how much of that while has passed. */
type Glide = { readonly sinceMs: number; readonly ms: number; readonly at: (mark: Mark, share: number) => Mark };

type Figure = {
  readonly group: Mark;
  /** By the key of the mark. */
  readonly glides: Map<string, readonly Glide[]>;
  /** Cards that are no longer there, and fade where they stood. */
  readonly gone: readonly { readonly mark: Mark; readonly fading: Glide }[];
  readonly move?: Glide | undefined;
};

const GLIDING: readonly unknown[] = ['card', 'torn', 'crown'];
const CARD_MS = 160;
const CROWN = { fallsMs: 620, comesMs: 420, fromAbovePx: 26 };

const having = (mark: Mark, more: Mark['attributes']): Mark => ({
  ...mark,
  attributes: { ...mark.attributes, ...more },
});
const transformOf = ({ attributes }: Mark) => String(attributes.transform ?? '');

const fadingIn = (sinceMs: number): Glide => ({
  sinceMs,
  ms: CARD_MS,
  at: (mark, share) => having(mark, { opacity: easeQuadOut(share) }),
});

const fadingOut = (sinceMs: number): Glide => ({
  sinceMs,
  ms: CARD_MS,
  at: (mark, share) => having(mark, { opacity: 1 - share }),
});

const comingDown = (sinceMs: number): Glide => ({
  sinceMs,
  ms: CROWN.comesMs,
  at: (mark, share) =>
    having(mark, { transform: `translate(0 ${(easeBackOut(share) - 1) * CROWN.fromAbovePx}) ${transformOf(mark)}` }),
});

const going = (from: string, sinceMs: number, ms: number, ease: (share: number) => number): Glide => ({
  sinceMs,
  ms,
  at: (mark, share) => having(mark, { transform: interpolateTransform(from, transformOf(mark), ease(share)) }),
});

const isOn = ({ sinceMs, ms }: Glide, nowMs: number) => nowMs - sinceMs < ms;

const seenAt = (mark: Mark, glides: readonly Glide[], nowMs: number): Mark =>
  glides.reduce((seen, one) => (isOn(one, nowMs) ? one.at(seen, (nowMs - one.sinceMs) / one.ms) : seen), mark);

/**
 * The figures of a run that plays, on their way from one picture to the next. A card enters in its place, glides to the next one,
 * and fades where it stood. A crown falls with a small bounce, and comes down on whoever is elected. Each figure is a group with its
 * key; that of a node has the node's body as its attributes.
 */
export function createGlides() {
  let figures = new Map<string | undefined, Figure>();
  return {
    set(groups: readonly Mark[], motion: Motion, nowMs: number): void {
      figures = new Map(groups.map((group) => [group.key, next(figures.get(group.key), group, motion, nowMs)]));
    },
    /** All that is seen, from the back to the front. A mark at rest is the same object as it was given. */
    at: (nowMs: number): readonly Mark[] => [...figures.values()].flatMap((figure) => marksAt(figure, nowMs)),
    /** Whether nodes go to new places. */
    areMoving: (nowMs: number) => [...figures.values()].some(({ move }) => move !== undefined && isOn(move, nowMs)),
  };
}

function next(before: Figure | undefined, group: Mark, motion: Motion, nowMs: number): Figure {
  if (before?.group === group) return before;
  const still: Figure = { group, glides: new Map(), gone: [] };
  if (before === undefined || motion === 'none') return still;
  const start = startOfMove(bodyOf(before.group), bodyOf(group));
  if (start !== undefined) {
    const from = `translate(${start.x} ${start.y}) scale(${start.scale})`;
    return { ...still, move: going(from, nowMs, MOVE_MS, easeQuadInOut) };
  }
  const { move } = before;
  if (motion === 'nodes') return { ...still, move };

  const olds = new Map(before.group.marks?.map((mark) => [mark.key, mark]));
  for (const mark of group.marks ?? []) {
    const { className } = mark.attributes;
    if (mark.key === undefined || !GLIDING.includes(className)) continue;
    const isCrown = className === 'crown';
    const old = olds.get(mark.key);
    olds.delete(mark.key);
    const running = (before.glides.get(mark.key) ?? []).filter((one) => isOn(one, nowMs));
    // A torn card has just been seen to fall there.
    if (old === undefined && className === 'torn') continue;
    if (old === undefined) still.glides.set(mark.key, [fadingIn(nowMs), ...(isCrown ? [comingDown(nowMs)] : [])]);
    else if (transformOf(old) === transformOf(mark)) still.glides.set(mark.key, running);
    else {
      // It goes on from where it is seen.
      const from = transformOf(isCrown ? old : seenAt(old, running, nowMs));
      const glide = isCrown
        ? going(from, nowMs, CROWN.fallsMs, easeBounceOut)
        : going(from, nowMs, CARD_MS, easeQuadOut);
      still.glides.set(mark.key, [glide]);
    }
  }
  const left = [...olds.values()].filter(({ attributes }) => attributes.className === 'card');
  const gone = [
    ...before.gone.filter(({ fading }) => isOn(fading, nowMs)),
    ...left.map((mark) => ({ mark, fading: fadingOut(nowMs) })),
  ];
  return { ...still, gone, move };
}

const bodyOf = ({ attributes: { x = 0, y = 0, width = 0, height = 0 } }: Mark) => ({
  x: Number(x),
  y: Number(y),
  width: Number(width),
  height: Number(height),
});

function marksAt({ group: { marks = [] }, glides, gone, move }: Figure, nowMs: number): readonly Mark[] {
  const seen = [
    ...marks.map((mark) => seenAt(mark, glides.get(mark.key ?? '') ?? [], nowMs)),
    ...gone.flatMap(({ mark, fading }) => (isOn(fading, nowMs) ? seenAt(mark, [fading], nowMs) : [])),
  ];
  if (move === undefined || !isOn(move, nowMs)) return seen;
  return [seenAt({ tag: 'g', attributes: { transform: 'translate(0 0) scale(1)' }, marks: seen }, [move], nowMs)];
}
