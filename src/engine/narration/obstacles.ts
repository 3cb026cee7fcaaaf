import { findBlockingRule } from '../simulation/kernel/network.ts';
import type { Address } from '../simulation/kernel/types.ts';
import type { ExplanationSentence, RunHistory } from './runHistory.ts';

/** Names a fault that still blocks a process at the end of a run. */
export type Obstacle = ExplanationSentence;

/** The obstacle if a process is crashed or paused. */
export function findProcessObstacle(target: Address, run: RunHistory): Obstacle | undefined {
  const status = run.recorded.end.process(target)?.status;
  if (status !== 'crashed' && status !== 'paused') return undefined;
  const fault = run.last(status, ({ address }) => address === target);
  return fault && run.explainFault(fault);
}

/** The partition or cut link that blocks two processes, in at least one direction. */
export function findNetworkObstacle(a: Address, b: Address, run: RunHistory): Obstacle | undefined {
  const rules = run.recorded.end.rules();
  const rule = findBlockingRule(rules, a, b) ?? findBlockingRule(rules, b, a);
  const fault = rule && run.last(['partitioned', 'linkCut'], ({ data }) => data.id === rule.id);
  return fault && run.explainFault(fault);
}

/** What keeps one process from getting a reply from another: the other is down, or the network blocks them. */
export const findObstacle = (caller: Address, callee: Address, run: RunHistory): Obstacle | undefined =>
  findProcessObstacle(callee, run) ?? findNetworkObstacle(caller, callee, run);
