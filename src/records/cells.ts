import { show } from '../scenarios/sentences.ts';
import { isErrorText } from './columns.ts';
import { type DateOrder, damageOf, dateOrderOf, momentMs } from './dates.ts';
import { type DurationUnit, durationMs, unitMsIn } from './durations.ts';
import { type Happening, happeningOf } from './eventWords.ts';
import { type Columns, type Meaning, MOMENTS } from './meanings.ts';
import { daysOf } from './midnight.ts';
import type { Row, Table } from './table.ts';
import { type Question, Unreadable } from './unreadable.ts';

/** The user's overrides for what is otherwise inferred from the file. */
export type Choices = {
  /** The role of each column, if it has one. */
  readonly meanings?: readonly (Meaning | undefined)[];
  readonly dateOrder?: DateOrder;
  readonly durationUnit?: DurationUnit;
  /** The meaning of unrecognised status words. */
  readonly words?: { readonly [word: string]: Happening };
};

export type Cells = {
  text(meaning: Meaning, row: Row): string;
  /** A column's name in quotes. */
  name(meaning: Meaning): string;
  moment(meaning: Meaning, row: Row): number | undefined;
  lastedMs(row: Row): number | undefined;
  /** The row's event type; undefined for an unrecognised word. */
  happening(row: Row): Happening | 'nothing' | undefined;
  /** The attempt's outcome, or undefined if the file doesn't say. Without an end time, it may still be running. */
  end(row: Row, hasTime: boolean): 'done' | 'failed' | undefined;
  refusal(row: Row, sentence: string, question?: Question): Unreadable;
};

const isEmpty = (text: string): boolean => /^(?:|-|null|none|nil|nan|n\/a|\\N)$/i.test(text);
/** Placeholders for a missing timestamp, as written by databases, .NET and programs that use Unix time. */
const isNullTimestamp = (text: string): boolean =>
  isEmpty(text) || /^(?:0|0000-00-00.*|0001-01-01.*|1970-01-01[T ]00:00:00(?:\.0+)?Z?)$/.test(text);

const UNITS = { seconds: 1_000, milliseconds: 1 };

export function cellsOf(table: Table, columns: Columns, choices: Choices): Cells {
  const getHeader = (meaning: Meaning) => table.head[columns[meaning] ?? -1] ?? '';
  const text = (meaning: Meaning, { cells }: Row) => cells[columns[meaning] ?? -1] ?? '';
  const name = (meaning: Meaning) => show(getHeader(meaning));
  const refusal = ({ line }: Row, sentence: string, question?: Question) =>
    new Unreadable(`${table.counts.toLowerCase()} ${line}`, `${table.counts} ${line}: ${sentence}`, question);
  const customWords = new Map(Object.entries(choices.words ?? {}));
  const toEventType = (value: string) => customWords.get(value) ?? happeningOf(value);

  const timeColumns = MOMENTS.flatMap((meaning) => columns[meaning] ?? []);
  const order =
    choices.dateOrder ?? dateOrderOf(timeColumns.flatMap((column) => table.rows.map(({ cells }) => cells[column]!)));
  if (order === undefined) {
    const [row] = table.rows;
    throw refusal(row!, `does ${show(row!.cells[timeColumns[0]!])} begin with the day or with the month?`, {
      about: 'dateOrder',
      answers: ['day first', 'month first'],
    });
  }
  const resolveDay = daysOf(table.rows, timeColumns);
  const unitMs = choices.durationUnit === undefined ? unitMsIn(getHeader('lasted')) : UNITS[choices.durationUnit];

  return {
    text,
    name,
    refusal,
    moment(meaning, row) {
      const value = text(meaning, row);
      if (isNullTimestamp(value)) return undefined;
      const ms = momentMs(value, order);
      if (ms !== undefined) return resolveDay(ms, row);
      const hint = damageOf(value);
      throw refusal(row, `${name(meaning)} is ${show(value)}, which is no date with a time.${hint ? ` ${hint}` : ''}`);
    },
    lastedMs(row) {
      const value = text('lasted', row);
      if (isEmpty(value)) return undefined;
      const ms = durationMs(value, unitMs);
      if (ms === undefined) throw refusal(row, `${name('lasted')} is ${show(value)}, which is no duration.`);
      if (ms !== 'unit') return ms;
      throw refusal(row, `${name('lasted')} is ${show(value)}. Are these seconds or milliseconds?`, {
        about: 'durationUnit',
        answers: ['seconds', 'milliseconds'],
      });
    },
    happening: (row) => toEventType(text('event', row)),
    end(row, hasTime) {
      if (columns.outcome === undefined) return undefined;
      const value = text('outcome', row);
      if (isErrorText(getHeader('outcome'))) {
        const isDone = isEmpty(value) || /^(?:0|false)$/i.test(value);
        return isDone ? (hasTime ? 'done' : undefined) : 'failed';
      }
      if (/^succe/i.test(getHeader('outcome')) && /^[01]$/.test(value)) return value === '1' ? 'done' : 'failed';
      const happening = toEventType(value);
      if (happening === 'done' || happening === 'failed') return happening;
      if (happening !== undefined || !hasTime) return undefined;
      throw refusal(row, `${name('outcome')} is ${show(value)}. Does that mean done or failed?`, {
        about: 'word',
        word: value,
        answers: ['done', 'failed'],
      });
    },
  };
}
