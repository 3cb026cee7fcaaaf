import type { FaultPlan } from '../../../../../common/programs/faultPlan.ts';
import { MIN_SERVERS } from './checkPlan.ts';
import type { Move } from './moves.ts';

/* The simpler plans that shrinking tries. */

type Plan = FaultPlan<Move>;

const SHORTER_MS = [200, 500, 1_000, 2_000, 4_000, 10_000, 20_000];
const SMALLER_COUNTS = [1, 2, 3, 5, 10, 20];

/** It takes any number of servers. */
const isGroupMove = (move: Move) => move.do === 'isolate' || move.do === 'reboot';

/** Drops the moves that need the server, and renumbers the servers after it. */
function withoutServer(plan: Plan, removed: number): Plan {
  const moves = plan.moves.flatMap((move) => {
    if (!('servers' in move)) return move;
    const kept = move.servers.filter((target) => target !== removed);
    if (kept.length < move.servers.length && (!isGroupMove(move) || kept.length === 0)) return [];
    const servers = kept.map((target) => (typeof target === 'number' && target > removed ? target - 1 : target));
    return { ...move, servers } as Move;
  });
  return { ...plan, moves, settings: { ...plan.settings, servers: plan.settings.servers! - 1 } };
}

/** Also removes two at once, because a cluster of four needs as many votes as one of five. */
function listSmallerClusters(plan: Plan): Plan[] {
  const count = plan.settings.servers!;
  const numbers = Array.from({ length: count }, (_, index) => count - index);
  const withoutTwo = numbers.flatMap((high) =>
    numbers.filter((low) => low < high).map((low) => withoutServer(withoutServer(plan, high), low)),
  );
  const smaller = [...withoutTwo, ...numbers.map((number) => withoutServer(plan, number))];
  return smaller.filter(({ settings }) => settings.servers! >= MIN_SERVERS);
}

const listSwitchedOff = (plan: Plan, name: string): Plan[] =>
  plan.settings[name] === 0 ? [] : [{ ...plan, settings: { ...plan.settings, [name]: 0 } }];

export const listSimplerSettings = (plan: Plan): Plan[] => [
  ...listSwitchedOff(plan, 'messageDuplicationProbability'),
  ...listSwitchedOff(plan, 'linkJitterMs'),
  ...listSmallerClusters(plan),
];

export function listSimplerMoves(move: Move): Move[] {
  if ('ms' in move) return SHORTER_MS.filter((ms) => ms < move.ms).map((ms) => ({ ...move, ms }));
  if ('count' in move) return SMALLER_COUNTS.filter((count) => count < move.count).map((count) => ({ ...move, count }));
  if (isGroupMove(move) && move.servers.length > 1)
    return move.servers.map((_, index) => ({ ...move, servers: move.servers.toSpliced(index, 1) }));
  return [];
}
