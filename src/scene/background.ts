import { findBlockingRule } from '../simulation/kernel/network.ts';
import type { Address, Rule, WorldView } from '../simulation/kernel/types.ts';
import { getCutFraction, getEdge, pathAlong, pointOnEdge } from './edges.ts';
import type { Edge, SceneLayout } from './layout.ts';
import { Painter, round1 } from './painter.ts';
import type { Mark } from './scene.ts';
import type { SceneContext, SceneDescription, SideLabel } from './sceneDescription.ts';

/**
 * The background layer: partition islands and their dividers, edges (including cut and slow links), and the followed
 * job's trail.
 */
export function drawBackground(
  world: SceneDescription,
  layout: SceneLayout,
  context: SceneContext,
  visited: readonly Address[],
): readonly Mark[] {
  const rules = context.view.rules();
  const islands = layout.islands.map(({ members }) => world.describeSide?.(members, context));
  const watches = world.watches?.(context) ?? [];
  const cacheKey = JSON.stringify([rules.filter(({ kind }) => kind !== 'awaitedMessage'), islands, watches, visited]);
  if (layout.cache.background?.key === cacheKey) return layout.cache.background.marks;
  const painter = new Painter(layout.unit, layout.minFontPx);
  drawIslands(layout, islands, painter);
  drawEdges(layout, context.view, painter);
  for (const [by, of] of watches) drawWatch(layout, by, of, painter);
  drawTrail(layout, visited, painter);
  layout.cache.background = { key: cacheKey, marks: painter.marks };
  return painter.marks;
}

/** Draws each side of a partition as an island, with a divider between neighbours. */
function drawIslands(
  { islands, unit }: SceneLayout,
  labels: readonly (SideLabel | undefined)[],
  painter: Painter,
): void {
  islands.forEach(({ box, hasLabel, divider }, i) => {
    const { words, canProgress } = labels[i] ?? { words: [], canProgress: true };
    const tone = canProgress ? 'working' : 'failed';
    painter.box(box, { fill: `var(--state-${tone}-soft)`, opacity: 0.55 }, Math.min(28, box.height / unit / 4));
    const at = { x: box.x + 14 * unit, y: box.y + box.height - 18 * unit };
    if (hasLabel) painter.text(at, words, { isStrong: true, tone, px: 15 * unit, widthPx: box.width - 20 * unit });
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

function drawEdges(layout: SceneLayout, view: WorldView, painter: Painter): void {
  const rings = layout.groups.flatMap(({ group }) => {
    if (group.as !== 'ring') return [];
    return group.members.flatMap((a, i) => group.members.slice(i + 1).map((b) => [a, b] as const));
  });
  const rules = view.rules();
  // An edge that is normally hidden is drawn while it is cut or slow.
  const faulty = rules.flatMap((rule) =>
    rule.kind === 'cut' || rule.kind === 'slowLink' ? [[rule.from, rule.to] as const] : [],
  );
  const drawn = new Set<string>();
  for (const [a, b] of [...layout.links, ...rings, ...faulty]) {
    if (drawn.has(`${b}>${a}`) || drawn.has(`${a}>${b}`)) continue;
    drawn.add(`${a}>${b}`);
    const edge = getEdge(layout, a, b);
    if (edge === undefined) continue;
    const forward = findBlockingRule(rules, a, b);
    const back = findBlockingRule(rules, b, a);
    if (forward?.kind === 'partition' || back?.kind === 'partition') continue;
    const isSlow = rules.some((rule) => isSlowOn(rule, a, b));
    const isCut = forward !== undefined && back !== undefined;
    painter.path(edge.d, {
      fill: 'none',
      stroke: isSlow ? 'var(--state-delayed)' : 'var(--line)',
      strokeWidth: (isSlow ? 3 : 2) * painter.unit,
      ...(isSlow && { strokeDasharray: `${2 * painter.unit} ${7 * painter.unit}`, strokeLinecap: 'round' }),
      ...(isCut && { strokeDasharray: `${5 * painter.unit} ${7 * painter.unit}` }),
    });
    if (forward !== undefined || back !== undefined)
      drawCut(edge, getCutFraction(layout, a, b), forward === undefined, back === undefined, painter);
  }
}

const isSlowOn = (rule: Rule, a: Address, b: Address): boolean =>
  rule.kind === 'slowLink' && ((rule.from === a && rule.to === b) || (rule.from === b && rule.to === a));

/** Marks a cut link: two bars if both directions are blocked, or one bar and an arrow if one direction still works. */
function drawCut(edge: Edge, at: number, isOpenForward: boolean, isOpenBack: boolean, painter: Painter): void {
  const { unit } = painter;
  const style = {
    fill: 'none',
    stroke: 'var(--state-failed)',
    strokeWidth: round1(3 * unit),
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  };
  const across = (fraction: number): string => {
    const [a, b] = [pointOnEdge(edge, fraction, 10 * unit), pointOnEdge(edge, fraction, -10 * unit)];
    return `M${round1(a.x)} ${round1(a.y)}L${round1(b.x)} ${round1(b.y)}`;
  };
  const step = (4 * unit) / edge.lengthPx;
  if (!isOpenForward && !isOpenBack) return painter.path(across(at - step) + across(at + step), style);
  painter.path(across(at), style);
  // The arrow points in the open direction.
  const sign = isOpenForward ? 1 : -1;
  const [tip, base] = [at + sign * 5 * step, at + sign * 3 * step];
  const [a, b, c] = [pointOnEdge(edge, base, 7 * unit), pointOnEdge(edge, tip), pointOnEdge(edge, base, -7 * unit)];
  painter.path(`M${round1(a.x)} ${round1(a.y)}L${round1(b.x)} ${round1(b.y)}L${round1(c.x)} ${round1(c.y)}`, {
    ...style,
    stroke: 'var(--state-working)',
  });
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
function drawTrail(layout: SceneLayout, visited: readonly Address[], painter: Painter): void {
  const drawn = new Set<string>();
  visited.slice(1).forEach((to, i) => {
    const edge = getEdge(layout, visited[i]!, to);
    if (edge === undefined || drawn.has(edge.d)) return;
    drawn.add(edge.d);
    painter.path(pathAlong(edge, 0, 1), {
      fill: 'none',
      stroke: 'var(--accent)',
      strokeWidth: round1(4 * painter.unit),
      strokeLinecap: 'round',
      opacity: 0.55,
    });
  });
}
