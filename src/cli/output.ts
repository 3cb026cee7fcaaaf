import { closeSync, openSync, writeSync } from 'node:fs';
import { formatTime } from '../format/format.ts';
import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { TraceEntry } from '../simulation/kernel/types.ts';
import { HOUR_MS } from '../simulation/scenarios/commands.ts';
import type { SideName } from '../simulation/scenarios/types.ts';

/** Where lines go. `isTTY` tells a terminal from a pipe. */
export type Sink = {
  write(text: string): boolean;
  once(event: 'drain', listener: () => void): unknown;
  readonly isTTY?: boolean;
};

/** Writes and waits where the reader is slower than we are. */
export async function write(sink: Sink, text: string): Promise<void> {
  if (!sink.write(text)) await new Promise<void>((resolve) => sink.once('drain', resolve));
}

const BUFFER_CHARACTERS = 65_536;

/** A file of lines that is written as it grows, so that a long trace takes no memory. */
export class LineFile {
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
    for (let at = 0; at < bytes.length; ) at += writeSync(this.file, bytes, at);
    this.buffer = '';
  }
}

/** A trace entry as one line of NDJSON: id, at (microseconds), kind, address, cause, then the fact's own fields in `data`; first the side, of a run that has two. */
export function traceLine(entry: TraceEntry, side?: SideName): string {
  const { id, atMicros, kind, address, causeId, data } = entry;
  return JSON.stringify({ side, id, atMicros, kind, address, causeId, data });
}

/** `  12.345 s`, after an hour `9:53:08.800`: the time before a told line. */
export function timeColumn(atMicros: number): string {
  if (atMicros >= msToMicros(HOUR_MS)) return formatTime(atMicros).padStart(11);
  return `${(microsToMs(atMicros) / 1000).toFixed(3).padStart(9)} s`;
}

/** The progress of many runs is written so many times. */
const PROGRESS_STEPS = 100;

/** Where a person looks on, how many runs are done; the last one clears it away. */
export function showProgress(stderr: Sink, done: number, total: number): void {
  if (stderr.isTTY !== true) return;
  if (done === total) stderr.write('\r\u001b[K');
  else if (done % Math.ceil(total / PROGRESS_STEPS) === 0) stderr.write(`\r${done} of ${total} runs`);
}
