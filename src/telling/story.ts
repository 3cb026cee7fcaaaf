import { areConnected } from '../kernel/network.ts';
import { microsOfMs, msOfMicros } from '../kernel/time.ts';
import { isKind } from '../kernel/trace.ts';
import type { Address, Micros, Rule, TraceEntry, WorldTypes, WorldView } from '../kernel/types.ts';
import { spoken } from '../scenarios/names.ts';
import type { Scenario, ScenarioOf, World } from '../scenarios/types.ts';
import { EntryIndex } from './entryIndex.ts';

/** Messages, timers and the like carry no story of their own: they cause what is worth telling. */
const TRIGGERS: ReadonlySet<string> = new Set([
  ...['messageSent', 'messageDelivered', 'messageDuplicated', 'stateEntered', 'diskSynced', 'diskSyncHeard'],
  ...['timerFired', 'commanded', 'parameterHeard'],
]);
const TRIGGERS_KEPT = 32;

const FAULTS: ReadonlySet<string> = new Set([
  ...['crashed', 'restarted', 'paused', 'resumed', 'skewed', 'slowed'],
  ...['partitioned', 'healed', 'linkCut', 'linkMended'],
]);
/** After this many that nobody chose, one more is no news. */
const FEW_FAULTS = 2;

/** What has happened so far, findable by kind, newest last. Nothing in it is later than `nowMs`. */
export class Story<W extends WorldTypes = WorldTypes> extends EntryIndex<W> {
  nowMs = 0;
  parameters: W['params'];
  /** What the network does to messages now, as the kernel has it. */
  rules: readonly Rule[] = [];
  private readonly triggers: TraceEntry<W>[] = [];
  private readonly triggerOf = new Map<number, TraceEntry<W>>();
  private readonly subjects: readonly string[];
  private readonly scripted: ReadonlySet<Micros>;
  /** Commands that the seed drew, and the faults that they brought: which one it was. */
  private readonly drawn = new Map<number, number>();
  private draws = 0;

  constructor(
    readonly scenario: ScenarioOf<W>,
    readonly world: World,
  ) {
    super();
    this.parameters = scenario.parameters;
    this.subjects = subjectsOf(scenario);
    this.scripted = new Set(scenario.script.map(({ atMs }) => microsOfMs(atMs)));
  }

  hear(entry: TraceEntry<W>): void {
    this.nowMs = msOf(entry);
    if (entry.kind === 'commandGiven' && !this.scripted.has(entry.atMicros)) this.drawn.set(entry.id, ++this.draws);
    // The end of a pause is caused by the pause.
    if (FAULTS.has(entry.kind) && this.drawn.has(entry.causeId))
      this.drawn.set(entry.id, this.drawn.get(entry.causeId)!);
    if (isKind(entry, 'parameterChanged'))
      this.parameters = { ...this.parameters, [entry.data.name]: entry.data.value };
    this.rules = rulesAfter(this.rules, entry);
    if (TRIGGERS.has(entry.kind)) {
      this.triggers.push(entry);
      if (this.triggers.length > TRIGGERS_KEPT) this.triggers.shift();
      return;
    }
    const trigger = this.triggers.findLast(({ id }) => id === entry.causeId);
    if (trigger !== undefined) this.triggerOf.set(entry.id, trigger);
    this.add(entry);
  }

  /** Whether the scenario's question speaks of it by name: "job 4", "server 5". */
  isAskedAbout({ address, data }: TraceEntry): boolean {
    const job = data.itemId ?? data.jobId;
    return this.subjects.includes(address) || (job !== undefined && this.subjects.includes(`job-${job}`));
  }

  /** Whether it is one of many faults that the seed drew. Those that somebody chose are never many. */
  isOneOfMany({ id }: TraceEntry): boolean {
    return (this.drawn.get(id) ?? 0) > FEW_FAULTS;
  }

  /** Whether the run goes as it began: nobody has done anything to it since watching began. */
  isUntouched(): boolean {
    const { opensAtMs = 0 } = this.scenario;
    return this.last('commandGiven', (entry) => msOf(entry) >= opensAtMs) === undefined;
  }

  /** The message or the timer that made a process note this. */
  trigger({ id }: TraceEntry): TraceEntry<W> | undefined {
    return this.triggerOf.get(id);
  }

  body(of: Address): 'up' | 'paused' | 'crashed' {
    const last = this.last(['crashed', 'restarted', 'paused', 'resumed'], ({ address }) => address === of);
    return last?.kind === 'crashed' || last?.kind === 'paused' ? last.kind : 'up';
  }

  /** The sides of the network while it is split. */
  partition(): readonly (readonly Address[])[] | undefined {
    return this.rules.findLast((rule) => rule.kind === 'partition')?.sides;
  }

  /** Whether messages pass between two, in both directions. */
  isConnected(one: Address, other: Address): boolean {
    return areConnected(this.rules, one, other);
  }

  /** Whether what an entry did to the network still holds. */
  isInForce({ data }: TraceEntry): boolean {
    return this.rules.some(({ id }) => id === data.id);
  }

  readonly name = (address: unknown): string => spoken(this.world, String(address));
}

/** A story that is told while the run stands at its last moment: what is so now is read from the processes themselves. */
export class LiveStory<W extends WorldTypes = WorldTypes> extends Story<W> {
  constructor(
    scenario: ScenarioOf<W>,
    world: World,
    readonly view: WorldView<W>,
  ) {
    super(scenario, world);
  }
}

export const msOf = ({ atMicros }: TraceEntry): number => msOfMicros(atMicros);

/** What the question is about: news of it goes first. */
function subjectsOf({ question = '', watch = '' }: Scenario): readonly string[] {
  const named = [...`${question} ${watch}`.matchAll(/\b(job|photo|server|client|coordinator|worker)s? (\d+)/gi)];
  return named.map(([, kind, number]) => `${/photo/i.test(kind!) ? 'job' : kind!.toLowerCase()}-${number}`);
}

/** The network's rules after an entry. The entry of a rule holds all of it. */
function rulesAfter(rules: readonly Rule[], entry: TraceEntry): readonly Rule[] {
  const others = () => rules.filter(({ id }) => id !== entry.data.id);
  if (isKind(entry, 'partitioned')) return [...others(), { ...entry.data, kind: 'partition' }];
  if (isKind(entry, 'linkCut')) return [...others(), { ...entry.data, kind: 'cut' }];
  if (isKind(entry, 'linkSlowed')) return [...others(), { ...entry.data, kind: 'slowLink' }];
  return entry.kind === 'healed' || entry.kind === 'linkMended' ? others() : rules;
}
