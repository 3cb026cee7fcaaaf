import { blockedBy } from '../kernel/network.ts';
import type { Address, Rule, WorldView } from '../kernel/types.ts';
import { Pen, r } from './pen.ts';
import type { Mark } from './picture.ts';
import type { Plan, Way } from './plan.ts';
import type { SideWords, StageMoment, StageWorld } from './stageWorld.ts';
import { cutShare, pathAlong, standOn, wayBetween } from './ways.ts';

/** What lies below everybody: islands and the shore between them, ways, what is cut or slow, the way of a job. */
export function groundOf(
  world: StageWorld,
  plan: Plan,
  moment: StageMoment,
  visited: readonly Address[],
): readonly Mark[] {
  const rules = moment.view.rules();
  const islands = plan.islands.map(({ members }) => world.sideWords?.(members, moment));
  const watches = world.watches?.(moment) ?? [];
  const looks = JSON.stringify([rules.filter(({ kind }) => kind !== 'awaitedMessage'), islands, watches, visited]);
  if (plan.memo.ground?.looks === looks) return plan.memo.ground.marks;
  const pen = new Pen(plan.unit, plan.leastPx);
  drawIslands(plan, islands, pen);
  drawWays(plan, moment.view, pen);
  for (const [by, of] of watches) drawWatch(plan, by, of, pen);
  drawTrail(plan, visited, pen);
  plan.memo.ground = { looks, marks: pen.marks };
  return pen.marks;
}

/** A partition: each side on its island, and between them nothing passes. */
function drawIslands({ islands, unit }: Plan, says: readonly (SideWords | undefined)[], pen: Pen): void {
  islands.forEach(({ box, hasWords, shore }, i) => {
    const { words, isAble } = says[i] ?? { words: [], isAble: true };
    const tone = isAble ? 'working' : 'failed';
    pen.box(box, { fill: `var(--state-${tone}-soft)`, opacity: 0.55 }, Math.min(28, box.height / unit / 4));
    const at = { x: box.x + 14 * unit, y: box.y + box.height - 18 * unit };
    if (hasWords) pen.words(at, words, { isStrong: true, tone, px: 15 * unit, widthPx: box.width - 20 * unit });
    if (shore === undefined) return;
    const [from, to] = shore;
    pen.path(`M${r(from.x)} ${r(from.y)}L${r(to.x)} ${r(to.y)}`, {
      fill: 'none',
      stroke: 'var(--state-failed)',
      strokeWidth: 2.5 * unit,
      strokeDasharray: `${unit} ${8 * unit}`,
      strokeLinecap: 'round',
    });
  });
}

function drawWays(plan: Plan, view: WorldView, pen: Pen): void {
  const rings = plan.groups.flatMap(({ group }) => {
    if (group.as !== 'ring') return [];
    return group.members.flatMap((a, i) => group.members.slice(i + 1).map((b) => [a, b] as const));
  });
  const rules = view.rules();
  // A way that rests unseen is drawn while something is wrong with it.
  const wrong = rules.flatMap((rule) =>
    rule.kind === 'cut' || rule.kind === 'slowLink' ? [[rule.from, rule.to] as const] : [],
  );
  const told = new Set<string>();
  for (const [a, b] of [...plan.links, ...rings, ...wrong]) {
    if (told.has(`${b}>${a}`) || told.has(`${a}>${b}`)) continue;
    told.add(`${a}>${b}`);
    const way = wayBetween(plan, a, b);
    if (way === undefined) continue;
    const there = blockedBy(rules, a, b);
    const back = blockedBy(rules, b, a);
    if (there?.kind === 'partition' || back?.kind === 'partition') continue;
    const isSlow = rules.some((rule) => isSlowOn(rule, a, b));
    const isCut = there !== undefined && back !== undefined;
    pen.path(way.d, {
      fill: 'none',
      stroke: isSlow ? 'var(--state-delayed)' : 'var(--line)',
      strokeWidth: (isSlow ? 3 : 2) * pen.unit,
      ...(isSlow && { strokeDasharray: `${2 * pen.unit} ${7 * pen.unit}`, strokeLinecap: 'round' }),
      ...(isCut && { strokeDasharray: `${5 * pen.unit} ${7 * pen.unit}` }),
    });
    if (there !== undefined || back !== undefined)
      drawCut(way, cutShare(plan, a, b), there === undefined, back === undefined, pen);
  }
}

const isSlowOn = (rule: Rule, a: Address, b: Address): boolean =>
  rule.kind === 'slowLink' && ((rule.from === a && rule.to === b) || (rule.from === b && rule.to === a));

/** Two bars across a way on which nothing passes; one, and an arrow, where one direction still works. */
function drawCut(way: Way, at: number, isOpenThere: boolean, isOpenBack: boolean, pen: Pen): void {
  const u = pen.unit;
  const style = {
    fill: 'none',
    stroke: 'var(--state-failed)',
    strokeWidth: r(3 * u),
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  };
  const across = (share: number): string => {
    const [a, b] = [standOn(way, share, 10 * u), standOn(way, share, -10 * u)];
    return `M${r(a.x)} ${r(a.y)}L${r(b.x)} ${r(b.y)}`;
  };
  const step = (4 * u) / way.lengthPx;
  if (!isOpenThere && !isOpenBack) return pen.path(across(at - step) + across(at + step), style);
  pen.path(across(at), style);
  // The arrow points the way that is still open.
  const turn = isOpenThere ? 1 : -1;
  const [tip, foot] = [at + turn * 5 * step, at + turn * 3 * step];
  const [a, b, c] = [standOn(way, foot, 7 * u), standOn(way, tip), standOn(way, foot, -7 * u)];
  pen.path(`M${r(a.x)} ${r(a.y)}L${r(b.x)} ${r(b.y)}L${r(c.x)} ${r(c.y)}`, {
    ...style,
    stroke: 'var(--state-working)',
  });
}

/** An arrow to the one who is watched. */
function drawWatch(plan: Plan, by: Address, of: Address, pen: Pen): void {
  const way = wayBetween(plan, by, of);
  if (way === undefined) return;
  const u = pen.unit;
  const style = { fill: 'none', stroke: 'var(--state-suspect)', strokeWidth: r(2 * u), strokeLinecap: 'round' };
  const foot = 1 - (9 * u) / way.lengthPx;
  const [a, tip, b] = [standOn(way, foot, 5 * u), standOn(way, 1), standOn(way, foot, -5 * u)];
  pen.path(pathAlong(way, 0, 1), { ...style, strokeDasharray: `${u} ${6 * u}` });
  pen.path(`M${r(a.x)} ${r(a.y)}L${r(tip.x)} ${r(tip.y)}L${r(b.x)} ${r(b.y)}`, style);
}

/** The way that the followed job has come. */
function drawTrail(plan: Plan, visited: readonly Address[], pen: Pen): void {
  const told = new Set<string>();
  visited.slice(1).forEach((to, i) => {
    const way = wayBetween(plan, visited[i]!, to);
    if (way === undefined || told.has(way.d)) return;
    told.add(way.d);
    pen.path(pathAlong(way, 0, 1), {
      fill: 'none',
      stroke: 'var(--accent)',
      strokeWidth: r(4 * pen.unit),
      strokeLinecap: 'round',
      opacity: 0.55,
    });
  });
}
