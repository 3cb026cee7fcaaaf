import { areConnected } from '../simulation/kernel/network.ts';
import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import { isKind } from '../simulation/kernel/trace.ts';
import type { Address, Micros, Rule, TraceEntry, WorldTypes, WorldView } from '../simulation/kernel/types.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import type { Scenario, ScenarioOf, World } from '../simulation/scenarios/types.ts';
import { EntryIndex } from './entryIndex.ts';

/** Entry kinds such as messages and timers, which are not narrated themselves but cause entries that are. */
const TRIGGERS: ReadonlySet<string> = new Set([
  ...['messageSent', 'messageDelivered', 'messageDuplicated', 'stateEntered', 'diskSynced', 'diskSyncHeard'],
  ...['timerFired', 'commanded', 'parameterHeard'],
]);
const MAX_RECENT_TRIGGERS = 32;

const FAULTS: ReadonlySet<string> = new Set([
  ...['crashed', 'restarted', 'paused', 'resumed', 'skewed', 'slowed'],
  ...['partitioned', 'healed', 'linkCut', 'linkMended'],
]);
/** Random faults beyond this number are not worth a caption. */
const MAX_CAPTIONED_RANDOM_FAULTS = 2;

/** The run so far, indexed by entry kind, for captions. It holds nothing later than `nowMs`. */
export class Story<W extends WorldTypes = WorldTypes> extends EntryIndex<W> {
  nowMs = 0;
  parameters: W['params'];
  /** The current network rules, mirroring the kernel's. */
  rules: readonly Rule[] = [];
  private readonly recentTriggers: TraceEntry<W>[] = [];
  private readonly triggerByEntryId = new Map<number, TraceEntry<W>>();
  private readonly questionSubjects: readonly string[];
  private readonly scriptedTimes: ReadonlySet<Micros>;
  /** Maps the entry ids of random commands, and of the faults they caused, to the command's ordinal. */
  private readonly randomFaultOrdinals = new Map<number, number>();
  private randomFaultCount = 0;

  constructor(
    readonly scenario: ScenarioOf<W>,
    readonly world: World,
  ) {
    super();
    this.parameters = scenario.parameters;
    this.questionSubjects = findSubjects(scenario);
    this.scriptedTimes = new Set(scenario.script.map(({ atMs }) => msToMicros(atMs)));
  }

  /** Adds the next trace entry. */
  addEntry(entry: TraceEntry<W>): void {
    this.nowMs = getEntryMs(entry);
    if (entry.kind === 'commandGiven' && !this.scriptedTimes.has(entry.atMicros))
      this.randomFaultOrdinals.set(entry.id, ++this.randomFaultCount);
    // A resume is caused by its pause, so it inherits the ordinal.
    if (FAULTS.has(entry.kind) && this.randomFaultOrdinals.has(entry.causeId))
      this.randomFaultOrdinals.set(entry.id, this.randomFaultOrdinals.get(entry.causeId)!);
    if (isKind(entry, 'parameterChanged'))
      this.parameters = { ...this.parameters, [entry.data.name]: entry.data.value };
    this.rules = rulesAfter(this.rules, entry);
    if (TRIGGERS.has(entry.kind)) {
      this.recentTriggers.push(entry);
      if (this.recentTriggers.length > MAX_RECENT_TRIGGERS) this.recentTriggers.shift();
      return;
    }
    const trigger = this.recentTriggers.findLast(({ id }) => id === entry.causeId);
    if (trigger !== undefined) this.triggerByEntryId.set(entry.id, trigger);
    this.add(entry);
  }

  /** Whether the scenario's question names this entry's job or process: "job 4", "server 5". */
  isNamedInQuestion({ address, data }: TraceEntry): boolean {
    const job = data.itemId ?? data.jobId;
    return (
      this.questionSubjects.includes(address) || (job !== undefined && this.questionSubjects.includes(`job-${job}`))
    );
  }

  /** Whether this is a random fault beyond the first few. Scripted faults never are. */
  isExcessRandomFault({ id }: TraceEntry): boolean {
    return (this.randomFaultOrdinals.get(id) ?? 0) > MAX_CAPTIONED_RANDOM_FAULTS;
  }

  /** Whether no command has been issued since the scenario's opening time. */
  isUntouched(): boolean {
    const { opensAtMs = 0 } = this.scenario;
    return this.last('commandGiven', (entry) => getEntryMs(entry) >= opensAtMs) === undefined;
  }

  /** The message or timer that caused this entry. */
  trigger({ id }: TraceEntry): TraceEntry<W> | undefined {
    return this.triggerByEntryId.get(id);
  }

  /** A process's current status. */
  getStatus(target: Address): 'up' | 'paused' | 'crashed' {
    const last = this.last(['crashed', 'restarted', 'paused', 'resumed'], ({ address }) => address === target);
    return last?.kind === 'crashed' || last?.kind === 'paused' ? last.kind : 'up';
  }

  /** The sides of the current partition, if any. */
  partition(): readonly (readonly Address[])[] | undefined {
    return this.rules.findLast((rule) => rule.kind === 'partition')?.sides;
  }

  /** Whether messages can pass in both directions. */
  isConnected(a: Address, b: Address): boolean {
    return areConnected(this.rules, a, b);
  }

  /** Whether the network rule that an entry created is still active. */
  isNetworkRuleActive({ data }: TraceEntry): boolean {
    return this.rules.some(({ id }) => id === data.id);
  }

  readonly name = (address: unknown): string => withDisplayNames(this.world, String(address));
}

/** A story with access to the simulation's current view, so that current state can be read from the processes. */
export class LiveStory<W extends WorldTypes = WorldTypes> extends Story<W> {
  constructor(
    scenario: ScenarioOf<W>,
    world: World,
    readonly view: WorldView<W>,
  ) {
    super(scenario, world);
  }
}

export const getEntryMs = ({ atMicros }: TraceEntry): number => microsToMs(atMicros);

/** The jobs and processes that the question names. Captions about them have priority. */
function findSubjects({ question = '', watch = '' }: Scenario): readonly string[] {
  const named = [...`${question} ${watch}`.matchAll(/\b(job|photo|server|client|coordinator|worker)s? (\d+)/gi)];
  return named.map(([, kind, number]) => `${/photo/i.test(kind!) ? 'job' : kind!.toLowerCase()}-${number}`);
}

/** The network rules after an entry. An entry that creates a rule contains the whole rule. */
function rulesAfter(rules: readonly Rule[], entry: TraceEntry): readonly Rule[] {
  const others = () => rules.filter(({ id }) => id !== entry.data.id);
  if (isKind(entry, 'partitioned')) return [...others(), { ...entry.data, kind: 'partition' }];
  if (isKind(entry, 'linkCut')) return [...others(), { ...entry.data, kind: 'cut' }];
  if (isKind(entry, 'linkSlowed')) return [...others(), { ...entry.data, kind: 'slowLink' }];
  return entry.kind === 'healed' || entry.kind === 'linkMended' ? others() : rules;
}
