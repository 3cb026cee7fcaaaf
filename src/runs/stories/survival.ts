import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { findLeader, findTarget } from './actionPhrases.ts';
import type { SurvivalFindings } from './findings.ts';
import type { Replays } from './replays.ts';
import type { Still } from './story.ts';

type Survival = Still & { readonly text: string };

/** The kinds of process that share the work among them. */
const POOLED_KINDS = ['worker', 'consumer', 'app'];
const CAPACITY_SLIDERS = ['load', 'raft-load', 'job-time', 'workers', 'consumers', 'apps'];

/**
 * Why a run without a harm could cope with its faults, as far as its state right after the last one shows that. Each
 * reason is a fact about that state, together with the fact that every meter stayed normal.
 */
export function explainSurvival(replays: Replays, { faults, isSlowed }: SurvivalFindings): Survival | undefined {
  if (isSlowed) return undefined;
  const { world } = replays.run;
  const last = faults.at(-1)!;
  const leaderBefore = findLeader(replays, replays.viewBefore(faults[0]!.atMicros));
  const hitKinds = faults.map((fault) => {
    const target = findTarget(replays, fault);
    return target && replays.viewBefore(fault.atMicros).process(target)?.kind;
  });
  const terms = replays.actual.samples
    .filter(({ atMicros }) => atMicros >= faults[0]!.atMicros - 1)
    .map(({ values }) => values.get('highestTerm'));
  const leaderAfter = findLeader(replays, replays.read(replays.actual.last).view);
  const isLeaderKept = leaderBefore !== undefined && leaderBefore === leaderAfter && terms[0] === terms.at(-1);
  const atMicros = replays.times.find((micros) => micros > last.atMicros) ?? replays.endMicros;
  const view = replays.viewAt(atMicros);
  const name = (addresses: readonly string[]) => withDisplayNames(world, addresses.join(', '));

  const kind = POOLED_KINDS.find((pooled) => getProcesses(view, pooled).length > 0);
  const isAboutCapacity = faults.every(({ slider }, index) =>
    slider ? CAPACITY_SLIDERS.includes(slider.id) : kind !== undefined && hitKinds[index] === kind,
  );
  if (isLeaderKept && !isAboutCapacity) {
    const subject = name([leaderBefore]);
    return { atMicros, subject, text: `${capitalize(subject)} ${explainLeader(view, leaderBefore)}.` };
  }
  if (kind === undefined) return undefined;
  const pool = getProcesses(view, kind);
  const running = pool.filter(({ status }) => status === 'up');
  if (!isAboutCapacity || running.length === 0) return undefined;
  const who = `${running.length < pool.length ? 'other ' : ''}${running.length > 1 ? formatCounted(running.length, kind) : kind}`;
  const subject = name(running.map(({ address }) => address));
  return { atMicros, subject, text: `The ${who} still had enough capacity to keep up with the load.` };
}

function explainLeader(view: WorldView, leader: string): string {
  const servers = getProcesses(view, 'server');
  if (servers.length === 0) return 'stayed the leader, so it could keep assigning jobs';
  const healthy = servers.filter(
    ({ address, status, slowFactor }) =>
      status === 'up' && slowFactor === 1 && areConnected(view.rules(), leader, address),
  );
  const hasSpareServers = healthy.length < servers.length && 2 * healthy.length > servers.length;
  if (!hasSpareServers) return 'stayed the leader, because enough of its heartbeats still arrived in time';
  return `stayed the leader, because Raft needs only a majority, and ${healthy.length} of the ${servers.length} servers were still healthy`;
}
