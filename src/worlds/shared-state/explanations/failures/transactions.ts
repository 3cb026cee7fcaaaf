import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { DATABASE, LINK_MS, REST_MS, WEB_APP } from '../../model/protocol/constants.ts';
import { INBOX_REST } from '../../model/protocol/programs.ts';
import type { Entry } from '../../model/types.ts';
import type { FaultWindow } from './jobs.ts';
import type { SharedStateEvidence } from './types.ts';

/* How long the programs take, and how long their transactions were silent. */

/** One line of a program: the rest before it, and its round trip. */
export const LINE_MS = REST_MS + 2 * LINK_MS;

/** The silence in a transaction that spans a job: the work's own line, and the next statement's. */
export const getJobSilenceMs = ({ task, processingMs }: Params): number =>
  processingMs + LINE_MS + (task === 'upload' ? INBOX_REST.restMs + 2 * LINK_MS : LINE_MS);

const getWebAppSilenceMs = ({ publishing }: Params): number => (publishing === 'beforeCommit' ? 2 : 1) * LINE_MS;

/** The longest time between two statements of any transaction, if nothing gets in the way. */
export function getLongestUsualSilenceMs(parameters: Params): number {
  if (parameters.task === 'count')
    return parameters.notifying === 'inTransaction' ? getJobSilenceMs(parameters) : LINE_MS;
  return parameters.task === 'upload' && !parameters.inbox
    ? getWebAppSilenceMs(parameters)
    : getJobSilenceMs(parameters);
}

export const getUsualSilenceMs = (app: Address, parameters: Params): number =>
  app === WEB_APP ? getWebAppSilenceMs(parameters) : getLongestUsualSilenceMs(parameters);

const locksJobs = ({ claiming }: Params): boolean => claiming === 'forUpdate' || claiming === 'skipLocked';

/** How long one job occupies an app or the worker. A transaction around the work adds about one line. */
export function getCycleMs(parameters: Params): number {
  const hasTransaction = parameters.task === 'upload' ? parameters.inbox : locksJobs(parameters);
  return parameters.processingMs + (hasTransaction ? 5 : 4) * LINE_MS;
}

/** The time from one statement of an open transaction to the next, or to its rollback. */
export type Silence = {
  readonly app: Address;
  readonly fromMs: number;
  readonly toMs: number;
  readonly holdsLock: boolean;
  /** The job whose row is locked. */
  readonly itemId: number | undefined;
  /** The entry that rolled the transaction back. */
  readonly rollback?: Entry<'sessionClosed' | 'crashed'> | undefined;
};

export const isTimedOut = ({ rollback }: Silence): boolean =>
  rollback?.kind === 'sessionClosed' && rollback.data.reason === 'idleTimeout';

/** An app also falls silent while it waits for the queue or the album, or if the latest reply didn't reach it. */
export const getFaultWindow = ({ app, fromMs, toMs }: Silence): FaultWindow => ({
  addresses: [app, DATABASE, app === WEB_APP ? BROKER : RESULT_STORE],
  fromMs: fromMs - LINK_MS,
  toMs,
});

function takesLock({ statement, result }: Entry<'statementExecuted'>['data']): boolean {
  const isLocking = statement.kind !== 'select' || statement.lock !== undefined;
  return isLocking && result.status === 'ok' && result.row !== undefined;
}

export function findSilences(run: SharedStateEvidence): readonly Silence[] {
  const silences: Silence[] = [];
  const open = new Map<Address, Silence>();
  const end = (app: Address, toMs: number, rollback?: Silence['rollback']) => {
    const silence = open.get(app);
    if (silence !== undefined) silences.push({ ...silence, toMs, rollback });
    open.delete(app);
  };
  for (const entry of run.recorded.entries) {
    const atMs = getEntryMs(entry);
    if (entry.kind === 'crashed' && entry.address === DATABASE) for (const app of open.keys()) end(app, atMs, entry);
    if (entry.kind === 'failedOver') for (const app of open.keys()) end(app, atMs);
    if (entry.kind === 'sessionClosed') end(entry.data.app, atMs, entry);
    if (entry.kind !== 'statementExecuted') continue;
    const { by: app, statement, result } = entry.data;
    const before = open.get(app);
    end(app, atMs);
    const isOpen = statement.kind === 'begin' || (before !== undefined && statement.kind !== 'commit');
    if (!isOpen || result.status === 'error') continue;
    const holdsLock = before?.holdsLock === true || takesLock(entry.data);
    // A like's key has an id, but is no job.
    const locksJob = takesLock(entry.data) && run.parameters.task !== 'count';
    const itemId = locksJob ? entry.data.itemId : before?.itemId;
    open.set(app, { app, fromMs: atMs, toMs: run.endMs, holdsLock, itemId });
  }
  return [...silences, ...open.values()];
}
