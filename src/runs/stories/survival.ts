import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { isIncompleteReplay } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { findLeader, findTarget, nameSetting } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import { tellHarm } from './figurePhrases.ts';
import type { SurvivalFindings } from './findings.ts';
import { isHarm, isLevel } from './harms.ts';
import type { Replays } from './replays.ts';
import type { Still } from './story.ts';

/* Why a run without a harm could cope with its faults. Each reason is a fact of the run, while every meter stayed normal. */

type Reason = { readonly text: string; readonly addresses?: readonly string[] };

const MAX_REASONS = 2;
/** The kinds of process that share the work among them. */
const POOLED_KINDS = ['worker', 'consumer', 'app'];
const CAPACITY_SLIDERS = ['load', 'raft-load', 'job-time', 'workers', 'consumers', 'apps'];

/** Undefined unless each fault has a reason. */
export function explainSurvival(replays: Replays, findings: SurvivalFindings): (Still & Reason) | undefined {
  const { faults } = findings;
  const atMicros = replays.times.find((micros) => micros > faults.at(-1)!.atMicros) ?? replays.endMicros;
  const reasons = faults.flatMap((fault) => findReason(replays, findings, fault) ?? []);
  if (reasons.length < faults.length) return undefined;
  const texts = [...new Set(reasons.map(({ text }) => text))].slice(-MAX_REASONS);
  const subject = withDisplayNames(replays.run.world, reasons.flatMap(({ addresses = [] }) => addresses).join(', '));
  return { atMicros, subject, text: texts.join(' ') };
}

export function describeProtection({ protection }: SurvivalFindings): string | undefined {
  if (protection === undefined) return undefined;
  const { safeguard, harm } = protection;
  const name = safeguard.option.subject ?? nameSetting(safeguard);
  return `${name} protected the system. In a replay without that, ${tellHarm(harm.outcome, harm.amount)}.`;
}

/** How far the backlog or the wait rose in a run in which it stayed normal. */
export function describeHeadroom(replays: Replays, { harmAhead, stoppage }: SurvivalFindings): string | undefined {
  if (harmAhead || stoppage || isIncompleteReplay(replays.run.scenario)) return undefined;
  const level = replays.run.playground.outcomes.find((outcome) => isHarm(outcome) && isLevel(outcome));
  const amount = level && replays.measure(level, replays.actual).amount;
  return amount ? `The system had enough capacity for its load, so ${tellHarm(level, amount, true)}.` : undefined;
}

function findReason(replays: Replays, findings: SurvivalFindings, fault: Action): Reason | undefined {
  const { do: verb, parameter } = fault.entries.at(-1)!;
  const target = findTarget(replays, fault);
  const hitKind = target && replays.viewBefore(fault.atMicros).process(target)?.kind;
  const hasEntry = (kind: string) =>
    replays.record(replays.endMicros).entries.some((entry) => entry.kind === kind && entry.atMicros >= fault.atMicros);
  const losesMessages = ['cut', 'partition', 'drop'].includes(verb) || parameter === 'messageLossProbability';
  const delaysMessages = ['slow', 'slowLink', 'delay'].includes(verb) || parameter === 'linkMs';

  if (losesMessages && !hasEntry('messageDropped'))
    return { text: verb === 'cut' ? 'No message needed that link.' : 'No message happened to get lost.' };
  if (findings.isSlowed) return explainSlowdown(replays, verb, losesMessages || delaysMessages);
  if (fault.row)
    return { text: `“${fault.row.label}” is there for ${fault.row.against}, and this run didn’t depend on it.` };
  if (POOLED_KINDS.includes(hitKind ?? '') || CAPACITY_SLIDERS.includes(fault.slider?.id ?? ''))
    return explainCapacity(replays, findings, fault);
  if (fault.slider?.id === 'timeout') return { text: 'Every answer still came in time.' };
  if (parameter === 'failureProbability')
    return {
      text: hasEntry('workFailed')
        ? 'Some attempts failed, but no job ran out of tries.'
        : 'No attempt happened to fail.',
    };
  const leader = explainLeader(replays, fault);
  if (leader) return leader;
  if (findings.harmAhead) return { text: 'The run ended before that could hold up much work.' };
  if (losesMessages) return { text: 'The lost messages were sent again, or weren’t needed.' };
  return delaysMessages ? { text: 'Each job took longer, but not so long that jobs piled up.' } : undefined;
}

function explainSlowdown(replays: Replays, verb: string, hitsMessages: boolean): Reason {
  const hasClients = getProcesses(replays.read(replays.actual.last).view, 'client').length > 0;
  if (hasClients && hitsMessages)
    return { text: 'A client sends its next request only after an answer. Answers took longer, so it sent fewer.' };
  if (verb === 'crash' || verb === 'pause') return { text: 'Nothing else could take over all of its work.' };
  return { text: 'The system didn’t have enough spare capacity to make up for that.' };
}

function explainCapacity(replays: Replays, { harmAhead }: SurvivalFindings, fault: Action): Reason | undefined {
  if (harmAhead)
    return isLevel(harmAhead) ? { text: 'Work piles up slowly at first, so there isn’t much of it yet.' } : undefined;
  const view = replays.viewAt(replays.times.find((micros) => micros > fault.atMicros) ?? replays.endMicros);
  const kind = POOLED_KINDS.find((pooled) => getProcesses(view, pooled).length > 0);
  if (kind === undefined) return { text: 'The servers could still keep up with the load.' };
  const pool = getProcesses(view, kind);
  const addresses = pool.filter(({ status }) => status === 'up').map(({ address }) => address);
  if (addresses.length === 0) return { text: `Little work was waiting while no ${kind} was running.` };
  const others = `other ${addresses.length > 1 ? formatCounted(addresses.length, kind) : kind}`;
  const who = addresses.length < pool.length ? others : `${kind}${pool.length > 1 ? 's' : ''}`;
  return { addresses, text: `The ${who} had enough spare time to keep up with the load.` };
}

/** Undefined if the run has no leader, or has had an election since the fault. */
function explainLeader(replays: Replays, fault: Action): Reason | undefined {
  const leader = findLeader(replays, replays.viewBefore(fault.atMicros));
  const terms = replays.actual.samples
    .filter(({ atMicros }) => atMicros >= fault.atMicros - 1)
    .map(({ values }) => values.get('highestTerm'));
  const isKept = leader === findLeader(replays, replays.read(replays.actual.last).view) && terms[0] === terms.at(-1);
  if (leader === undefined || !isKept) return undefined;
  const view = replays.viewAt(replays.times.find((micros) => micros > fault.atMicros) ?? replays.endMicros);
  const name = capitalize(withDisplayNames(replays.run.world, leader));
  return { addresses: [leader], text: `${name} stayed the leader, ${describeHold(view, leader)}.` };
}

function describeHold(view: WorldView, leader: string): string {
  const servers = getProcesses(view, 'server');
  if (servers.length === 0) return 'so it could keep assigning jobs';
  const healthy = servers.filter(
    ({ address, status, slowFactor }) =>
      status === 'up' && slowFactor === 1 && areConnected(view.rules(), leader, address),
  );
  const hasSpareServers = healthy.length < servers.length && 2 * healthy.length > servers.length;
  if (!hasSpareServers) return 'because enough of the other servers kept hearing from it in time';
  return `because it needs only a majority, and ${healthy.length} of the ${servers.length} servers were still healthy`;
}
