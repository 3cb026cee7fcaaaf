import { formatCounted } from '#common/format/format.ts';
import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import type { OutcomeRow } from '#engine/scene/shapes/requestList.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type ClientOperation, type RecentOperations, recentOperations } from '../../model/metrics/operations.ts';
import { type RequestLoss, requestLosses } from '../../model/metrics/requestLosses.ts';
import { type ReplicatedQueueTotals, replicatedQueueTotals } from '../../model/metrics/totals.ts';
import { MAX_WRITES_BEHIND } from '../../model/registerHistory.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { getShortName } from '../servers.ts';

/* What each client has asked, and what came of it. */

export type Context = SceneContext<ReplicatedQueue>;

/** Trouble stays in view for this many of a client's requests. */
export const MAX_REQUESTS = 24;
const MAX_PINNED_FAILURES = 3;
const RANK = { newest: 5, stale: 4, failed: 3, latestAnswer: 2, past: 1, other: 0 } as const;
const END_LABELS = { ok: 'confirmed', refused: 'refused', unknown: 'no answer' } as const;

export const getStats = ({ fold }: Context) => fold<ReplicatedQueueTotals>(replicatedQueueTotals.id).stats;

/** A client's latest requests, oldest first. Those that were refused during the first election are left out. */
export function getRequests(client: Address, { fold }: Context): readonly ClientOperation[] {
  const { bySerial, nextSerial } = fold<RecentOperations>(recentOperations.id);
  const requests: ClientOperation[] = [];

  for (let serial = nextSerial - 1; bySerial.has(serial) && requests.length < MAX_REQUESTS; serial--) {
    const request = bySerial.get(serial)!;
    if (request.client === client) requests.unshift(request);
  }
  let firstAnswered = bySerial.get(0);
  while (firstAnswered && firstAnswered.end?.kind !== 'ok') firstAnswered = bySerial.get(firstAnswered.serial + 1);
  const readyMicros = firstAnswered?.end?.atMicros ?? 0;
  return requests.filter(({ end, invokedMicros }) => end?.kind !== 'refused' || invokedMicros >= readyMicros);
}

/** A lost reply matters more than a lost request, because the request may have been carried out. */
export function findLoss({ client, number }: ClientOperation, { fold }: Context): RequestLoss | undefined {
  const own = fold<readonly RequestLoss[]>(requestLosses.id).filter(
    (loss) => loss.number === number && loss.client === client,
  );
  return own.find(({ kind }) => kind === 'reply') ?? own[0];
}

/** With the server's name, and without it. */
function getLossLabels({ kind, reason, server }: RequestLoss): readonly string[] {
  const name = getShortName(server);
  if (kind === 'reply') return [`reply from ${name} lost`, 'reply lost'];
  return reason === 'recipientDown' ? [`${name} was down`, 'server down'] : [`request to ${name} lost`, 'request lost'];
}

function formatRequest({ operation, end }: ClientOperation): string {
  if (operation.op === 'write') return `write ${operation.key} = ${operation.value}`;
  if (operation.op !== 'read') return operation.op === 'register' ? 'open a session' : operation.op;
  if (end?.result === undefined || !('value' in end.result)) return `read ${operation.key}`;
  return `read ${operation.key} = ${end.result.value ?? 'nothing'}`;
}

function formatStatus({ client, number, end }: ClientOperation, { view }: Context): string {
  if (end !== undefined) return END_LABELS[end.kind];
  const to = getProcess(view, 'client', client)?.data?.asker.open.find((open) => open.number === number)?.to;
  return to === undefined ? 'waits' : `waits for ${getShortName(to)}`;
}

function findJobDetail({ end, retries }: ClientOperation, status: string, hasLoss: boolean): OutcomeRow['detail'] {
  if (end?.kind === 'unknown') return ['gave up: did it arrive?', 'did it arrive?', 'gave up'];
  if (!hasLoss) return undefined;
  if (retries.length === 0) return [status];
  return end?.kind === 'ok'
    ? ['sent again, confirmed', 'sent again']
    : [`try ${retries.length + 1}: ${status}`, status];
}

function toRow(request: ClientOperation, context: Context): OutcomeRow {
  const { serial: id, client, number, operation, end } = request;
  const loss = findLoss(request, context);
  const lossLabels = loss && getLossLabels(loss);
  const status = formatStatus(request, context);
  const hasFailed = end !== undefined && end.kind !== 'ok';
  const row = { id, isPending: end === undefined, tone: loss || hasFailed ? ('failed' as const) : undefined };
  if (operation.op === 'submit') {
    const detail = findJobDetail(request, status, loss !== undefined);
    return { ...row, jobs: [{ id: operation.jobId }], title: lossLabels ?? [status], detail };
  }
  const title = formatRequest(request);
  if (end?.kind !== 'ok')
    return { ...row, title: [title], detail: lossLabels ? [`${status}: ${lossLabels[0]}`, ...lossLabels] : [status] };
  const stale = getStats(context).registers.recentStaleReads.find(
    (read) => read.number === number && read.client === client,
  );
  if (stale !== undefined) {
    const { writesBehind } = stale;
    const writes = writesBehind < MAX_WRITES_BEHIND ? formatCounted(writesBehind, 'write') : `${writesBehind}+ writes`;
    return { id, title: [`stale ${title}`, title], detail: [`${writes} behind`], tone: 'duplicate' };
  }
  const time = `in ${Math.round(microsToMs(end.atMicros - request.invokedMicros))} ms`;
  return { id, title: [title], detail: [`${operation.op === 'read' ? 'answered' : status} ${time}`, time] };
}

/** A failed read or write is over once a later one has gone well. A job stays in doubt. */
function markPastTrouble(rows: readonly OutcomeRow[], requests: readonly ClientOperation[]): readonly OutcomeRow[] {
  return rows.map((row, i) => {
    const { op } = requests[i]!.operation;
    const isLaterSuccess = (other: OutcomeRow, k: number) =>
      k > i && !other.tone && !other.isPending && requests[k]!.operation.op === op;
    if (!row.tone || row.jobs || row.isPending || !rows.some(isLaterSuccess)) return row;
    return { ...row, title: [...row.title, op].map((title) => `earlier: ${title}`), isPast: true };
  });
}

function rankRows(rows: readonly OutcomeRow[]): readonly OutcomeRow[] {
  const stale = rows.findLast(({ tone }) => tone === 'duplicate');
  const failed = rows.filter(({ tone }) => tone === 'failed').slice(-MAX_PINNED_FAILURES);
  const latestAnswer = rows.findLast(({ isPending }) => !isPending);
  const getRank = (row: OutcomeRow): number => {
    if (row === rows.at(-1)) return RANK.newest;
    if (row.isPast) return row === stale || row === failed.at(-1) ? RANK.past : RANK.other;
    if (row === stale) return RANK.stale;
    if (failed.includes(row)) return RANK.failed;
    return row === latestAnswer ? RANK.latestAnswer : RANK.other;
  };
  return rows.map((row) => ({ ...row, rank: getRank(row) }));
}

/** By a client's data, which changes with each of its requests. Most events concern only the servers. */
const rowCache = new WeakMap<object, { readonly key: readonly unknown[]; readonly rows: readonly OutcomeRow[] }>();

export function getRequestRows(client: Address, context: Context): readonly OutcomeRow[] {
  const data = getProcess(context.view, 'client', client)?.data;
  const key = [client, context.fold(requestLosses.id), context.fold(recentOperations.id)];
  const cached = data && rowCache.get(data);
  if (cached?.key.every((part, i) => part === key[i])) return cached.rows;
  const requests = getRequests(client, context);
  const plainRows = requests.map((request) => toRow(request, context));
  const rows = rankRows(markPastTrouble(plainRows, requests));
  if (data) rowCache.set(data, { key, rows });
  return rows;
}

export const getRequestListProps = (client: Address, context: Context) => ({
  name: formatAddress(client),
  rows: getRequestRows(client, context),
});

export const WAIT_STEP_MICROS = 50_000;
/** A healthy request takes less than half of this. */
const LONG_WAIT_MS = 120;

/** How long a client has waited, once that is unusual. It changes only at whole steps of the clock. */
export function findLongWaitLabel(client: Address, { fold, view }: Context): string | undefined {
  const { open, bySerial } = fold<RecentOperations>(recentOperations.id);
  const own = [...open.values()].map((serial) => bySerial.get(serial)!).filter((request) => request.client === client);
  const nowMicros = view.nowMicros - (view.nowMicros % WAIT_STEP_MICROS);
  const ms = Math.round(Math.max(0, ...own.map(({ invokedMicros }) => nowMicros - invokedMicros)) / 1_000);
  // Milliseconds would be wider than a small client.
  return ms > LONG_WAIT_MS ? `${(ms / 1_000).toFixed(1)} s` : undefined;
}
