import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { inWords } from '#common/format/inWords.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { createFaultTimeline } from '#engine/narration/timelineQueries.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { listFaultPeriods } from '#engine/simulation/metrics/faultTimeline.ts';
import type { Term } from '../../model/protocol/index.ts';
import type { RaftTraceEntry } from '../../model/types.ts';
import { getName } from './names.ts';

const STEP_DOWN_CAUSES = {
  higherTerm: 'saw a newer term',
  quorumLost: 'lost its quorum',
  removed: 'was removed',
} as const;

const ROLES: { readonly [state: string]: Pick<ResultFact, 'result' | 'tone'> } = {
  candidate: { result: 'candidate', tone: 'suspect' },
  down: { result: 'crashed', tone: 'failed' },
};

export const getLeadershipFacts = (trace: readonly RaftTraceEntry[], untilMicros: Micros): ResultFact[] => [
  ...getRoleFacts(trace, untilMicros),
  ...getCurrentRoles(trace, untilMicros),
  ...getLeaderCountFacts(trace, untilMicros),
  ...getLostTermFacts(trace, untilMicros),
  ...getTimeoutChanges(trace),
  ...getRemovals(trace),
];

/** Each server's roles. A pre-candidate is drawn as a follower that has timed out, which needs no new word. */
function getRoleFacts(trace: readonly RaftTraceEntry[], untilMicros: Micros): ResultFact[] {
  const periods = new Periods();
  const moments: ResultFact[] = [];
  const voters = new Map<string, Set<Address>>();
  const followers = new Set<Address>();
  let hasHadLeader = false;
  for (const entry of trace) {
    const { address: process, atMicros } = entry;
    const moment = { process, fromMicros: atMicros };
    switch (entry.kind) {
      case 'stateEntered': {
        const { state, from } = entry.data;
        if (state === 'follower') followers.add(process);
        if (state === 'follower' ? from !== 'preCandidate' : state === 'preCandidate' && from !== 'follower')
          periods.begin(process, atMicros, () => ({
            kind: 'follower',
            process,
            label: 'follower',
            tone: 'soft',
            shape: 'line',
          }));
        break;
      }
      case 'electionStarted': {
        const { term, isPreVote, isTransfer } = entry.data;
        if (followers.delete(process) && !isTransfer)
          moments.push({ ...moment, kind: 'timeout', label: 'times out', tone: 'suspect' });
        if (isTransfer) moments.push({ ...moment, kind: 'transfer', label: 'told to take over', tone: 'active' });
        if (isPreVote) break;
        const votes = new Set([process]);
        voters.set(`${process} ${term}`, votes);
        periods.begin(process, atMicros, () => ({
          kind: 'candidate',
          process,
          label: `candidate in term ${term}`,
          shortLabel: `term ${term}`,
          result: formatCounted(votes.size, 'vote'),
          tone: 'suspect',
        }));
        break;
      }
      case 'voteGranted': {
        const { candidate, term } = entry.data;
        voters.get(`${candidate} ${term}`)?.add(process);
        if (candidate !== process)
          moments.push({ ...moment, kind: 'vote', label: `votes for ${getName(candidate)}`, tone: 'working' });
        break;
      }
      case 'leaderElected':
        periods.begin(process, atMicros, () => ({
          kind: 'leader',
          process,
          label: `leads term ${entry.data.term}`,
          shortLabel: 'leads',
          tone: 'active',
          shape: 'solid',
        }));
        if (hasHadLeader) moments.push({ ...moment, kind: 'newLeader', label: 'becomes leader', tone: 'active' });
        hasHadLeader = true;
        break;
      case 'steppedDown':
        moments.push({
          ...moment,
          kind: 'stepDown',
          label: 'steps down',
          tone: 'neutral',
          sentence: `${capitalize(formatAddress(process))} ${STEP_DOWN_CAUSES[entry.data.because]} and stepped down.`,
          severity: FACT_SEVERITY.moderate,
        });
        break;
      case 'crashed':
      case 'left':
        periods.end(process, atMicros);
        break;
    }
  }
  return [...moments, ...periods.getFacts(untilMicros), ...getDiskHangs(trace, untilMicros)];
}

const getDiskHangs = (trace: readonly RaftTraceEntry[], untilMicros: Micros): ResultFact[] =>
  listFaultPeriods(createFaultTimeline(trace))
    .filter(({ start }) => start.kind === 'diskHung')
    .map(({ start, end }) => ({
      kind: 'diskHung',
      process: start.address,
      label: 'disk hangs',
      tone: 'failed',
      shape: 'bracket',
      severity: FACT_SEVERITY.minor,
      fromMicros: start.atMicros,
      toMicros: end?.atMicros ?? untilMicros,
    }));

function getCurrentRoles(trace: readonly RaftTraceEntry[], fromMicros: Micros): ResultFact[] {
  const states = new Map<Address, string>();
  const terms = new Map<Address, Term>();
  for (const { kind, address, data } of trace) {
    if (kind === 'stateEntered') states.set(address, data.state);
    if (kind === 'crashed' && states.has(address)) states.set(address, 'down');
    if (kind === 'leaderElected') terms.set(address, data.term);
    if (kind === 'left') states.delete(address);
  }
  return [...states].map(([process, state]) => ({
    ...(ROLES[state] ?? { result: 'follower', tone: 'soft' }),
    ...(state === 'leader' && { result: `leads term ${terms.get(process)}`, tone: 'active' }),
    kind: 'role',
    process,
    label: 'now',
    shape: 'total',
    fromMicros,
  }));
}

/** The periods after the first election in which no server believes that it leads, or several do. */
function getLeaderCountFacts(trace: readonly RaftTraceEntry[], untilMicros: Micros): ResultFact[] {
  const facts: ResultFact[] = [];
  const leaders = new Set<Address>();
  const overlaps = new Periods();
  let lost: RaftTraceEntry | undefined;
  const close = (toMicros: Micros, successor?: Address) => {
    if (lost === undefined) return;
    const cause = `${capitalize(formatAddress(lost.address))} ${lost.kind === 'crashed' ? 'crashed' : 'stepped down'}`;
    const duration = formatMs((toMicros - lost.atMicros) / 1_000);
    facts.push({
      kind: 'leaderless',
      label: 'no leader',
      tone: 'waiting',
      fromMicros: lost.atMicros,
      toMicros,
      sentence:
        successor === undefined
          ? `${cause}, and no server leads.`
          : `${cause}. ${capitalize(formatAddress(successor))} was elected ${duration} later.`,
      severity: FACT_SEVERITY.moderate,
    });
    lost = undefined;
  };
  for (const entry of trace) {
    if (entry.kind === 'leaderElected') {
      close(entry.atMicros, entry.address);
      leaders.add(entry.address);
      const sentence = `${capitalize(formatList([...leaders].map(formatAddress)))} led at the same time.`;
      const overlap = {
        kind: 'twoLeaders',
        label: `${inWords(leaders.size)} leaders`,
        tone: 'duplicate',
        sentence,
        severity: FACT_SEVERITY.serious,
      } as const;
      if (leaders.size > 1) overlaps.begin('leaders', entry.atMicros, () => overlap);
    }
    const endsLeadership =
      entry.kind === 'crashed' ||
      entry.kind === 'left' ||
      (entry.kind === 'stateEntered' && entry.data.from === 'leader');
    if (endsLeadership && leaders.delete(entry.address) && leaders.size === 0) lost = entry;
    if (leaders.size < 2) overlaps.end('leaders', entry.atMicros);
  }
  close(untilMicros);
  return [...facts, ...overlaps.getFacts(untilMicros)];
}

/** One period, from the first to the last term that no candidate has won. */
function getLostTermFacts(trace: readonly RaftTraceEntry[], untilMicros: Micros): ResultFact[] {
  const starts = new Map<Term, Micros>();
  const won = new Set<Term>();
  for (const entry of trace) {
    if (entry.kind === 'leaderElected') won.add(entry.data.term);
    if (entry.kind === 'electionStarted' && !entry.data.isPreVote && !starts.has(entry.data.term))
      starts.set(entry.data.term, entry.atMicros);
  }
  const lost = [...starts].filter(([term]) => !won.has(term));
  if (lost.length === 0) return [];
  const [lastTerm, lastStart] = lost.at(-1)!;
  const toMicros = Math.max(lastStart, starts.get(lastTerm + 1) ?? untilMicros);
  const label = `no leader in ${lost.length} of ${formatCounted(new Set([...starts.keys(), ...won]).size, 'term')}`;
  return [{ kind: 'lostTerms', label, tone: 'waiting', fromMicros: lost[0]![1], toMicros }];
}

const getTimeoutChanges = (trace: readonly RaftTraceEntry[]): ResultFact[] =>
  trace.flatMap(({ kind, data, atMicros }) =>
    kind === 'parameterChanged' && data.name === 'electionTimeoutMaxMs'
      ? {
          kind: 'timeoutChange',
          label: `timeouts up to ${formatExactMs(Number(data.value))}`,
          shortLabel: 'new timeouts',
          tone: 'waiting',
          fromMicros: atMicros,
        }
      : [],
  );

/** The moment at which a leader drops a server from the members. */
function getRemovals(trace: readonly RaftTraceEntry[]): ResultFact[] {
  return trace.flatMap(({ kind, data, atMicros }) =>
    kind === 'configurationChanged'
      ? (data.outgoing ?? [])
          .filter((server) => !data.voters.includes(server))
          .map(
            (server): ResultFact => ({
              kind: 'removal',
              label: `${getName(server)} removed`,
              tone: 'neutral',
              fromMicros: atMicros,
            }),
          )
      : [],
  );
}
