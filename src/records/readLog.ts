import type { Problem } from '../scenarios/types.ts';
import type { Choices } from './cells.ts';
import { type Column, columnsOf, describe } from './columns.ts';
import { entriesOf, isJson, tableOfEntries, withInnerFields } from './json.ts';
import type { Log } from './log.ts';
import { logOf } from './logOf.ts';
import type { Columns, Meaning } from './meanings.ts';
import { isTrace } from './spans.ts';
import { tableOf } from './table.ts';
import { attemptsOfTable } from './tableAttempts.ts';
import { textOf } from './text.ts';
import { attemptsOfTraces } from './traces.ts';
import { type Question, Unreadable } from './unreadable.ts';
import { tableOfWorker } from './workerLines.ts';

/** A successfully parsed file. The user confirms it before anything plays. */
export type Reading = {
  readonly ok: true;
  /** Empty for a file of traces. */
  readonly columns: readonly Column[];
  readonly log: Log;
  /** Warnings for the user, one sentence each. */
  readonly odd: readonly string[];
};

/**
 * A rejected file: where the problem is, and what was expected. Answering `question` or changing the column roles may
 * fix it.
 */
export type Refusal = {
  readonly ok: false;
  readonly problem: Problem;
  readonly columns: readonly Column[];
  readonly question: Question | undefined;
};

const toColumnMapping = (meanings: readonly (Meaning | undefined)[]): Columns =>
  Object.fromEntries(meanings.flatMap((meaning, column) => (meaning === undefined ? [] : [[meaning, column]])));

/** Parses a queue's log. Bad input gives a failure result, not an exception. */
export function readLog(file: Uint8Array | string, choices: Choices = {}): Reading | Refusal {
  let columns: readonly Column[] = [];
  const warnings: string[] = [];
  try {
    const text = textOf(file);
    const json = isJson(text) ? entriesOf(text) : undefined;
    const values = json?.entries.map(({ value }) => value) ?? [];
    if (values.some(isTrace))
      return { ok: true, columns, log: logOf(attemptsOfTraces(values, warnings), warnings), odd: warnings };
    const table = withInnerFields(json ? tableOfEntries(json) : (tableOfWorker(text) ?? tableOf(text)));
    warnings.push(...(table.odd ?? []));
    const mapping = choices.meanings ? toColumnMapping(choices.meanings) : columnsOf(table);
    columns = describe(table, mapping);
    return {
      ok: true,
      columns,
      log: logOf(attemptsOfTable(table, mapping, choices, warnings), warnings),
      odd: warnings,
    };
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    const { where, message: sentence, question } = error;
    return { ok: false, problem: { where, sentence }, columns, question };
  }
}
