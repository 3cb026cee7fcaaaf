import { formatRunningSeconds } from '#common/format/clock.ts';
import { formatCount } from '#common/format/format.ts';
import { joinLabel } from '#common/utils/text.ts';
import { isObject } from '#common/utils/values.ts';
import type { Address, Json, Micros } from '#engine/simulation/kernel/types.ts';
import { isBackgroundTimer, type SpelledRow, spellInLanguageOf } from './callSpelling.ts';
import { type CallRow, type EvidenceQuery, isFault, isSleep, selectEvidence } from './evidence.ts';
import { formatLineAndCaller, withFileNames } from './listing.ts';

/* The wording of the evidence, for the page and the terminal. */

const MAX_FIELDS = 2;
const TENTH_SECOND_MICROS = 100_000;

/** One row, or a series of the same call with the same outcome. A text that doesn't apply is empty. */
export type EvidenceCard = {
  readonly kind: CallRow['kind'] | 'threw' | 'refused' | 'unanswered' | 'pending' | 'upcoming';
  readonly rows: readonly SpelledRow[];
  readonly process: Address;
  readonly atMicros: Micros;
  /** When the last call of a series was made. */
  readonly lastMicros: Micros;
  /** "line 5", or "line 5, from 20" in a helper function */
  readonly place: string;
  /** "acquire(6000) ×3", "killed" */
  readonly title: string;
  /** "→ null", "threw Timeout" */
  readonly result: string;
  /** "took 0.2 s" */
  readonly duration: string;
  /** "took effect: entry 8" */
  readonly note: string;
  readonly isMarked: boolean;
};

export type Evidence = {
  /** Set if the program ended by itself on the way to the harm. It is said after the harm. */
  readonly crash: string | undefined;
  readonly cards: readonly EvidenceCard[];
};

/** The cards name the calls in the language of `code`. */
export function getEvidence(
  calls: readonly CallRow[],
  query: EvidenceQuery,
  getName: (process: Address) => string,
  code = '',
): Evidence {
  const rows = spellInLanguageOf(code, selectEvidence(calls, query));
  const { causeMicros = Number.POSITIVE_INFINITY } = query;
  const suspects = query.isDuringOutage ? [] : rows;
  const exit = suspects.findLast(({ kind, atMicros }) => kind === 'exited' && atMicros < causeMicros);
  const crash = exit && describeFault(exit, getName(exit.process), code);
  // The picture then shows the process running.
  const hasRestarted =
    exit &&
    calls.some(
      ({ process, startMicros }) =>
        process === exit.process && startMicros > exit.atMicros && startMicros <= query.atMicros,
    );
  const cards = foldRepeats(rows)
    .map(toCard)
    .map((card) => ({ ...card, place: withFileNames(card.place, code) }));
  return { crash: hasRestarted ? `${crash} It has since restarted.` : crash, cards };
}

const SETBACKS: readonly EvidenceCard['kind'][] = ['killed', 'frozen', 'exited', 'threw', 'refused'];

/** The user's own fault, the call that the check names, the latest thing that went wrong, or else the last call. */
export function findDecisiveCard(
  cards: readonly EvidenceCard[],
  { fault, causeMicros, atMicros }: EvidenceQuery,
): EvidenceCard | undefined {
  const findLast = (matches: (row: CallRow) => boolean) => cards.findLast(({ rows }) => rows.some(matches));
  if (fault !== undefined) return findLast((row) => isFault(row) && row.atMicros === fault.atMicros);
  const isCall = (row: CallRow) => row.kind === 'call' && !isSleep(row);
  return (
    findLast((row) => row.note?.isCause === true) ??
    cards.findLast(({ isMarked }) => isMarked) ??
    findLast((row) => isCall(row) && row.startMicros === causeMicros) ??
    cards.findLast((card) => SETBACKS.includes(getCardAt(card, atMicros, atMicros).kind)) ??
    findLast(isCall) ??
    cards.at(-1)
  );
}

/** The card without anything that becomes known after `viewMicros`. Its note describes the moment `noteMicros`. */
export function getCardAt(card: EvidenceCard, viewMicros: Micros, noteMicros: Micros): EvidenceCard {
  const ended = card.rows.filter(({ endMicros }) => endMicros <= viewMicros);
  // A call that threw may take effect later, and its note would tell.
  const hasEarlyNote = card.kind === 'threw' && viewMicros < noteMicros;
  if (ended.length === card.rows.length) return hasEarlyNote ? { ...card, note: '' } : card;
  const begun = card.rows.filter(({ atMicros }) => atMicros <= viewMicros);
  const [first] = begun;
  if (first === undefined) {
    // An event's title is a result in itself.
    const title = card.rows[0]!.kind === 'event' ? '…' : card.title;
    return { ...card, kind: 'upcoming', title, result: '', duration: '', note: '' };
  }
  if (first.kind === 'frozen') return { ...card, duration: '' };
  const pending = isSleep(first) ? 'waiting' : 'in flight';
  if (ended.length === 0) {
    const note = viewMicros >= noteMicros ? (first.note?.text ?? '') : '';
    const duration = `for ${formatElapsed(viewMicros - first.startMicros)}`;
    return { ...toCard(begun), place: card.place, kind: 'pending', result: pending, duration, note };
  }
  const known = { ...toCard(ended), place: card.place };
  const pendingCount = begun.length - ended.length;
  return pendingCount === 0 ? known : { ...known, duration: `${known.duration}, ${pendingCount} more ${pending}` };
}

/** The first moment that shows all that is known about the card by `untilMicros`. */
export function getResultMicros({ rows, atMicros }: EvidenceCard, untilMicros: Micros): Micros {
  return rows
    .flatMap((row) => (row.kind === 'call' ? [row.atMicros, row.endMicros] : row.atMicros))
    .filter((micros) => micros <= untilMicros)
    .reduce((latest, micros) => Math.max(latest, micros), atMicros);
}

/** The failed check comes first, because a crash on the way to it isn't always its cause. */
export function describeFailure(sentence: string, crash: string | undefined): string {
  if (crash === undefined) return sentence;
  // The check may be about the crash itself.
  const [firstClause] = crash.split(/[:,.]/);
  return sentence.startsWith(firstClause!) ? sentence : `${sentence} ${crash}`;
}

/** "Worker 2 was killed in line 5." */
export function describeFault({ kind, text, lines }: CallRow, name: string, code?: string): string {
  const where = lines.length > 0 ? withFileNames(` in line ${lines[0]}`, code) : '';
  if (kind === 'killed') return `${name} was killed${where}.`;
  if (kind === 'frozen') return `${name} is frozen${where}.`;
  if (text === '') return `${name} exited${where || ', with nothing left to wait for'}.`;
  return joinLabel(`${name} crashed${where}`, `${describeCrash(text)}.`);
}

/** A card in one line: "renew ×3 returned, 0.2 s each". */
export const formatCard = ({ title, result, duration, note }: EvidenceCard): string =>
  [title, [result, duration, note].filter(Boolean).join(', ')].filter(Boolean).join(' ');

/** A plain `Error` is only recognisable by its message. */
const getErrorName = (error: string): string => (/^(?!Error:)(\w+):/.exec(error)?.[1] ?? error).replace(/\.$/, '');

function describeCrash(error: string): string {
  if (error.startsWith('Environment.Exit(')) return error;
  return error.startsWith('exit(') ? `process.${error}` : `uncaught ${getErrorName(error)}`;
}

/** Sleeps and logs repeat even if their arguments vary, as they do with jitter or a counter. */
function getRepeatKey(row: CallRow): string {
  const site = `${row.process} ${row.lines} ${row.caller} ${row.kind} ${row.note?.text}`;
  if (row.kind === 'log') return site;
  if (isSleep(row)) return `${site} sleep ${describeResult(row)}`;
  return `${site} ${describeTitle(row)} ${row.subjects} ${describeResult(row)}`;
}

/**
 * Groups each process's repeated calls, also where several alternate. A fault, an event or a call that occurs only once
 * ends all series of its process, so that no card spans a turning point.
 */
function foldRepeats(rows: readonly CallRow[]): readonly (readonly CallRow[])[] {
  const keys = rows.map(getRepeatKey);
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  const groups: CallRow[][] = [];
  const seriesByProcess = new Map<Address, Map<string, CallRow[]>>();
  for (const [index, row] of rows.entries()) {
    const key = keys[index]!;
    const open = seriesByProcess.get(row.process) ?? new Map<string, CallRow[]>();
    const series = open.get(key) ?? [];
    if (series.length === 0) groups.push(series);
    series.push(row);
    const isTurningPoint = isFault(row) || row.kind === 'event' || counts.get(key) === 1;
    if (isTurningPoint) seriesByProcess.delete(row.process);
    else seriesByProcess.set(row.process, open.set(key, series));
  }
  return groups;
}

function toCard(series: readonly SpelledRow[]): EvidenceCard {
  const last = series.at(-1)!;
  const titles = new Set(series.map(describeTitle));
  const title = titles.size > 1 ? `${last.method ?? last.text}(…)` : describeTitle(last);
  const kind = getCardKind(last);
  return {
    kind,
    rows: series,
    process: last.process,
    atMicros: series[0]!.atMicros,
    lastMicros: last.atMicros,
    place: describePlace(last),
    title: series.length > 1 ? `${title} ×${formatCount(series.length)}` : title,
    result: describeResult(last),
    duration: describeDuration(series),
    note: last.note?.text ?? (kind === 'refused' ? 'refused' : ''),
    isMarked: last.note?.isMarked ?? false,
  };
}

function describePlace({ lines: [line], caller }: CallRow): string {
  return line === undefined ? '' : `line ${formatLineAndCaller(line, caller)}`;
}

function getCardKind(row: CallRow): EvidenceCard['kind'] {
  if (row.kind !== 'call' || isSleep(row)) return row.kind;
  if (row.outcome === undefined) return 'unanswered';
  const { error, value } = row.outcome;
  if (error !== undefined) return 'threw';
  return isObject(value) && (value.ok ?? value.Ok) === false ? 'refused' : 'call';
}

/** Objects, such as the job, are left out, because the line names them. It doesn't show an idempotency key's value. */
function describeArgument(arg: Json): readonly string[] {
  if (!isObject(arg)) return [formatValue(arg)];
  return arg.key === undefined ? [] : [`key: ${formatValue(arg.key as Json)}`];
}

function describeTitle(row: SpelledRow): string {
  const { kind, text, args = [], formatNumber = formatValue } = row;
  if (kind === 'event') return text;
  if (row.notice !== undefined) return row.notice.title;
  if (kind === 'exited') return text === '' ? 'exited' : 'crashed';
  if (kind !== 'call') return kind;
  const method = row.method ?? text.slice(text.lastIndexOf('.') + 1);
  const shown = args.flatMap((arg) => (typeof arg === 'number' ? formatNumber(arg) : describeArgument(arg)));
  return shown.length > 0 ? `${method}(${shown.join(', ')})` : method;
}

function describeResult(row: SpelledRow): string {
  const { kind, text, outcome } = row;
  if (kind === 'log') return text;
  // Only an explicit exit has a line.
  if (kind === 'exited' && text === '') return row.lines.length > 0 ? 'without an error' : 'because your code returned';
  if (kind === 'exited') return describeCrash(text);
  if (kind !== 'call') return row.notice?.result ?? '';
  const verb = isBackgroundTimer(row) ? 'fired' : 'returned';
  if (outcome === undefined) return `never ${verb}`;
  if (outcome.error !== undefined) return `threw ${outcome.error.name}`;
  if (outcome.value === undefined) return verb;
  if (row.notice?.result !== undefined) return row.notice.result;
  return isSleep(row) ? 'cancelled' : `→ ${formatValue(outcome.value)}`;
}

function formatValue(value: Json | undefined): string {
  // A fraction below 1 would otherwise read as 0, which hides a random key or seconds in place of milliseconds.
  if (typeof value === 'number') return String(Number(value.toFixed(Math.abs(value) < 10 ? 3 : 0)));
  if (!isObject(value)) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${formatValue(field as Json)}`);
  return `{ ${fields.slice(0, MAX_FIELDS).join(', ')}${fields.length > MAX_FIELDS ? ', …' : ''} }`;
}

const formatElapsed = (micros: Micros): string =>
  micros < TENTH_SECOND_MICROS ? `${Math.round(micros / 1_000)} ms` : formatRunningSeconds(micros);

function describeDuration(series: readonly CallRow[]): string {
  const { kind, outcome } = series[0]!;
  const durations = series.map(({ startMicros, endMicros }) => endMicros - startMicros).sort((a, b) => a - b);
  const shortest = formatElapsed(durations[0]!);
  const longest = formatElapsed(durations.at(-1)!);
  if (kind === 'frozen') return `for ${longest}`;
  if (kind !== 'call') return '';
  if (outcome === undefined) return `waited ${series.length > 1 ? 'up to ' : ''}${longest}`;
  if (series.length === 1) return `took ${longest}`;
  return shortest === longest ? `${longest} each` : `${shortest} to ${longest} each`;
}
