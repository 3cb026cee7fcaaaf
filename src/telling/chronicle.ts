import { isKernelEntry, isKind } from '../kernel/trace.ts';
import type { Address, Micros, ParamName, TraceEntry, WorldTypes, WorldView } from '../kernel/types.ts';
import type { Band } from '../measures/measure.ts';
import type { ScenarioOf, World } from '../scenarios/types.ts';
import { EntryIndex } from './entryIndex.ts';
import { msOf, Story } from './story.ts';
import { capital, moment, span, them } from './wording.ts';

/** No process notes that a job is lost. `lab/record.ts` adds these entries from the checker of `noJobLost`. */
export type JobLostFact = Readonly<{ kind: 'jobLost'; itemId: number; because: string }>;

/** A promise that is broken, and the entry that broke it. */
export type Broken = {
  readonly id: string;
  readonly title: string;
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly because: string;
};

/** A run as it can be told: its entries in order, with the lost jobs that no process notes. */
export type RecordedRun<W extends WorldTypes = WorldTypes> = {
  readonly scenario: ScenarioOf<W>;
  readonly world: World;
  readonly entries: readonly TraceEntry<W>[];
  readonly broken: readonly Broken[];
  /** Who led when, and when nobody did, as the timeline shows it. */
  readonly bands: readonly Band[];
  /** All processes and messages at its end: what somebody waits for stands there, not in the trace. */
  readonly end: WorldView<W>;
};

/** A sentence, and the entries that it rests on. Times in it are written by `moment`, so that one can go there. */
export type Because = {
  readonly text: string;
  readonly on: readonly TraceEntry[];
  /** Somebody waited for a sign that did not come. */
  readonly silence?: Silence;
};
export type Silence = { readonly address: Address; readonly sinceMicros: Micros; readonly untilMicros: Micros };

export const because = (text: string, ...on: readonly (TraceEntry | undefined)[]): Because => ({
  text,
  on: on.filter((one) => one !== undefined),
});

/** Why one did not hear from another. `unsent`: there was nothing to hear, so a setting is to blame. */
export type Missing = Because & { readonly how: 'down' | 'paused' | 'apart' | 'lost' | 'late' | 'unsent' };

/** A run that can be asked backwards. It holds nothing later than its moment: nothing is explained by the future. */
export class Chronicle<W extends WorldTypes = WorldTypes> extends EntryIndex<W> {
  /** What captions know too: bodies, partitions, parameters, names. */
  readonly story: Story<W>;
  private readonly byId = new Map<number, TraceEntry<W>>();
  private readonly effects = new Map<number, TraceEntry<W>[]>();

  constructor(
    readonly run: RecordedRun<W>,
    readonly untilMicros: Micros = Number.POSITIVE_INFINITY,
    /** When the person who asks acted. */
    private readonly ownMicros: readonly Micros[] = [],
  ) {
    super();
    this.story = new Story<W>(run.scenario, run.world);
    for (const entry of run.entries) {
      if (entry.atMicros > untilMicros) break;
      this.story.hear(entry);
      this.byId.set(entry.id, entry);
      this.add(entry);
      const siblings = this.effects.get(entry.causeId);
      if (siblings === undefined) this.effects.set(entry.causeId, [entry]);
      else siblings.push(entry);
    }
  }

  readonly name = (address: unknown): string => this.story.name(address);
  /** Where it begins a sentence: "Server 1". */
  readonly nameFirst = (address: unknown): string => capital(this.name(address));

  get(id: number): TraceEntry<W> | undefined {
    return this.byId.get(id);
  }

  /** A parameter's value at the time of an entry. */
  setting<Name extends ParamName<W>>(name: Name, untilId = Number.POSITIVE_INFINITY): W['params'][Name] {
    const changed = this.last('parameterChanged', ({ id, data }) => id <= untilId && data.name === name);
    const { parameters } = this.run.scenario;
    return (changed === undefined ? parameters : { ...parameters, [name]: changed.data.value })[name];
  }

  /** From an entry back to its root, each with its cause. */
  chain(entry: TraceEntry<W>): readonly TraceEntry<W>[] {
    const chain: TraceEntry<W>[] = [];
    for (let one: TraceEntry<W> | undefined = entry; one !== undefined; one = this.byId.get(one.causeId))
      chain.push(one);
    return chain;
  }

  /** What a process noted because of this entry. */
  notes({ id }: TraceEntry): readonly TraceEntry<W>[] {
    return (this.effects.get(id) ?? []).filter(({ kind }) => kind !== 'messageSent');
  }

  /** Whether the person who asks did this. */
  isOwn(entry: TraceEntry): boolean {
    const root = this.rootCause(entry);
    return root.kind === 'commandGiven' && this.ownMicros.includes(root.atMicros);
  }

  private rootCause(entry: TraceEntry): TraceEntry {
    let root = entry;
    for (let cause = this.get(root.causeId); cause !== undefined; cause = this.get(cause.causeId)) root = cause;
    return root;
  }

  /**
   * A message that did not come is a cause that no entry carries. What kept it away, between the last sign and the moment when
   * the waiting ended? The sender was down or paused; what it sent got lost; it is on its way; nothing was sent at all.
   */
  missing(from: Address, to: Address, sinceMicros: Micros, untilMicros: Micros): Missing {
    const isDuring = ({ atMicros }: TraceEntry) => atMicros >= sinceMicros && atMicros <= untilMicros;
    const body = this.last(
      ['crashed', 'restarted', 'paused', 'resumed'],
      ({ address, atMicros }) => address === from && atMicros <= untilMicros,
    );
    if (body?.kind === 'crashed' || body?.kind === 'paused')
      return { how: body.kind === 'crashed' ? 'down' : 'paused', ...this.fault(body) };
    const dropped = this.last('messageDropped', (one) => one.address === to && one.data.from === from && isDuring(one));
    if (dropped !== undefined) {
      const wasDown = dropped.data.reason === 'recipientDown';
      const crash = this.last('crashed', ({ address, id }) => wasDown && address === to && id < dropped.id);
      if (crash !== undefined) return { how: 'down', ...this.fault(crash) };
      // A broken link may get the id of one that works again.
      const rule = this.last(
        ['partitioned', 'linkCut'],
        ({ id, data }) => data.id === dropped.data.rule && id < dropped.id,
      );
      if (rule !== undefined) return { how: 'apart', ...this.fault(rule) };
      const text = `A message from ${this.name(from)} to ${this.name(to)} got lost ${moment(dropped)}.`;
      return { how: 'lost', ...because(text, dropped) };
    }
    const sent = this.last('messageSent', (one) => one.address === from && one.data.to === to && isDuring(one));
    if (sent !== undefined)
      return { how: 'late', ...because(`The next message from ${this.name(from)} was still on its way.`, sent) };
    return { how: 'unsent', ...because(`${this.nameFirst(from)} had sent nothing in the meantime.`) };
  }

  /** A fault as a whole sentence, with its time; "you" where the person who asks did it. `role`: what the process was then. */
  fault(entry: TraceEntry, role?: string): Because {
    return because(this.faultInWords(entry, role), entry);
  }

  private faultInWords(entry: TraceEntry, role?: string): string {
    const when = moment(entry);
    const { address } = entry;
    const isOwn = this.isOwn(entry);
    const name = role === undefined ? this.name(address) : `${this.name(address)}, ${role},`;
    if (!isKernelEntry(entry)) return this.run.world.tell(entry)?.text ?? '';
    switch (entry.kind) {
      case 'crashed': {
        const root = this.rootCause(entry);
        const isClean = isKind(root, 'commandGiven') && root.data.command.do === 'stop';
        const did = isClean ? 'shut down' : 'crashed';
        return isOwn ? `You ${did} ${name} ${when}.` : `${capital(name)} ${did} ${when}.`;
      }
      case 'paused': {
        const end = this.first('resumed', (one) => one.address === address && one.id > entry.id);
        const length = end === undefined ? '' : `, for ${span(msOf(end) - msOf(entry))}`;
        return isOwn ? `You paused ${name} ${when}${length}.` : `${capital(name)} was paused ${when}${length}.`;
      }
      case 'diskWiped':
        return isOwn ? `You wiped the disk of ${name} ${when}.` : `The disk of ${name} was wiped ${when}.`;
      case 'partitioned': {
        const [small = []] = entry.data.sides.toSorted((one, other) => one.length - other.length);
        const apart = small.filter((one) => !/^(client|producer)/.test(one));
        const who = them(apart.length > 0 ? apart : small, this.name);
        return `${isOwn ? 'You split the network' : 'The network split'} ${when}: ${who} could no longer reach the others.`;
      }
      case 'linkCut': {
        const [from, to] = [this.name(entry.data.from), this.name(entry.data.to)];
        const way = entry.data.bothWays ? `between ${from} and ${to}` : `from ${from} to ${to}`;
        return isOwn ? `You broke the link ${way} ${when}.` : `The link ${way} broke ${when}.`;
      }
      default:
        return this.run.world.tell(entry)?.text ?? '';
    }
  }
}
