import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { findBlockingFault, findProcessFault } from '#engine/narration/activeFaults.ts';
import { describeImpediments, explainTotalLoss, joinSentences } from '#engine/narration/lostContact.ts';
import { findNetworkObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { PartialReason, Reason } from '#engine/narration/why.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/values.ts';
import { getCoordinators, LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import {
  findActingLeader,
  findGapAt,
  getGapMs,
  getLeaderlessGaps,
  isDuringGap,
  type LeaderlessGap,
} from './leadershipHistory.ts';
import { findGrant } from './lockState.ts';
import { explainLeadershipEnd } from './stepDown.ts';
import { usesLockService } from './strategy.ts';
import { explainOverdueElection, explainTakeoverDelay } from './takeoverDelay.ts';

export function explainNoLeader(run: ElectionHistory, atMicros: Micros): Reason<LeaderElection> | undefined {
  const gap = findGapAt(run, atMicros);
  return gap && explainGap(gap, run);
}

/** Explains the gap that this entry began, if it began one. */
export function explainGapAfter(entry: Entry, run: ElectionHistory): Reason<LeaderElection> | undefined {
  const gap = getLeaderlessGaps(run).find(({ began }) => began === entry);
  return gap && explainGap(gap, run);
}

export function explainGap(gap: LeaderlessGap, run: ElectionHistory): Reason<LeaderElection> {
  const ms = getGapMs(gap);
  const question = ms === undefined ? 'Why does nobody lead?' : `Why did nobody lead for ${formatMs(ms)}?`;
  const { began, ended } = gap;
  const start = began === undefined ? [] : explainGapStart(gap, began, run);
  const blocked = ended === undefined ? explainBlockedElection(run) : undefined;
  if (blocked !== undefined) {
    // The last leader's end matters only if the same fault caused it.
    const [cause, ...consequences] = blocked.sentences;
    const isSameFault = start[0]?.evidence.some((entry) => cause?.evidence.includes(entry));
    const stepDown = isSameFault ? start.slice(1) : [];
    return { kind: 'trouble', question, sentences: [cause, ...stepDown, joinSentences(...consequences)] };
  }
  const overdue = explainOverdueElection(gap, run);
  if (began === undefined) return { kind: 'trouble', question, sentences: explainFirstElection(gap, overdue, run) };
  const delay = explainTakeoverDelay(gap, began, overdue, start, run);
  // What began a long gap no longer explains why it goes on.
  const isStartOutdated = ended === undefined && delay !== undefined && delay === overdue;
  const lastLeader = cite(`Nobody has led since {${began.atMicros}}.`, began);
  if (isStartOutdated) return { kind: 'trouble', question, sentences: [lastLeader, delay, explainUnusedLease(run)] };
  const [cause, ...consequences] = start;
  return {
    kind: 'trouble',
    question,
    sentences: [cause, joinSentences(...consequences), delay],
  };
}

/** Undefined unless the lease is still valid, although nobody leads. */
function explainUnusedLease(run: ElectionHistory): ExplanationSentence | undefined {
  const grant = run.setting('strategy') === 'lease' ? findGrant(run) : undefined;
  if (grant === undefined || hasRunOut(grant, run)) return undefined;
  const duration = formatMs(run.setting('leaseDurationMs', grant.id));
  const text = `${run.capitalisedName(grant.data.holder)}’s ${duration} lease keeps the others out until it expires.`;
  return cite(text, grant);
}

const hasRunOut = (grant: Entry, run: ElectionHistory): boolean =>
  grant.atMicros + msToMicros(run.setting('leaseDurationMs', grant.id)) < run.recorded.end.nowMicros;

function explainGapStart(gap: LeaderlessGap, began: Entry, run: ElectionHistory): readonly ExplanationSentence[] {
  // A paused leader may crash before it leads again.
  const crash = run.first('crashed', (entry) => entry.address === began.address && isDuringGap(gap, entry));
  const start = explainLeadershipEnd(began, run);
  return began.kind === 'paused' && crash !== undefined ? [...start, run.explainFault(crash)] : start;
}

function explainFirstElection(
  gap: LeaderlessGap,
  overdue: ExplanationSentence | undefined,
  run: ElectionHistory,
): Reason['sentences'] {
  const campaign = run.first('campaigned', (entry) => isDuringGap(gap, entry));
  return [
    cite(gap.ended === undefined ? 'No coordinator has led yet.' : 'No coordinator had led yet.'),
    overdue,
    campaign &&
      cite(
        `${run.capitalisedName(campaign.address)} was the first that tried to lead, ${timeLink(campaign)}.`,
        campaign,
      ),
  ];
}

/** Why nobody can be elected now; undefined if a coordinator is up and can reach the lock service that it needs. */
export function explainBlockedElection(run: ElectionHistory): PartialReason<LeaderElection> | undefined {
  const noService = cite('Without the lock service, nobody can be elected.');
  const coordinators = getCoordinators(run.events.parameters);
  const running = coordinators.filter((address) => findProcessFault(address, run) === undefined);
  const cuts = running.flatMap((address) => findNetworkObstacle(address, LOCK_SERVICE, run) ?? []);
  const service = usesLockService(run) ? findProcessObstacle(LOCK_SERVICE, run) : undefined;
  if (service !== undefined)
    return {
      sentences: [describeImpediments([service, ...(cuts.length < running.length ? [] : cuts)], run), noService],
    };
  const outages = coordinators.flatMap((address) => findProcessObstacle(address, run) ?? []);
  if (running.length === 0) {
    if (run.events.parameters.strategy === 'static') return undefined;
    if (coordinators.length === 1) return { sentences: [...outages, cite('There is no other coordinator.')] };
    const text = 'No coordinator is running.';
    const sentences = [describeImpediments(outages, run), cite(text, ...outages.flatMap(({ evidence }) => evidence))];
    return { sentences: run.isPlayground ? sentences : sentences.toReversed() };
  }
  if (!usesLockService(run)) return undefined;
  const totalLoss = explainTotalLoss(run);
  if (totalLoss !== undefined) return { sentences: [totalLoss, noService] };
  // A leader whose renewals still get through is a case of its own.
  const isHeard = running.some((address) => findBlockingFault(address, LOCK_SERVICE, run) === undefined);
  if (cuts.length < running.length || (isHeard && running.length > 1)) return undefined;
  const names = capitalize(formatProcesses(running, run.name));
  const text = `${names} ${running.length === 1 ? 'gets' : 'get'} no answer from the lock service, so nobody can be elected.`;
  return {
    sentences: [describeImpediments(cuts, run), cite(text), describeImpediments(outages, run)],
  };
}

/** Undefined unless the lock service is down, and a coordinator leads all the same. */
export function explainLockServiceOutage(
  fault: Entry<'crashed' | 'paused'>,
  run: ElectionHistory,
): PartialReason<LeaderElection> | undefined {
  const leader = findActingLeader(run)?.address;
  if (leader === undefined || run.setting('strategy') !== 'lease' || findProcessFault(LOCK_SERVICE, run) !== fault)
    return undefined;
  const grant = findGrant(run);
  const lease = grant && hasRunOut(grant, run) ? 'its lease has run out' : 'it can’t renew its lease';
  return {
    sentences: [
      run.explainFault(fault),
      cite(`${run.capitalisedName(leader)} still acts as leader, although ${lease}.`, grant),
      cite('Without the lock service, nobody can be elected.'),
    ],
  };
}
