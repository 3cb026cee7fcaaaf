import { max, min, range } from 'd3-array';
import { clamp } from '#common/utils/math.ts';
import { formatList } from '#common/utils/text.ts';
import type { ResultFact } from './fact.ts';
import { MAX_NAMED } from './factText.ts';
import type { FactSelection } from './selection.ts';
import { LINE, measure } from './sheet.ts';

/* Cards, dots and crosses are centred on their time. Those that would cover each other move up or down, never sideways. */

/** A fact with the positions of its start and its end on the sheet. */
export type PlacedFact = {
  readonly fact: ResultFact;
  readonly left: number;
  readonly right: number;
  /** Its place in a stack: the distance below the lane's centre line, and its height. */
  readonly slot?: { readonly down: number; readonly height: number };
  /** A card for which its stack has no room is a thin tick behind the others. */
  readonly isTick?: true;
};

export type Emphasis = Pick<FactSelection, 'highlighted' | 'focus'>;

/** The note about the cards between two positions that are only ticks. */
export type Overflow = { readonly text: string; readonly left: number; readonly right: number };

export const POINT_SIZE = 9;
const MIN_CARD_WIDTH = 13;
const CARD_LEVEL_HEIGHT = { min: LINE + 1.2, max: 20 } as const;
const POINT_LEVEL_HEIGHT = { min: POINT_SIZE - 1, max: POINT_SIZE + 2 } as const;
const MAX_LEVELS = 3;
/** A longer chain of marks shows a rate, so only its highlighted cards keep their numbers. */
const MAX_CLUSTER_SIZE = 20;

export const isPoint = ({ shape, toMicros }: ResultFact): boolean =>
  shape === 'cross' || (shape === undefined && toMicros === undefined);

export const isOrdinary = ({ tone }: ResultFact): boolean =>
  tone === 'working' || tone === 'waiting' || tone === 'soft';

/** Where room is short, a lower number gets it first. */
export function getPriority(fact: ResultFact, { focus, highlighted }: Emphasis): number {
  if (fact === focus) return 0;
  if (highlighted.has(fact)) return 1;
  if (fact.tone === 'failed') return 2;
  return isOrdinary(fact) ? 4 : 3;
}

export const getCardWidth = ({ shortLabel = '' }: ResultFact): number =>
  Math.max(MIN_CARD_WIDTH, measure(shortLabel, { isStrong: true }) + 3);

const isCard = ({ fact }: PlacedFact) => fact.shape === 'card';
const getReach = (mark: PlacedFact) => (isCard(mark) ? getCardWidth(mark.fact) : POINT_SIZE) / 2;
const getLeftEdge = (mark: PlacedFact) => mark.left - getReach(mark);
const getRightEdge = (mark: PlacedFact) => mark.left + getReach(mark);

/** Two points can be told apart until one covers the other's centre, and equal ones hide nothing. */
function collide(a: PlacedFact, b: PlacedFact): boolean {
  const distance = Math.abs(a.left - b.left);
  if (isCard(a) || isCard(b)) return distance < getReach(a) + getReach(b);
  return a.fact.label !== b.fact.label && distance < POINT_SIZE / 2;
}

/** Chains of two or more marks that touch, each in the order of `facts`. */
function getClusters(facts: readonly PlacedFact[]): PlacedFact[][] {
  const marks = facts.filter((mark) => isCard(mark) || isPoint(mark.fact));
  const indexes = new Map(marks.map((mark, index) => [mark, index]));
  const clusters: PlacedFact[][] = [];
  let end = -Infinity;
  for (const mark of marks.sort((a, b) => getLeftEdge(a) - getLeftEdge(b))) {
    if (getLeftEdge(mark) >= end) clusters.push([]);
    clusters.at(-1)!.push(mark);
    end = Math.max(end, getRightEdge(mark));
  }
  return clusters
    .filter(({ length }) => length > 1)
    .map((cluster) => cluster.sort((a, b) => indexes.get(a)! - indexes.get(b)!));
}

/** Gives each mark in turn the first free level. One that finds none is left out. */
function fitFirst(marks: readonly PlacedFact[], levelCount: number): Map<PlacedFact, number> {
  const levels = new Map<PlacedFact, number>();
  for (const mark of marks) {
    const taken = [...levels].flatMap(([other, level]) => (collide(mark, other) ? level : []));
    const free = range(levelCount).find((level) => !taken.includes(level));
    if (free !== undefined) levels.set(mark, free);
  }
  return levels;
}

/** In the order of time if all marks fit, and otherwise by priority. */
function assignLevels(cluster: readonly PlacedFact[], levelCount: number, emphasis: Emphasis): Map<PlacedFact, number> {
  const ranked = cluster.toSorted((a, b) => getPriority(a.fact, emphasis) - getPriority(b.fact, emphasis));
  if (cluster.length > MAX_CLUSTER_SIZE) {
    const highlighted = ranked.filter((mark) => isCard(mark) && emphasis.highlighted.has(mark.fact));
    return fitFirst(highlighted.slice(0, MAX_LEVELS), levelCount);
  }
  const inTime = fitFirst(cluster, levelCount);
  return inTime.size === cluster.length ? inTime : fitFirst(ranked, levelCount);
}

const countLevels = (levels: ReadonlyMap<PlacedFact, number>) => (max(levels.values()) ?? 0) + 1;

/** The height that a lane's tallest stack of cards needs, or 0 if it has none. */
export function getStackHeight(facts: readonly PlacedFact[], emphasis: Emphasis): number {
  const clusters = getClusters(facts).filter((cluster) => cluster.some(isCard));
  const levelCount = max(clusters, (cluster) => countLevels(assignLevels(cluster, MAX_LEVELS, emphasis))) ?? 1;
  return levelCount > 1 ? levelCount * CARD_LEVEL_HEIGHT.min + 1 : 0;
}

/** "also 4" for the few highlighted cards that a headline can name, and "+5" for the others. */
function describeTicks(ticks: readonly PlacedFact[], isRate: boolean, { highlighted }: Emphasis): string {
  const numbers = ticks.flatMap(({ fact }) => (highlighted.has(fact) ? (fact.shortLabel ?? []) : []));
  const named = numbers.length < MAX_NAMED ? numbers : [];
  const restCount = isRate ? 0 : ticks.length - named.length;
  return [named.length > 0 && `also ${formatList(named)}`, restCount > 0 && `+${restCount}`].filter(Boolean).join(', ');
}

/** Stacks the crowded marks of a lane that is `height` high. */
export function stackMarks(
  facts: readonly PlacedFact[],
  height: number,
  emphasis: Emphasis,
): { facts: PlacedFact[]; overflows: Overflow[] } {
  const stacked = new Map<PlacedFact, PlacedFact>();
  const overflows: Overflow[] = [];
  for (const cluster of getClusters(facts)) {
    const levelHeight = cluster.some(isCard) ? CARD_LEVEL_HEIGHT : POINT_LEVEL_HEIGHT;
    const levels = assignLevels(cluster, clamp(Math.floor(height / levelHeight.min), 1, MAX_LEVELS), emphasis);
    const levelCount = countLevels(levels);
    const step = Math.min(levelHeight.max, height / levelCount);
    for (const [mark, level] of levelCount > 1 ? levels : [])
      stacked.set(mark, { ...mark, slot: { down: (level - (levelCount - 1) / 2) * step, height: step - 1 } });
    const ticks = cluster.filter((mark) => isCard(mark) && !levels.has(mark));
    for (const mark of ticks) stacked.set(mark, { ...mark, isTick: true });
    const text = describeTicks(ticks, cluster.length > MAX_CLUSTER_SIZE, emphasis);
    const shown = [...levels.keys()];
    if (text !== '') overflows.push({ text, left: min(shown, getLeftEdge)!, right: max(shown, getRightEdge)! });
  }
  return { facts: facts.map((mark) => stacked.get(mark) ?? mark), overflows };
}
