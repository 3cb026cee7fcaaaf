import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { hasRestartPolicy, isCounting, type Params } from '../../model/parameters.ts';
import { getDialect } from '../../model/services.ts';
import { formatCall } from '../../model/sql/formatCall.ts';
import type { Row, RowStatement } from '../../model/sql/statement.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { hasTransactionFunction } from '../vocabulary.ts';

type Description = Pick<
  ResultFact,
  'kind' | 'label' | 'shortLabel' | 'result' | 'tone' | 'shape' | 'sentence' | 'severity'
>;

/** The statements that decide a race, each with its result. */
export function getStatementFacts(trace: readonly AnyEntry[], parameters: Params): ResultFact[] {
  /** The upload that each app's open transaction has inserted. */
  const uploads = new Map<Address, number>();
  const slots = new Set<number | undefined>();
  return trace.flatMap((entry): ResultFact | ResultFact[] => {
    if (entry.kind === 'rowCommitted') return getLostLike(entry);
    if (entry.kind === 'claimExpired') {
      const { itemId: job } = entry.data;
      return {
        kind: 'claimExpiry',
        process: entry.address,
        job,
        label: 'claim expires',
        tone: 'suspect',
        fromMicros: entry.atMicros,
        sentence: `The claim on job ${job} expired.`,
      };
    }
    if (entry.kind !== 'statementExecuted' || entry.data.result.status !== 'ok') return [];
    const { by: process, statement, result, itemId: job } = entry.data;
    const at = { process, fromMicros: entry.atMicros };
    if (!('table' in statement)) {
      const upload = uploads.get(process);
      uploads.delete(process);
      if (upload === undefined || statement.kind !== 'commit') return [];
      return { ...at, job: upload, kind: 'commit', label: 'COMMIT', tone: 'active' };
    }
    if (statement.kind === 'insert' && statement.table === 'photos' && job !== undefined) uploads.set(process, job);
    const description = describe(statement, result.row, job, parameters);
    if (description === undefined) return [];
    const fact = { ...at, ...(job !== undefined && { job }), ...description };
    if (fact.kind !== 'runsInsert' || result.row === undefined || hasRestartPolicy(parameters)) return fact;
    const isRepeat = slots.has(job);
    slots.add(job);
    const sentence = `Each app that found no row for slot ${job} inserted its own.`;
    return isRepeat ? { ...fact, kind: 'repeatedInsert', tone: 'duplicate', sentence } : fact;
  });
}

/** A commit that leaves the counter as it was has overwritten another like. */
function getLostLike({ data: { by, table, before, row }, atMicros }: Entry<'rowCommitted'>): ResultFact[] {
  if (table !== 'counters' || row === undefined || Number(row.likes) > Number(before?.likes)) return [];
  const sentence = `A like was lost: the counter went from ${before?.likes} to ${row.likes}.`;
  return [
    {
      kind: 'lostLike',
      process: by,
      label: 'like lost',
      tone: 'failed',
      shape: 'cross',
      fromMicros: atMicros,
      sentence,
      severity: FACT_SEVERITY.serious,
    },
  ];
}

function describe(
  statement: RowStatement,
  row: Row | undefined,
  job: number | undefined,
  parameters: Params,
): Description | undefined {
  const { kind, table } = statement;
  const rowCount =
    row === undefined
      ? ({ result: '0 rows', tone: 'neutral' } as const)
      : ({ result: '1 row', tone: 'waiting' } as const);
  if (table === 'counters') {
    if (row === undefined)
      return {
        kind: 'conflict',
        label: hasTransactionFunction(parameters) ? 'aborted' : 'conflict',
        tone: 'neutral',
        shape: 'cross',
      };
    const [label, tone] = kind === 'select' ? (['reads', 'waiting'] as const) : (['writes', 'active'] as const);
    return { kind: 'counter', label, shortLabel: String(row.likes), tone, shape: 'card' };
  }
  if (job === undefined || isCounting(parameters)) return undefined;
  if (kind === 'insert') {
    if (table === 'photos' && !getDialect(parameters).speaksSql)
      return { kind: 'photosInsert', label: formatCall(statement, parameters)[0], tone: 'waiting' };
    const insert = { kind: `${table}Insert`, label: `INSERT INTO ${table}`, shortLabel: `INSERT ${table}` };
    return table === 'runs' || table === 'inbox' ? { ...insert, ...rowCount } : { ...insert, tone: 'waiting' };
  }
  if (kind === 'update')
    return statement.set.status === 'taken' ? { kind: 'claim', label: 'sets “taken”', ...rowCount } : undefined;
  if (kind !== 'select') return undefined;
  if (table === 'runs')
    return {
      kind: 'check',
      label: `looks for slot ${job}`,
      shortLabel: 'looks',
      result: row ? 'found' : 'no row',
      tone: 'waiting',
    };
  if (table !== 'photos') return undefined;
  if (row === undefined)
    return { kind: 'missingRow', label: 'reads the photo', shortLabel: 'reads', result: 'no row', tone: 'neutral' };
  return 'status' in statement.where
    ? { kind: 'check', label: `reads job ${job}`, result: '“new”', tone: 'waiting' }
    : undefined;
}
