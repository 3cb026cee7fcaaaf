import { group } from 'd3-array';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { nameOrCount } from '#engine/scene/result/factText.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { STORAGE } from '../../model/protocol/addresses.ts';
import { isLate, isStale, type LeaseGrant, NO_FENCE, passFence } from '../../model/protocol/fence.ts';
import type { Entry } from '../../model/types.ts';
import { formatSubject } from './names.ts';

const LANE = 'assigns';

type WriteEntry = Entry<'writeAccepted' | 'writeRefused'>;

type Round = { readonly startMicros: Micros; readonly checkMicros: Micros | undefined };

/** A round that a pause has interrupted. When it resumes, it sends all its jobs at once. */
type Interruption = Round & { readonly jobs: Set<number>; sentMicros?: Micros };

type Write = {
  readonly entry: WriteEntry;
  readonly isStale: boolean;
  readonly isLate: boolean;
  /** Set if storage had already accepted an assignment of this job. */
  readonly firstWriter: Address | undefined;
  readonly interruption: Interruption | undefined;
};

function addJob(interruption: Interruption | undefined, { atMicros, data }: Entry<'assignmentPrepared'>): void {
  if (interruption === undefined) return;
  interruption.sentMicros ??= atMicros;
  if (interruption.sentMicros === atMicros) interruption.jobs.add(data.jobId);
}

function readWrites(trace: readonly Entry[]): Write[] {
  const writes: Write[] = [];
  const writers = new Map<number, Address>();
  const rounds = new Map<Address, Round>();
  const interruptions = new Map<Address, Interruption | undefined>();
  let fence = NO_FENCE;
  let grant: LeaseGrant | undefined;
  for (const entry of trace) {
    const { address, atMicros } = entry;
    const round = rounds.get(address);
    if (entry.kind === 'timerFired') rounds.set(address, { startMicros: atMicros, checkMicros: undefined });
    else if (entry.kind === 'messageDelivered' && entry.data.message.kind === 'checked' && round)
      rounds.set(address, { ...round, checkMicros: entry.data.message.holds ? atMicros : undefined });
    else if (entry.kind === 'leaseGranted') grant = entry.data;
    else if (entry.kind === 'paused') interruptions.set(address, round && { ...round, jobs: new Set() });
    else if (entry.kind === 'assignmentPrepared') addJob(interruptions.get(address), entry);
    else if (entry.kind === 'leadershipBegan' || entry.kind === 'crashed') interruptions.delete(address);
    if (entry.kind !== 'writeAccepted' && entry.kind !== 'writeRefused') continue;
    const { jobId, token, from } = entry.data;
    const latest = interruptions.get(from);
    const interruption = latest?.jobs.delete(jobId) ? latest : undefined;
    writes.push({
      entry,
      isStale: isStale(fence, token, from),
      isLate: isLate(grant, token, from),
      firstWriter: writers.get(jobId),
      interruption,
    });
    if (entry.kind === 'writeRefused') continue;
    fence = passFence(fence, token, from);
    if (!writers.has(jobId)) writers.set(jobId, from);
  }
  return writes;
}

/** Each write twice: by its job in its writer's lane, and by its fencing token in storage's. */
export function getWriteFacts(trace: readonly Entry[], isSplitBrain: boolean): ResultFact[] {
  const writes = readWrites(trace);
  const repeats = writes.filter(
    ({ entry, firstWriter }) => entry.kind === 'writeAccepted' && firstWriter !== undefined,
  );
  const writers = [...new Set(repeats.flatMap(({ entry, firstWriter }) => [firstWriter!, entry.data.from]))];
  const jobs = nameOrCount(repeats.map(({ entry }) => entry.data.jobId));
  const names = formatSubject(writers);
  const repeated = writers.length === 2 ? `${names} both assigned ${jobs}` : `${names} assigned ${jobs} twice`;
  // More repeats follow for as long as two leaders act.
  const repeatSentence = isSplitBrain ? `${repeated} so far.` : `${repeated}.`;
  const stale = writes.filter(({ isStale, interruption }) => isStale && interruption !== undefined);
  const staleRounds = group(stale, ({ interruption }) => interruption);
  const overwrittenJobs = new Set(getJobs(stale.filter(isAccepted)));
  return [
    ...writes.flatMap((write) => {
      const round = staleRounds.get(write.interruption)?.filter(isAccepted) ?? [write];
      const isOverwritten = overwrittenJobs.has(write.entry.data.jobId);
      return [...describeAssignment(write, { repeatSentence, round, isOverwritten }), describeToken(write)];
    }),
    ...[...staleRounds.values()].map(describeStaleRound),
  ];
}

const isAccepted = ({ entry }: Write) => entry.kind === 'writeAccepted';
const getJobs = (writes: readonly Write[]) => writes.map(({ entry }) => entry.data.jobId);

type AssignmentContext = {
  readonly repeatSentence: string;
  /** The write itself, or all accepted writes of its interrupted round. */
  readonly round: readonly Write[];
  /** A replaced leader writes this job too. */
  readonly isOverwritten: boolean;
};

function describeAssignment(
  { entry, isStale, firstWriter }: Write,
  { repeatSentence, round, isOverwritten }: AssignmentContext,
): ResultFact[] {
  const { jobId, from } = entry.data;
  const card = {
    process: from,
    lane: LANE,
    shape: 'card',
    shortLabel: String(jobId),
    fromMicros: entry.atMicros,
  } as const;
  if (entry.kind === 'writeRefused') {
    const sentence = `Storage refused ${formatAddress(from)}’s write of job ${jobId}.`;
    return [
      {
        ...card,
        kind: 'refusedWrite',
        shape: 'cross',
        label: `job ${jobId} refused`,
        tone: 'failed',
        sentence,
        severity: FACT_SEVERITY.minor,
      },
    ];
  }
  if (isOverwritten && !isStale && firstWriter === undefined)
    return [{ ...card, kind: 'assignment', label: 'assigned first', tone: 'duplicate' }];
  const assignment: ResultFact =
    firstWriter === undefined
      ? { ...card, kind: 'assignment', label: 'jobs', tone: 'waiting' }
      : {
          ...card,
          kind: 'secondAssignment',
          label: 'a second time',
          tone: 'duplicate',
          sentence: repeatSentence,
          severity: FACT_SEVERITY.serious,
        };
  if (!isStale) return [assignment];
  const sentence = `${formatSubject([from])} had been replaced, but storage accepted its ${round.length > 1 ? 'writes' : 'write'} of ${nameOrCount(getJobs(round))}.`;
  return [
    { ...card, kind: 'staleWrite', label: 'stale write', tone: 'failed', sentence, severity: FACT_SEVERITY.serious },
  ];
}

/** The writes that were under way when their leader was paused. */
function describeStaleRound(writes: readonly Write[]): ResultFact {
  const { entry, interruption } = writes[0]!;
  const { startMicros, checkMicros } = interruption!;
  const lane = { kind: 'slowWrite', process: entry.data.from, lane: LANE };
  const period = { fromMicros: checkMicros ?? startMicros, toMicros: entry.atMicros };
  const prepares = `prepares ${nameOrCount(getJobs(writes))}`;
  const labels =
    checkMicros === undefined ? { label: prepares } : { label: `lease OK, ${prepares}`, shortLabel: 'lease check OK' };
  return { ...lane, ...period, ...labels, tone: 'active', shape: 'line' };
}

/** What a restart does to storage's highest fencing token. */
export function getStorageRestartFacts(trace: readonly Entry[], { storageRemembersToken }: Params): ResultFact[] {
  let highest: number | undefined;
  return trace.flatMap((entry): ResultFact | ResultFact[] => {
    if (entry.kind === 'writeAccepted') highest = Math.max(highest ?? 0, entry.data.token);
    if (entry.kind !== 'restarted' || entry.address !== STORAGE || highest === undefined) return [];
    const restart = { kind: 'storageRestart', process: STORAGE, lane: 'state', fromMicros: entry.atMicros };
    if (storageRemembersToken) return { ...restart, label: `restarts, reads ${highest} from disk`, tone: 'active' };
    const label = `restarts, forgets ${highest}`;
    highest = undefined;
    return { ...restart, label, tone: 'suspect' };
  });
}

function describeToken({ entry, isStale, isLate }: Write): ResultFact {
  const { token } = entry.data;
  const card = {
    process: entry.address,
    shape: 'card',
    shortLabel: String(token),
    fromMicros: entry.atMicros,
  } as const;
  if (entry.kind === 'writeAccepted' && !isStale && isLate) {
    const sentence = `Storage accepted token ${token} after a newer lease was granted.`;
    return { ...card, kind: 'lateToken', label: 'accepted late', tone: 'failed', sentence };
  }
  if (entry.kind === 'writeAccepted' && !isStale)
    return { ...card, kind: 'token', label: 'tokens of writes', tone: 'waiting' };
  if (entry.kind === 'writeAccepted') {
    const sentence = `Storage accepted token ${token} after a newer leader had written.`;
    return { ...card, kind: 'staleToken', label: 'accepted', tone: 'failed', sentence };
  }
  const { highestToken } = entry.data;
  const otherReason = isLate ? ' after a newer lease was granted' : '';
  const reason = token < highestToken ? ` because it had already seen token ${highestToken}` : otherReason;
  return {
    ...card,
    kind: 'refusedToken',
    label: 'refused',
    tone: 'failed',
    sentence: `Storage refused token ${token}${reason}.`,
  };
}
