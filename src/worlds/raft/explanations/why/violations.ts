import { getParametersAt } from '#engine/narration/activeFaults.ts';
import { cite, type ExplanationSentence, type RecordedViolation } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { MAY_BREAK } from '../../model/mayBreak.ts';
import { ruleParameters } from '../../model/parameters.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry } from '../../model/types.ts';
import { getVotes, isServer } from './clusterHistory.ts';
import { RULE_EXPLANATIONS } from './disabledRules.ts';
import { explainDisruption } from './elections.ts';
import { explainFinishedWork, findDuplicateCompletion } from './jobs.ts';
import { explainNoLeader } from './noLeader.ts';
import { explainStaleRead } from './staleReads.ts';

/** A wiped disk can only explain the invariants that a forgetful server can violate. */
const WIPE_SENSITIVE_INVARIANTS = MAY_BREAK.answersAfterSync ?? [];

/** A server came back with a wiped disk. One that voted for the newest leader is the most relevant. */
function explainWipedDisk(run: RaftHistory, untilId: number): ExplanationSentence | undefined {
  const isBack = (wipe: RaftTraceEntry) =>
    wipe.id <= untilId &&
    run.last('restarted', ({ address, id }) => address === wipe.address && id > wipe.id) !== undefined;
  const wipes = run.all('diskWiped', (entry) => isServer(entry.address) && isBack(entry));
  const elected = run.last('leaderElected', ({ id }) => id <= untilId);
  const voters = elected === undefined ? [] : [elected.address, ...getVotes(elected, run).voters];
  const voterWipe = wipes.findLast(({ address }) => voters.includes(address));
  const wipe = voterWipe ?? wipes.at(-1);
  if (wipe === undefined) return undefined;
  const consequence = voterWipe
    ? 'so it voted without knowing what it had acknowledged'
    : 'and it forgot what it had acknowledged';
  return cite(`The disk of ${run.name(wipe.address)} was wiped ${timeLink(wipe)}, ${consequence}.`, wipe, elected);
}

/** What violated an invariant, and the rule that would have prevented it. */
export function explainViolation(
  violation: RecordedViolation,
  run: RaftHistory,
): Pick<RaftReason, 'sentences'> | undefined {
  const entry = run.get(violation.entryId);
  if (entry === undefined) return undefined;
  if (violation.id === 'leaderWithin') return explainNoLeader(run, violation.atMicros);
  if (violation.id === 'leaderUndisturbed' && entry.kind === 'electionStarted')
    return { sentences: explainDisruption(entry, run) };
  if (violation.id === 'eachJobTakesEffectOnce') {
    const repeated = findDuplicateCompletion(run, entry.id);
    return repeated && explainFinishedWork(repeated, run);
  }
  if (violation.id === 'linearizable' && entry.kind === 'operationReturned') {
    const reason = explainStaleRead(entry, run);
    if (reason !== undefined) return reason;
  }
  // A process records what it did right after the entry that triggered it.
  const effects = run.getDirectEffects(entry).filter(({ atMicros }) => atMicros === entry.atMicros);
  const untilId = Math.max(entry.id, ...effects.map(({ id }) => id));
  const lapses = ruleParameters.flatMap(({ name }) => {
    const rule = RULE_EXPLANATIONS[name];
    if (rule === undefined || !MAY_BREAK[name]?.includes(violation.id)) return [];
    const wasOffAt = (id: number) => !getParametersAt(run, id)[name];
    if (rule.invariant?.id === violation.id) return wasOffAt(entry.id) ? [cite(rule.invariant.danger, entry)] : [];
    const changes = run.all('parameterChanged', ({ id }) => id <= untilId);
    if (!wasOffAt(0) && !changes.some(({ id }) => wasOffAt(id))) return [];
    const lapse = rule.explainLapse(run, untilId, entry);
    return lapse?.evidence.some(({ id }) => wasOffAt(id)) ? [lapse] : [];
  });
  const wipe = WIPE_SENSITIVE_INVARIANTS.includes(violation.id) ? explainWipedDisk(run, untilId) : undefined;
  return { sentences: [cite(run.name(violation.because), entry), wipe, ...lapses] };
}
