import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { CallOutcome, PendingCall } from '#engine/simulation/programs/protocol.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import { getPeriodAt, getQuorumLosses, reachesQuorum } from '../../explanations/failures/connectivity.ts';
import type { LogIndex } from '../../model/protocol/entry.ts';
import { EMPTY_LOG, entriesFrom } from '../../model/protocol/log.ts';
import type { RaftRun } from '../../model/types.ts';

/* Reads from a run what became of each call of a learner's client. */

export type Call = PendingCall & {
  readonly entryId: number;
  readonly client: Address;
  readonly atMicros: Micros;
  /** When it returned, or its process ended. */
  endMicros?: Micros;
  outcome?: CallOutcome;
  /** The number of a send's operation. */
  number?: number;
};

/** A committed job or write. */
export type Commit = {
  readonly index: LogIndex;
  readonly atMicros: Micros;
  readonly requestId: number;
  readonly key: string | undefined;
  readonly send: Call;
  /** The first entry with the same key, because of which this one has no effect. */
  readonly original: Commit | undefined;
};

export const listClientCalls = cacheByRun(({ entries }: RaftRun): readonly Call[] => {
  const calls: Call[] = [];
  for (const { id: entryId, kind, address, atMicros, data } of entries as readonly TraceEntry[]) {
    if (kind === 'programCalled') {
      calls.push({ ...(data as PendingCall), entryId, client: address, atMicros });
    } else if (kind === 'operationInvoked') {
      // The driver notes an operation right after its call.
      calls.at(-1)!.number = (data as { readonly number: number }).number;
    } else if (kind === 'programResumed') {
      const { id, subject, value, error } = data as PendingCall & CallOutcome;
      const call = calls.findLast((made) => made.client === address && made.id === id)!;
      Object.assign(call, { subject, endMicros: atMicros, outcome: { value, error } });
    } else if (kind === 'crashed') {
      for (const call of calls) if (call.client === address) call.endMicros ??= atMicros;
    }
  }
  return calls.filter(({ name }) => name !== 'log');
});

export const listSends = (run: RaftRun): readonly Call[] =>
  listClientCalls(run).filter(({ name }) => name === 'cluster.send');

export const getTarget = (send: Call): Address => send.args[0] as Address;

/** Undefined if the send threw, or never returned. */
export const findResponse = ({ outcome }: Call) =>
  outcome?.value as { readonly ok: boolean; readonly value?: number | null } | undefined;

/** Read from the disks, because every server may be down. The most up-to-date log has all committed entries. */
export const listCommits = cacheByRun((run: RaftRun): readonly Commit[] => {
  const [log = EMPTY_LOG] = getProcesses(run.end, 'server')
    .flatMap(({ disk }) => disk?.log ?? [])
    .sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
  const advances = listEntries(run, 'committed');
  const sends = listSends(run);
  const commits: Commit[] = [];
  for (const entry of entriesFrom(log, 1, log.lastIndex)) {
    const advance = advances.find(({ data }) => data.to >= entry.index);
    if (advance === undefined || entry.kind !== 'command') continue;
    const { client, number, operation } = entry.command;
    if (operation.op !== 'submit' && operation.op !== 'write') continue;
    const key = operation.op === 'submit' ? operation.idempotencyKey : undefined;
    commits.push({
      index: entry.index,
      atMicros: advance.atMicros,
      requestId: operation.op === 'submit' ? operation.jobId : operation.value,
      key,
      send: sends.find((send) => send.client === client && send.number === number)!,
      original: key === undefined ? undefined : commits.find((earlier) => earlier.key === key),
    });
  }
  return commits;
});

export const hasRestartedBetween = (run: RaftRun, first: Call, second: Call): boolean =>
  listEntries(run, 'restarted').some(
    ({ id, address }) => address === first.client && first.entryId < id && id < second.entryId,
  );

const toClusterRun = cacheByRun((recorded: RaftRun) => ({
  recorded,
  parameters: recorded.end.parameters,
  endMs: microsToMs(recorded.end.nowMicros),
}));

/** In the order of time. */
export const listQuorumLosses = (run: RaftRun) =>
  getQuorumLosses(toClusterRun(run))
    .map(({ fromMs, toMs }) => ({ fromMicros: msToMicros(fromMs), toMicros: msToMicros(toMs) }))
    .sort((a, b) => a.fromMicros - b.fromMicros);

/** What was wrong with a send's server when the call was made. */
export function findServerFault(run: RaftRun, send: Call): 'not running' | 'no quorum' | undefined {
  const period = getPeriodAt(toClusterRun(run), microsToMs(send.atMicros));
  if (period.unavailable.has(getTarget(send))) return 'not running';
  return reachesQuorum(period, getTarget(send)) ? undefined : 'no quorum';
}
