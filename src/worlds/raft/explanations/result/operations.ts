import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { createFaultTimeline, findRecovery } from '#engine/narration/timelineQueries.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getContinent } from '../../model/geography.ts';
import type { Params } from '../../model/parameters.ts';
import type { LogIndex } from '../../model/protocol/entry.ts';
import type { Operation } from '../../model/protocol/index.ts';
import type { RaftTraceEntry } from '../../model/types.ts';
import { getName } from './names.ts';
import { getConfirmation, type Request } from './requests.ts';

/** What the clients asked for and got, and what became of their entries. */
export function getOperationFacts(
  trace: readonly RaftTraceEntry[],
  allRequests: readonly Request[],
  untilMicros: Micros,
  parameters: Params,
): ResultFact[] {
  const requests = allRequests.filter(({ operation }) => operation.op !== 'register');
  const missedWrites = findStaleReads(requests);
  return [
    ...requests.flatMap((request) => getLedgerLine(request, missedWrites.get(request)) ?? []),
    ...requests.flatMap((request) => getAnswer(request, missedWrites.has(request), untilMicros)),
    ...getAvailability(trace, requests, untilMicros),
    ...getTruncations(trace, requests),
    ...getRoundTrips(requests, parameters),
  ];
}

/** As in a log's cell. */
function formatEntry(operation: Operation): string | undefined {
  if (operation.op === 'write') return `${operation.key}=${operation.value}`;
  return operation.op === 'submit' ? `job ${operation.jobId}` : undefined;
}

function getValueRead(request: Request): number | null | undefined {
  const result = getConfirmation(request)?.data.result;
  return result !== undefined && 'value' in result ? result.value : undefined;
}

const isRefused = ({ ended }: Request) => ended?.kind === 'operationReturned' && ended.data.status === 'refused';

/**
 * Maps each stale read to a write that it missed. That write was confirmed before the read began, and began after every
 * write of the value read had been confirmed. So no order of the operations explains the read.
 */
function findStaleReads(requests: readonly Request[]): Map<Request, Request> {
  const writes = requests.filter((request) => request.operation.op === 'write' && !isRefused(request));
  const getConfirmedId = (write: Request) => getConfirmation(write)?.id ?? Infinity;
  const stale = new Map<Request, Request>();
  const byEntry = new Map<string | undefined, Request[]>();
  for (const write of writes)
    byEntry.set(formatEntry(write.operation), [...(byEntry.get(formatEntry(write.operation)) ?? []), write]);
  const confirmed = writes.filter(getConfirmation).sort((a, b) => getConfirmedId(b) - getConfirmedId(a));
  const newestByKey = new Map<string | undefined, Request>();
  for (const read of requests) {
    const value = getValueRead(read);
    if (read.operation.op !== 'read' || value === undefined) continue;
    while (confirmed.length > 0 && getConfirmedId(confirmed.at(-1)!) < read.invoked.id) {
      const write = confirmed.pop()!;
      const { key } = write.invoked.data;
      if (write.invoked.id > (newestByKey.get(key)?.invoked.id ?? 0)) newestByKey.set(key, write);
    }
    const newest = newestByKey.get(read.operation.key);
    const sources = (byEntry.get(`${read.operation.key}=${value}`) ?? []).filter(
      ({ invoked }) => invoked.id < read.ended!.id,
    );
    if (newest !== undefined && sources.every((source) => getConfirmedId(source) < newest.invoked.id))
      stale.set(read, newest);
  }
  return stale;
}

function getLedgerLine(request: Request, missedWrite: Request | undefined): ResultFact | undefined {
  const { operation, invoked, server } = request;
  const line = { process: invoked.address, fromMicros: invoked.atMicros, entryId: invoked.id };
  const failure = isRefused(request)
    ? ({ result: 'refused', tone: 'failed' } as const)
    : ({ result: 'no answer', tone: 'suspect' } as const);
  if (operation.op === 'write') {
    // A confirmed write stands at its OK, so that only the reads below it must see it.
    const confirmation = getConfirmation(request);
    const outcome = confirmation
      ? ({ result: 'OK', tone: 'working', fromMicros: confirmation.atMicros } as const)
      : failure;
    return { ...line, ...outcome, kind: 'write', label: `writes ${formatEntry(operation)}` };
  }
  if (operation.op !== 'read') return undefined;
  const shortLabel = `reads ${operation.key}`;
  const read = {
    ...line,
    shortLabel,
    label: server === undefined ? shortLabel : `${shortLabel} from ${getName(server)}`,
  };
  const value = getValueRead(request);
  if (value === undefined) return { ...read, ...failure, kind: 'unansweredRead' };
  const got = value === null ? 'no value' : `${operation.key}=${value}`;
  if (missedWrite === undefined) return { ...read, kind: 'read', result: `gets ${got}`, tone: 'working' };
  const sentence = `${capitalize(getName(invoked.address))} read ${got} after ${formatEntry(missedWrite.operation)} was confirmed.`;
  return {
    ...read,
    kind: 'staleRead',
    result: `gets ${got}`,
    tone: 'failed',
    sentence,
    severity: FACT_SEVERITY.critical,
  };
}

/** How a request ended, at that moment. */
function getAnswer(request: Request, isStale: boolean, untilMicros: Micros): ResultFact | ResultFact[] {
  const { invoked, ended, operation, retries } = request;
  const process = invoked.address;
  const wait = {
    kind: 'wait',
    process,
    label: 'waits',
    tone: 'waiting',
    shape: 'line',
    fromMicros: invoked.atMicros,
  } as const;
  if (ended === undefined) return { ...wait, toMicros: untilMicros };
  const moment = { process, fromMicros: ended.atMicros };
  if (isStale) return { ...moment, kind: 'staleAnswer', label: 'stale read', tone: 'duplicate' };
  if (getConfirmation(request) === undefined) {
    const noun = operation.op === 'submit' ? 'job' : operation.op;
    const sentence = `${capitalize(getName(process))} got no OK for a ${noun}.`;
    return {
      ...moment,
      kind: 'noAnswer',
      label: `${noun} fails`,
      tone: 'failed',
      shape: 'cross',
      sentence,
      severity: FACT_SEVERITY.minor,
    };
  }
  const answer = { ...moment, kind: 'answer', label: 'answered', tone: 'working' } as const;
  return retries.length === 0 ? answer : [{ ...wait, toMicros: ended.atMicros }, answer];
}

/** For each client, how many of the requests that it sent during the latest partition were answered during it. */
function getAvailability(
  trace: readonly RaftTraceEntry[],
  requests: readonly Request[],
  untilMicros: Micros,
): ResultFact[] {
  const start = trace.findLast(({ kind }) => kind === 'partitioned');
  if (start === undefined) return [];
  const endId = findRecovery(createFaultTimeline(trace), start)?.id ?? Infinity;
  const sent = requests.filter(({ invoked }) => invoked.id > start.id && invoked.id < endId);
  return [...new Set(sent.map(({ invoked }) => invoked.address))].flatMap((process) => {
    const own = sent.filter(({ invoked }) => invoked.address === process);
    const getTotal = (counted: readonly Request[], label: string) => {
      const answered = counted.filter((request) => (getConfirmation(request)?.id ?? Infinity) < endId).length;
      const [result, tone] = [`${answered} of ${counted.length}`, answered === 0 ? 'failed' : 'working'] as const;
      return { process, label, result, tone, shape: 'total', fromMicros: untilMicros } as const;
    };
    const all = getTotal(own, 'answered');
    const writes = own.filter(({ operation }) => operation.op !== 'read');
    return [
      { ...all, kind: all.tone === 'failed' ? 'unavailable' : 'available' },
      { ...getTotal(writes, 'writes OK'), kind: 'confirmedWrites' },
    ];
  });
}

/**
 * The trace has only the indexes that a server truncates. No one can truncate an entry of the newest leader's term, so
 * an entry is known if only one of an older term was ever appended at its index.
 */
function getTruncations(trace: readonly RaftTraceEntry[], requests: readonly Request[]): ResultFact[] {
  const requestsByAppendId = new Map(
    requests.flatMap((request) => request.appends.map(({ entry }) => [entry.id, request] as const)),
  );
  const appended = new Map<LogIndex, RaftTraceEntry<'entryAppended'>[]>();
  const facts: ResultFact[] = [];
  let newestTerm = 0;
  for (const entry of trace) {
    if (entry.kind === 'leaderElected') newestTerm = Math.max(newestTerm, entry.data.term);
    if (entry.kind === 'entryAppended')
      appended.set(entry.data.index, [...(appended.get(entry.data.index) ?? []), entry]);
    if (entry.kind !== 'entriesDiscarded') continue;
    const { from, to } = entry.data;
    const older = (appended.get(from) ?? []).filter(({ data }) => data.term < newestTerm);
    const request = from === to && older.length === 1 ? requestsByAppendId.get(older[0]!.id) : undefined;
    const what = (request && formatEntry(request.operation)) ?? formatCounted(to - from + 1, 'entry', 'entries');
    const label = `truncates ${what}`;
    facts.push({
      kind: 'truncation',
      process: entry.address,
      label,
      tone: 'failed',
      shape: 'cross',
      fromMicros: entry.atMicros,
      severity: FACT_SEVERITY.minor,
    });
  }
  return facts;
}

/** The three parts of the latest request that each leader committed at the first attempt. */
function getRoundTrips(requests: readonly Request[], { geography }: Params): ResultFact[] {
  const latest = new Map<Address, Request>();
  for (const request of requests) {
    const [append] = request.appends;
    if (getConfirmation(request)?.data.tries === 1 && append?.committedMicros !== undefined)
      latest.set(append.entry.address, request);
  }
  return [...latest].flatMap(([leader, { invoked, appends, ended }]): ResultFact[] => {
    const place = geography === 'threeContinents' ? `, in ${capitalize(getContinent(leader))}` : '';
    const episode = { name: `Leader ${getName(leader)}${place}`, startMicros: invoked.atMicros };
    const [sent, appended, committed, answered] = [
      invoked.atMicros,
      appends[0]!.entry.atMicros,
      appends[0]!.committedMicros!,
      ended!.atMicros,
    ];
    const getPart = (label: string, fromMicros: Micros, toMicros: Micros) =>
      ({
        kind: 'roundTripPart',
        episode,
        label,
        result: formatMs((toMicros - fromMicros) / 1_000),
        tone: 'delayed',
        fromMicros,
        toMicros,
      }) as const;
    return [
      getPart('to leader', sent, appended),
      { ...getPart('commit by a quorum', appended, committed), shortLabel: 'commit', tone: 'active', shape: 'solid' },
      getPart('reply', committed, answered),
      { ...getPart('client waits', sent, answered), kind: 'roundTrip', tone: 'active', shape: 'total' },
    ];
  });
}
