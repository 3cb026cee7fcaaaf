import type { Address, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import type { EntryPosition, Span, SpanDescription, TrackedEnding } from './jobTrace.ts';
import type { Tone } from './scene.ts';

/** What a world supplies for a job's trace. */
export type JobTracing<W extends WorldTypes = WorldTypes> = {
  /** The reader gets every entry that the event log keeps, so it must pass over those of other jobs quickly. */
  createReader(job: number, tracer: JobTracer, parameters: W['params']): { read(entry: TraceEntry<W>): void };
  findEnding(job: number, fold: <State>(id: string) => State): TrackedEnding | undefined;
};

const IDLE_TRACK = 'idle';
const getWaitTrack = ({ key }: Span) => `wait within ${key}`;
const getOutageTrack = (address: Address) => `outage of ${address}`;

/**
 * Records one job's spans. A *track* has one open span at a time, so copies of a job need a track each. The world reports
 * what the job does, and the tracer adds crashes, freezes and the waits in between.
 */
export class JobTracer {
  readonly spans: Span[] = [];
  /** The entries at which a span begins or ends. */
  readonly entryIds = new Set<number>();
  private readonly open = new Map<string, Span>();
  private readonly outages = new Map<Address, 'frozen' | 'down'>();
  /** Each span's child that ended last, apart from the waits and outages that the tracer adds. */
  private readonly previousChildren = new Map<Span, Span>();
  private readonly reader: ReturnType<JobTracing['createReader']>;
  private now: EntryPosition = { id: 0, atMicros: 0 };
  private idle: SpanDescription = { kind: 'wait', label: 'Waiting', tone: 'waiting' };
  private ending: SpanDescription['ending'];
  private hasChanged = false;

  constructor(tracing: JobTracing, job: number, parameters: WorldTypes['params']) {
    this.reader = tracing.createReader(job, this, parameters);
  }

  addEntry(entry: TraceEntry): void {
    this.now = entry;
    this.readFault(entry);
    this.reader.read(entry);
    if (!this.hasChanged) return;
    this.updateInnerWaits();
    this.updateIdleSpan();
    this.updateOutageSpans();
    this.hasChanged = false;
  }

  findOpen(track: string): Span | undefined {
    return this.open.get(track);
  }

  begin(track: string, description: SpanDescription): Span {
    this.end(track);
    const span = this.add(description);
    this.open.set(track, span);
    return span;
  }

  /** Returns the span, if one was open. A tone replaces the span's own. */
  end(track: string, outcome?: string, tone?: Tone): Span | undefined {
    const span = this.open.get(track);
    if (span === undefined) return undefined;
    span.end = { ...this.markEntry(), outcome, tone };
    this.open.delete(track);
    if (span.parent && span.kind !== 'outage' && track !== getWaitTrack(span.parent))
      this.previousChildren.set(span.parent, span);
    this.end(getWaitTrack(span));
    this.endAll(({ kind, parent }) => kind === 'phase' && parent === span);
    return span;
  }

  endAll(matches: (span: Span) => boolean, outcome?: string, tone?: Tone): void {
    for (const [track, span] of this.open) if (matches(span)) this.end(track, outcome, tone);
  }

  addInstant(label: string, tone: Tone, options?: Pick<SpanDescription, 'ending' | 'parent'>): void {
    const span = this.add({ kind: 'instant', label, tone, ...options });
    span.end = span.start;
  }

  /** An instant within the latest open span that involves one of the processes, or else within the job's wait. */
  annotate(label: string, tone: Tone, ...processes: Address[]): void {
    this.addInstant(label, tone, { parent: this.findInvolving(processes) ?? this.open.get(IDLE_TRACK) });
  }

  /** From now on, this is where the job waits whenever it has no open span. So a trace has no gaps. */
  setIdle(label: string, dependsOn?: Address): void {
    if (label === this.idle.label) return;
    this.idle = { ...this.idle, label, dependsOn };
    this.end(IDLE_TRACK);
    if (this.spans.length === 0) this.begin(IDLE_TRACK, this.idle);
  }

  /** Takes back the job's ending, and accounts for the time since `sinceMicros`. */
  resume(label: string, sinceMicros: number, outcome: string): void {
    const span = this.add({ kind: 'wait', label, tone: 'waiting', ending: 'resumed' }, sinceMicros);
    span.end = { ...this.markEntry(), outcome };
  }

  private findInvolving(processes: readonly (Address | undefined)[]): Span | undefined {
    return [...this.open.values()].findLast(({ heldBy, dependsOn }) => processes.includes(heldBy ?? dependsOn));
  }

  private add(description: SpanDescription, atMicros = this.now.atMicros): Span {
    const span = { ...description, key: this.spans.length, start: { ...this.markEntry(), atMicros } };
    this.spans.push(span);
    if (this.ending !== 'done') this.ending = description.ending ?? this.ending;
    return span;
  }

  private markEntry(): EntryPosition {
    const { id, atMicros } = this.now;
    this.entryIds.add(id);
    this.hasChanged = true;
    return { id, atMicros };
  }

  private readFault({ kind, address, data }: TraceEntry): void {
    if (kind === 'crashed' || kind === 'left') {
      const verb = kind === 'left' || data.stop ? 'stopped' : 'crashed';
      for (const span of this.open.values()) if (span.heldBy === address) span.isOrphaned = true;
      this.endAll(({ heldBy }) => heldBy === address, `${address} ${verb}`, 'failed');
      this.outages.set(address, 'down');
    } else if (kind === 'paused') this.outages.set(address, 'frozen');
    else if (kind === 'resumed' || kind === 'restarted' || kind === 'started') this.outages.delete(address);
    else return;
    this.end(getOutageTrack(address));
    this.hasChanged = true;
  }

  private updateInnerWaits(): void {
    const spans = [...this.open.values()];
    for (const parent of spans) {
      const label = parent.describeWait?.(this.previousChildren.get(parent));
      if (label === undefined) continue;
      const track = getWaitTrack(parent);
      const wait = this.open.get(track);
      const isBusy = spans.some((span) => span.parent === parent && span !== wait && span.kind !== 'outage');
      if (isBusy) this.end(track);
      else if (label !== wait?.label) this.begin(track, { kind: 'wait', label, tone: 'waiting', parent });
    }
  }

  private updateIdleSpan(): void {
    const hasEnded = this.ending !== undefined && this.ending !== 'resumed';
    const isBusy = [...this.open].some(([track, { kind }]) => track !== IDLE_TRACK && kind !== 'outage');
    if (hasEnded || isBusy) this.end(IDLE_TRACK);
    else if (this.spans.length > 0 && !this.open.has(IDLE_TRACK)) this.begin(IDLE_TRACK, this.idle);
  }

  private updateOutageSpans(): void {
    this.endAll(({ kind, parent }) => kind === 'outage' && parent?.end !== undefined);
    for (const [address, status] of this.outages) {
      const track = getOutageTrack(address);
      const parent = this.findInvolving([address]);
      if (parent === undefined || this.open.has(track)) continue;
      const tone = status === 'frozen' ? 'delayed' : 'failed';
      this.begin(track, { kind: 'outage', label: `${address} ${status}`, tone, parent });
    }
  }
}
