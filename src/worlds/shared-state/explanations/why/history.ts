import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence, type RunHistory } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { findProcessImpediments, findTrafficImpediments } from '../../../common/explanations/jobImpediments.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import { type RowAccess, type RowHistory, recordAccess } from '../../model/rowAccesses.ts';
import type { AnyEntry, Entry, SharedState } from '../../model/types.ts';

/* Looks up who touched a row, and what got in an app's way. Periods are given as entry ids, inclusive. */

export type History = RunHistory<SharedState>;
export type Explanation = Reason<SharedState>;

export const isAbout =
  (itemId: number | undefined, untilId = NOW) =>
  ({ id, data }: Readonly<{ id: number; data: { readonly itemId?: number } }>): boolean =>
    data.itemId === itemId && id <= untilId;

export const getParameters = (run: History): Params => run.recorded.end.parameters;

export const findSave = (itemId: number, run: History) =>
  run.first('rowCommitted', ({ data }) => data.itemId === itemId && data.table === 'photos');

export const describeFailover = (failover: Entry<'failedOver'>): ExplanationSentence =>
  cite(`The primary failed ${timeLink(failover)}, which ended every connection.`, failover);

/** The send of the request that led to an entry. */
export const findRequest = (entry: AnyEntry, run: History): AnyEntry =>
  run.getCausalChain(entry).find(({ kind }) => kind === 'messageSent') ?? entry;

/** An app's latest read and write of the row that it last used for a job, or of the counter. */
export function findAccesses(app: Address, itemId: number | undefined, run: History, untilId: number) {
  const rows = run
    .all('statementExecuted', (entry) => entry.data.by === app && isAbout(itemId, untilId)(entry))
    .reduce<readonly RowHistory[]>((earlier, access) => recordAccess(earlier, access), []);
  const accesses = rows.at(-1)?.accesses ?? [];
  return {
    read: accesses.findLast(({ statement, result }) => statement.kind === 'select' && result.status === 'ok'),
    write: accesses.findLast(
      ({ statement, result }) => statement.kind !== 'select' && result.status === 'ok' && result.row,
    ),
  };
}

function formatAccess({ statement, result, entry }: RowAccess): string {
  const row = result.status === 'ok' ? result.row : undefined;
  const job = `job ${entry.data.itemId}`;
  if (row === undefined) return `found no row for ${job}`;
  if (statement.table === 'counters') return `${statement.kind === 'select' ? 'read' : 'wrote'} ${row.likes} likes`;
  if (statement.kind === 'insert') return `inserted a row for ${job}`;
  return `${statement.kind === 'select' ? 'read' : 'marked'} ${job} as ${row.status}`;
}

/** One sentence for each access, in the order in which they happened. */
export const describeAccesses = (
  run: History,
  ...accesses: (RowAccess | undefined)[]
): ExplanationSentence | undefined =>
  joinSentences(
    ...accesses
      .filter((access) => access !== undefined)
      .sort((a, b) => a.entry.id - b.entry.id)
      .map((access) =>
        cite(`${run.capitalisedName(access.by)} ${formatAccess(access)} ${timeLink(access.entry)}.`, access.entry),
      ),
  );

/** The wipes in a period of the disks that hold rows or jobs. */
export const findWipes = (run: History, fromId: number, toId: number): Sentences =>
  run
    .all('diskWiped', ({ id, address }) => id >= fromId && id <= toId && (address === DATABASE || address === BROKER))
    .map((wipe) => run.explainFault(wipe));

/** What stopped an app in a period, ended its connection, or dropped or delayed its messages. */
export function findAppFaults(app: Address, run: History, fromId: number, toId = NOW): Sentences {
  const isHere = ({ id, address }: AnyEntry) => address === app && id >= fromId && id <= toId;
  const left = run.first('left', isHere);
  const error = run.first('programRestarted', (entry) => isHere(entry) && entry.data.code === '08003');
  const lastStatement = error && run.last('statementExecuted', ({ id, data }) => data.by === app && id < error.id);
  const crash = error && run.last('crashed', ({ id, address }) => address === DATABASE && id < error.id);
  const failover = error && run.first('failedOver', ({ id }) => id > (lastStatement?.id ?? 0) && id < error.id);
  return [
    failover && describeFailover(failover),
    ...findProcessImpediments(app, run, fromId, toId),
    left && cite(`${run.capitalisedName(app)} had left ${timeLink(left)}.`, left),
    crash && crash.id > (lastStatement?.id ?? 0) ? run.explainFault(crash) : undefined,
    ...findTrafficImpediments<SharedState>(
      ({ address, data }) => address === app || data.to === app,
      run,
      fromId,
      toId,
    ),
  ];
}
