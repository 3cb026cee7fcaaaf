import { formatDuration } from '#common/format/duration.ts';
import { formatCount } from '#common/format/format.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { RunObserver } from '#runs/analysis/runObserver.ts';
import { type Sink, supportsEscapes } from './output.ts';

/** A quicker command shows no progress. */
const QUIET_MS = 2_000;
const REDRAW_MS = 100;
/** Beside a count of runs, only a run that takes this long shows how far it is. */
const LONG_RUN_MS = 1_000;
const DEFAULT_COLUMNS = 80;

/** The line on standard error that says how far a command is. It only appears on a terminal. */
export class ProgressLine {
  private task: string | undefined;
  private readonly runs = new WeakMap<object, { readonly number: number; readonly startMs: number }>();
  private runCount = 0;
  private runText: string | undefined;
  private nextDrawMs: number;
  private isDrawn = false;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly stderr: Sink,
    private readonly now: () => number = () => performance.now(),
  ) {
    this.nextDrawMs = now() + QUIET_MS;
  }

  /** Says what the command is doing, until `clear`. */
  show(task: string): void {
    if (!supportsEscapes(this.stderr)) return;
    this.task = task;
    this.runText = undefined;
    // A command that waits for a thread or a compiler reports nothing in the meantime.
    this.timer ??= setInterval(() => this.draw(), REDRAW_MS).unref();
    this.draw();
  }

  showCount(done: number, total: number): void {
    this.show(`${formatCount(done)} of ${formatCount(total)} runs`);
  }

  readonly showRun: RunObserver = (simulation, { untilMs }) => {
    if (!supportsEscapes(this.stderr)) return;
    const nowMs = this.now();
    if (!this.runs.has(simulation)) this.runs.set(simulation, { number: ++this.runCount, startMs: nowMs });
    const { number, startMs } = this.runs.get(simulation)!;
    if (this.task !== undefined && nowMs - startMs < LONG_RUN_MS) return this.draw();
    const name = this.task === undefined && number > 1 ? `Run ${formatCount(number)}: ` : '';
    const time = `${formatDuration(simulation.nowMicros)} of ${formatDuration(msToMicros(untilMs))}`;
    this.runText = `${name}${time} simulated, ${formatCount(simulation.eventCount)} events`;
    this.draw();
  };

  clear(): void {
    clearInterval(this.timer);
    this.timer = this.task = this.runText = undefined;
    this.erase();
  }

  /** The same stream, but it erases the line before it writes to the terminal. */
  share(sink: Sink): Sink {
    if (sink.isTTY !== true) return sink;
    return {
      isTTY: true,
      get columns() {
        return sink.columns;
      },
      once: (event, listener) => sink.once(event, listener),
      write: (text) => {
        this.erase();
        return sink.write(text);
      },
    };
  }

  private draw(): void {
    const nowMs = this.now();
    if (nowMs < this.nextDrawMs) return;
    this.nextDrawMs = nowMs + REDRAW_MS;
    const text = [this.task, this.runText].filter((part) => part !== undefined).join(' · ');
    // A line that wraps can't be erased.
    this.stderr.write(`\r${text.slice(0, (this.stderr.columns || DEFAULT_COLUMNS) - 1)}\u001b[K`);
    this.isDrawn = true;
  }

  private erase(): void {
    if (this.isDrawn) this.stderr.write('\r\u001b[K');
    this.isDrawn = false;
  }
}
