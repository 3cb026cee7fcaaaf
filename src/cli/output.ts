import { closeSync, openSync, writeSync } from 'node:fs';
import process from 'node:process';
import { formatTime } from '#common/format/clock.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { HOUR_MS } from '#engine/simulation/scenarios/commands.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';

/** An output stream. `isTTY` distinguishes a terminal from a pipe. */
export type Sink = {
  write(text: string): boolean;
  once(event: 'drain', listener: () => void): unknown;
  readonly isTTY?: boolean;
  readonly columns?: number | undefined;
};

export const supportsEscapes = ({ isTTY }: Sink): boolean => isTTY === true && process.env.TERM !== 'dumb';

/** Writes text, respecting backpressure. */
export async function write(sink: Sink, text: string): Promise<void> {
  if (!sink.write(text)) await new Promise<void>((resolve) => sink.once('drain', resolve));
}

export const writeLines = (sink: Sink, lines: readonly string[]): Promise<void> =>
  write(sink, lines.map((line) => `${line}\n`).join(''));

const BUFFER_CHARACTERS = 65_536;

/** A buffered line writer, so that a long trace is never held in memory. */
export class LineWriter {
  private readonly file: number;
  private buffer = '';

  constructor(path: string) {
    this.file = openSync(path, 'w');
  }

  add(line: string): void {
    this.buffer += `${line}\n`;
    if (this.buffer.length >= BUFFER_CHARACTERS) this.flush();
  }

  close(): void {
    this.flush();
    closeSync(this.file);
  }

  private flush(): void {
    const bytes = Buffer.from(this.buffer);
    for (let offset = 0; offset < bytes.length;) offset += writeSync(this.file, bytes, offset);
    this.buffer = '';
  }
}

/** Formats a trace entry as one line of NDJSON. `side` is only present in a comparison. */
export function formatTraceLine(entry: TraceEntry, side?: SideName): string {
  const { id, atMicros, kind, address, causeId, data } = entry;
  return JSON.stringify({ side, id, atMicros, kind, address, causeId, data });
}

/** The time column of a line: `12.345 s`, or `9:53:08.800` from one hour on, right-aligned. */
export function formatTimeColumn(atMicros: number): string {
  if (atMicros >= msToMicros(HOUR_MS)) return formatTime(atMicros).padStart(11);
  return `${(microsToMs(atMicros) / 1000).toFixed(3).padStart(9)} s`;
}

/** Breaks text at spaces. Each line but the first starts with `hangingIndent`. */
export function wrap(text: string, width: number, hangingIndent = ''): readonly string[] {
  const [first = '', ...words] = text.split(' ');
  const lines = [first];
  for (const word of words) {
    const joined = `${lines.at(-1)} ${word}`;
    if (joined.length <= width) lines[lines.length - 1] = joined;
    else lines.push(hangingIndent + word);
  }
  return lines;
}

const COLOR_CODE = /\p{Cc}\[\d+m/gu;

const getWidth = (text: string): number => text.replace(COLOR_CODE, '').length;

/** Aligns rows of cells in columns. */
export function formatTable(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => getWidth(row[column]!))));
  const lines = rows.map((row) =>
    row.map((cell, column) => cell + ' '.repeat(widths[column]! - getWidth(cell))).join('  '),
  );
  return lines.map((line) => `${line.trimEnd()}\n`).join('');
}

export const indent = (lines: readonly string[], width = 2): readonly string[] =>
  lines.map((line) => (line === '' ? line : ' '.repeat(width) + line));

/** A list item: the first line after its marker, and the others aligned with it. */
export const formatItem = (marker: string, [first, ...rest]: readonly string[]): readonly string[] => [
  `${marker} ${first}`,
  ...indent(rest, marker.length + 1),
];
