import { formatCounted } from '../format/format.ts';
import { areConnected } from '../simulation/kernel/network.ts';
import { getProcesses } from '../simulation/kernel/processLookup.ts';
import type { WorldView } from '../simulation/kernel/types.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import { capitalize } from '../utils/text.ts';
import { findLeader, findTarget } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import type { Replays } from './replays.ts';
import type { Still } from './story.ts';

export type Survival = Still & { readonly text: string };

/** The kinds of process that share the work among them. */
const POOLED_KINDS = ['worker', 'consumer', 'app'];

/**
 * Why a run without a harm could cope with its faults, as far as its state right after the last one shows that. Each
 * reason is a fact about that state, together with the fact that every meter stayed normal.
 */
export function explainSurvival(replays: Replays, faults: readonly Action[]): Survival | undefined {
  const { world } = replays.run;
  const last = faults.at(-1)!;
  const leaderBefore = findLeader(replays, replays.viewBefore(faults[0]!.atMicros));
  const hitKinds = faults.map((fault) => {
    const target = findTarget(replays, fault);
    return target && replays.viewBefore(fault.atMicros).process(target)?.kind;
  });
  const isLeaderKept =
    leaderBefore !== undefined && leaderBefore === findLeader(replays, replays.read(replays.actual.last).view);
  const atMicros = replays.times.find((micros) => micros > last.atMicros) ?? replays.endMicros;
  const view = replays.viewAt(atMicros);
  const name = (addresses: readonly string[]) => withDisplayNames(world, addresses.join(', '));

  if (isLeaderKept)
    return { atMicros, subject: name([leaderBefore]), text: explainLeader(view, leaderBefore, name([leaderBefore])) };
  const kind = POOLED_KINDS.find((pooled) => getProcesses(view, pooled).length > 0);
  if (kind === undefined || leaderBefore !== undefined) return undefined;
  const pool = getProcesses(view, kind);
  const healthy = pool.filter(({ status, slowFactor }) => status === 'up' && slowFactor === 1);
  const subject = name(healthy.map(({ address }) => address));
  if (hitKinds.includes(kind) && healthy.length > 0 && healthy.length < pool.length)
    return {
      atMicros,
      subject,
      text: `The other ${healthy.length > 1 ? formatCounted(healthy.length, kind) : kind} had enough spare capacity to keep up.`,
    };
  if (faults.every(({ slider }) => slider && !slider.isChance))
    return {
      atMicros,
      subject,
      text: `The ${healthy.length > 1 ? formatCounted(healthy.length, kind) : kind} had enough spare capacity to keep up.`,
    };
  return undefined;
}

function explainLeader(view: WorldView, leader: string, name: string): string {
  const servers = getProcesses(view, 'server');
  if (servers.length === 0) return `${capitalize(name)} kept leading, and only the leader assigns jobs.`;
  const reached = servers.filter(
    ({ address, status }) => status === 'up' && (address === leader || areConnected(view.rules(), leader, address)),
  );
  return `${capitalize(name)} kept leading, because Raft needs only a majority, and ${reached.length} of the ${servers.length} servers could still work together.`;
}
