import { round1 } from '#common/utils/math.ts';
import type { Address, Rule, TraceEntry } from '../simulation/kernel/types.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import { connects, getDrawnLinks } from './cuts.ts';
import { getEdge, getPoolFrame, pathAlong, pointOnEdge } from './edges.ts';
import { getTextBox } from './faultMarks.ts';
import type { Cut, DrawnLink, Edge, SceneLayout } from './layout.ts';
import { findLinkFaultStyle, getLinkFaults, getSlowLinkStyle, type Network } from './network.ts';
import { getStrokeColour, Painter } from './painter.ts';
import { getPartitionLabelBox } from './partitionGroups.ts';
import { type Box, contains, getCentre, inflate, intersection, overlap } from './parts/box.ts';
import type { Mark, SceneNode } from './scene.ts';
import type { Hop, SceneContext, SceneDescription, SideLabel, StrongLink } from './sceneDescription.ts';

/** How far a highlight reaches beyond a process, in units. */
const HIGHLIGHT_OUTSET = 6;

/**
 * The background layer: partition groups and their dividers, the highlights of processes, edges (including cut and slow
 * links), and the followed job's trail. A highlight lies below every shape and label, so it can't cover one.
 */
export function drawBackground(
  world: SceneDescription,
  layout: SceneLayout,
  context: SceneContext,
  jobEntries: readonly TraceEntry[],
  nodes: readonly SceneNode[],
  highlighted: readonly SceneNode[],
  network: Network | undefined,
): readonly Mark[] {
  const rules = context.view.rules();
  const partitionGroups = layout.partitionGroups.map(({ members }) => {
    const label = world.describeSide?.(members, context);
    return label && { ...label, words: label.words.map((text) => applyTerms(context, text)) };
  });
  const watches = world.watches?.(context) ?? [];
  const strongLinks = world.getStrongLinks?.(context) ?? [];
  const hops = jobEntries.flatMap((entry) => world.getHops?.(entry, jobEntries) ?? []);
  const crossedLabels = highlighted.map((node) => getCrossedLabels(node, nodes, layout.unit));
  const cacheKey = JSON.stringify([
    rules.filter(({ kind }) => kind !== 'awaitedMessage'),
    partitionGroups,
    watches,
    network && layout.cache.network?.notices,
    strongLinks,
    hops,
    highlighted.map(({ address }) => address),
    crossedLabels,
  ]);
  if (layout.cache.background?.key === cacheKey) return layout.cache.background.marks;
  const painter = new Painter(layout.unit, layout.minFontPx);
  drawPartitionGroups(layout, partitionGroups, painter);
  drawPoolFrames(layout, painter);
  for (const [i, node] of highlighted.entries()) drawHighlight(node, crossedLabels[i]!, painter);
  drawPartitionLabels(layout, partitionGroups, painter);
  drawEdges(layout, rules, strongLinks, network, painter);
  for (const [by, of] of watches) drawWatch(layout, by, of, painter);
  drawTrail(layout, hops, painter);
  layout.cache.background = { key: cacheKey, marks: painter.marks };
  return painter.marks;
}

/** Draws each side of a partition as a group, with a divider between neighbours. */
function drawPartitionGroups(
  { partitionGroups, unit }: SceneLayout,
  labels: readonly (SideLabel | undefined)[],
  painter: Painter,
): void {
  partitionGroups.forEach(({ box, divider }, i) => {
    const tone = getSideTone(labels[i]);
    painter.box(box, { fill: `var(--state-${tone}-soft)`, opacity: 0.55 }, Math.min(28, box.height / unit / 4));
    if (divider === undefined) return;
    const [from, to] = divider;
    painter.path(`M${round1(from.x)} ${round1(from.y)}L${round1(to.x)} ${round1(to.y)}`, {
      fill: 'none',
      stroke: 'var(--state-failed)',
      strokeWidth: 2.5 * unit,
      strokeDasharray: `${unit} ${8 * unit}`,
      strokeLinecap: 'round',
    });
  });
}

function drawPoolFrames({ groups, unit }: SceneLayout, painter: Painter): void {
  for (const placed of groups) {
    const frame = getPoolFrame(placed, unit);
    if (frame !== undefined) painter.box(frame, { fill: 'none', stroke: 'var(--line)', strokeWidth: 2 * unit }, 18);
  }
}

const getSideTone = (label: SideLabel | undefined) => (label?.canProgress === false ? 'failed' : 'working');

function drawPartitionLabels(
  { partitionGroups, unit }: SceneLayout,
  labels: readonly (SideLabel | undefined)[],
  painter: Painter,
): void {
  partitionGroups.forEach(({ box, hasLabel, labelBox }, i) => {
    const line = labelBox ?? getPartitionLabelBox(box, unit);
    const at = { x: line.x, y: getCentre(line).y };
    const style = {
      isStrong: true,
      tone: getSideTone(labels[i]),
      px: 15 * unit,
      widthPx: line.width,
    } as const;
    if (labelBox) painter.text(getCentre(line), labels[i]?.words ?? [], { ...style, anchor: 'middle' });
    else if (hasLabel) painter.text(at, labels[i]?.words ?? [], style);
  });
}

/**
 * Where a highlight's outline would strike through text. The highlight grows around the node's own labels, but not
 * around a neighbour's.
 */
function getCrossedLabels(node: SceneNode, nodes: readonly SceneNode[], unit: number): readonly Box[] {
  const reach = inflate(node.body, (HIGHLIGHT_OUTSET + 1) * unit);
  const inside = inflate(node.body, (HIGHLIGHT_OUTSET - 2) * unit);
  const getLabels = ({ marks }: SceneNode) =>
    marks
      .filter(({ tag }) => tag === 'text')
      .map(getTextBox)
      .filter((label) => overlap(label, reach) && !contains(inside, label));
  const neighbours = node.isRound ? [] : nodes.filter((other) => other !== node && overlap(other.box, reach));
  return [...getLabels(node), ...neighbours.flatMap(getLabels).map((label) => intersection(label, reach))];
}

function drawHighlight({ address, body, isRound }: SceneNode, labels: readonly Box[], painter: Painter): void {
  const { unit } = painter;
  const box = inflate(body, HIGHLIGHT_OUTSET * unit);
  painter.group(address, {}, () => {
    painter.highlight(box, isRound ? Math.min(box.width, box.height) / 2 / unit : 15);
    for (const label of labels) painter.box(inflate(label, unit), { fill: 'var(--highlight)' }, 5);
  });
}

function drawEdges(
  layout: SceneLayout,
  rules: readonly Rule[],
  strongLinks: readonly StrongLink[],
  network: Network | undefined,
  painter: Painter,
): void {
  const { unit } = painter;
  const links = getDrawnLinks(layout, rules);
  const drawn = new Set<string>();
  const findStrong = ({ from, to, cut }: DrawnLink) =>
    cut ? undefined : strongLinks.find((link) => connects(link, from, to));
  // Links may share a part of their way, so the strong ones lie on top.
  for (const link of [...links.filter((link) => !findStrong(link)), ...links.filter(findStrong)]) {
    const { from, to, edge, cut } = link;
    const isSlow = rules.some((rule) => rule.kind === 'slowLink' && connects(rule, from, to));
    // The members of a pool share an edge.
    if (drawn.has(edge.d)) continue;
    drawn.add(edge.d);
    const strong = findStrong(link);
    const faulty = network && !cut && !isSlow ? findLinkFaultStyle(getLinkFaults(network, from, to), unit) : undefined;
    // A cluster has so many links that they would outweigh its members.
    const isMesh = [from, to].every((end) => layout.placements.get(end)?.isRound);
    painter.path(edge.d, {
      fill: 'none',
      stroke: edge.isMain ? 'var(--link-strong)' : 'var(--link)',
      strokeWidth: (isMesh ? 1.6 : 2.5) * unit,
      ...faulty,
      ...(strong && { stroke: getStrokeColour(strong.hue), strokeWidth: 4 * unit, ...(faulty && { opacity: 1 }) }),
      ...(isSlow && getSlowLinkStyle(unit)),
      // The whole link takes the colour of its mark, so that the eye can follow it to both ends.
      ...(cut && {
        stroke: 'var(--state-failed)',
        strokeDasharray: `${(cut.openDirection === 0 ? 4 : 12) * unit} ${5 * unit}`,
        opacity: 0.7,
      }),
    });
  }
  for (const { from, to, edge, cut } of links)
    if (cut !== undefined) painter.group(`cut ${from} ${to}`, {}, () => drawCut(edge, cut, painter));
}

/** Marks a cut link: two bars if both directions are blocked, or one bar and an arrow if one direction still works. */
function drawCut(edge: Edge, { fraction, halfBarPx, openDirection }: Cut, painter: Painter): void {
  const style = {
    fill: 'none',
    stroke: 'var(--state-failed)',
    strokeWidth: round1(0.3 * halfBarPx),
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  };
  /** A point near the mark's centre, in half bars. */
  const at = (along: number, aside: number): string => {
    const { x, y } = pointOnEdge(edge, fraction + (along * halfBarPx) / edge.lengthPx, aside * halfBarPx);
    return `${round1(x)} ${round1(y)}`;
  };
  const bar = (along: number): string => `M${at(along, 1)}L${at(along, -1)}`;
  if (openDirection === 0) return painter.path(bar(-0.4) + bar(0.4), style);
  painter.path(bar(-0.5 * openDirection), style);
  const [base, tip] = [0.3 * openDirection, 1.1 * openDirection];
  painter.path(`M${at(base, 0.7)}L${at(tip, 0)}L${at(base, -0.7)}`, { ...style, stroke: 'var(--state-working)' });
}

/** An arrow from a process to the one it watches. */
function drawWatch(layout: SceneLayout, by: Address, of: Address, painter: Painter): void {
  const edge = getEdge(layout, by, of);
  if (edge === undefined) return;
  const { unit } = painter;
  const style = { fill: 'none', stroke: 'var(--state-suspect)', strokeWidth: round1(2 * unit), strokeLinecap: 'round' };
  const base = 1 - (9 * unit) / edge.lengthPx;
  const [a, tip, b] = [pointOnEdge(edge, base, 5 * unit), pointOnEdge(edge, 1), pointOnEdge(edge, base, -5 * unit)];
  painter.path(pathAlong(edge, 0, 1), { ...style, strokeDasharray: `${unit} ${6 * unit}` });
  painter.path(`M${round1(a.x)} ${round1(a.y)}L${round1(tip.x)} ${round1(tip.y)}L${round1(b.x)} ${round1(b.y)}`, style);
}

/** The path that the followed job has taken. */
function drawTrail(layout: SceneLayout, hops: readonly Hop[], painter: Painter): void {
  const drawn = new Set<string>();
  for (const [from, to] of hops) {
    const edge = getEdge(layout, from, to);
    if (edge === undefined || drawn.has(edge.d)) continue;
    drawn.add(edge.d);
    painter.path(pathAlong(edge, 0, 1), {
      fill: 'none',
      stroke: 'var(--accent)',
      strokeWidth: round1(4 * painter.unit),
      strokeLinecap: 'round',
      opacity: 0.55,
    });
  }
}
