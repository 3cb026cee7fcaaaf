import { capitalize } from '#common/utils/text.ts';
import type { StepContext, StepRules } from '#engine/narration/stepRules.ts';
import { isKernelEntry, isKind } from '#engine/simulation/kernel/trace.ts';
import type { Address, Micros, ProcessView, Rule, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { getMachineProcess, isMachineProcess, type KeyFacts } from '#engine/simulation/machines/machineProcess.ts';
import { humanize, listStates } from '#engine/simulation/machines/statechart.ts';
import { getJobNoun, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Sentence, World } from '#engine/simulation/scenarios/types.ts';
import { LOSS_REASONS, listJobIds } from './messageHistory.ts';
import type { Session } from './session.ts';

type FactChange = { readonly label: string; readonly before: KeyFacts[string]; readonly after: KeyFacts[string] };

/** One event of the kernel, and what it did to the process that handled it. */
export type Step = {
  readonly atMicros: Micros;
  readonly entries: readonly TraceEntry[];
  /** A teacher would mention it. Heartbeats, polls and most timers are routine instead. */
  readonly isNotable: boolean;
  /** Never empty. */
  readonly sentences: readonly string[];
  readonly address: Address | undefined;
  /** The processes that decided something, or to which something notable happened. */
  readonly participants: readonly Address[];
  /** What changed among the process's state and key facts. */
  readonly facts: readonly FactChange[];
  /** The kind of message that waits for the disk write that this event began. */
  readonly deferredMessage: string | undefined;
};

export type Decision = { readonly atMicros: Micros; readonly sentences: readonly string[] };

type EntryDescription = { readonly entry: TraceEntry; readonly text: string; readonly isRoutine: boolean };

/** An event right after its replay. Its context is only valid until the next replay. */
type ReplayedEvent = {
  readonly world: World;
  readonly context: StepContext;
  /** The entries to describe, each with the event log's sentence. */
  readonly logged: ReadonlyMap<TraceEntry, Sentence | undefined>;
};

/** The kernel's other entries are faults, commands and timers, which happen to a process. */
const ACTIVE_KERNEL_KINDS = ['messageSent', 'messageDelivered', 'stateEntered'];

type ProcessState = Pick<ProcessView, 'status' | 'state' | 'data'>;

/** A process's view is live, but its data is immutable. */
const copyState = ({ status, state, data }: ProcessView): ProcessState => ({ status, state, data });

/** Many kinds are verbs, such as `received`, which would read as part of the sentence. */
export const formatMessageKind = (kind: string): string => `“${capitalize(kind)}” message`;

/** Replays the nth event, which must have been executed. The frame in view stays valid. */
export function readStep(session: Session, rules: StepRules, event: number): Step {
  const view = session.history().replayerViewAt(event - 1);
  const earlier = new Map(view.addresses().map((address) => [address, copyState(view.process(address)!)]));
  const earlierRules = view.rules();
  const replayed = replayEvent(
    session,
    event,
    (address) => earlier.get(address)?.data,
    () => true,
  );
  const { world, context } = replayed;
  const { entries } = context;
  const described = describeEntries(replayed, rules, earlierRules);
  const notable = described.filter(({ isRoutine }) => !isRoutine);
  const deciders = described.flatMap(({ entry }) => findDecider(entry, rules, context) ?? []);
  const address = entries.find((entry) => view.process(entry.address))?.address;
  const facts = address === undefined ? [] : compareFacts(world, earlier.get(address), view.process(address)!, view);
  return {
    atMicros: view.nowMicros,
    entries,
    isNotable: notable.length > 0,
    sentences: described.length > 0 ? selectSentences(described) : [toSentence(world, describeRoutine(context))],
    address,
    participants: [...new Set([...deciders, ...notable.map(({ entry }) => entry.address)])],
    facts: facts.filter(({ label, before, after }) => before !== after && !rules.counters.includes(label)),
    deferredMessage: address && rules.findDeferredMessage?.(context),
  };
}

/** What a process decided in the nth event, where 0 is the boot. It skips the others' entries, so it's cheaper than `readStep`. */
export function readDecision(
  session: Session,
  rules: StepRules,
  event: number,
  address: Address,
): Decision | undefined {
  const dataBefore =
    event > 0
      ? session
          .history()
          .replayerViewAt(event - 1)
          .process(address)?.data
      : undefined;
  const replayed = replayEvent(
    session,
    event,
    (other) => (other === address ? dataBefore : undefined),
    (entry) => isActive(entry) && (entry.address === address || rules.findRequester?.(entry) === address),
  );
  const { world, context, logged } = replayed;
  if (logged.size === 0) return undefined;
  const decided = describeEntries(replayed, rules).flatMap((description) => {
    const { entry } = description;
    if (findDecider(entry, rules, context) === address) return description;
    const response = entry.address === address ? rules.describeResponse?.(entry, context) : undefined;
    return response === undefined ? [] : { ...description, text: toSentence(world, response) };
  });
  return decided.length > 0 ? { atMicros: decided[0]!.entry.atMicros, sentences: selectSentences(decided) } : undefined;
}

const isActive = (entry: TraceEntry): boolean => !isKernelEntry(entry) || ACTIVE_KERNEL_KINDS.includes(entry.kind);

function findDecider(entry: TraceEntry, rules: StepRules, context: StepContext): Address | undefined {
  if (!isActive(entry) || rules.isPassive(entry, context)) return undefined;
  return rules.findRequester?.(entry) ?? entry.address;
}

function replayEvent(
  session: Session,
  event: number,
  getDataBefore: StepContext['getDataBefore'],
  shouldDescribe: (entry: TraceEntry) => boolean,
): ReplayedEvent {
  const { world, scenario } = session.getState();
  const history = session.history();
  const entries: TraceEntry[] = [];
  const logged = new Map<TraceEntry, Sentence | undefined>();
  history.replay(event - 1, event, (entry, view) => {
    entries.push(entry);
    if (shouldDescribe(entry)) logged.set(entry, world.describeEntry(entry, view));
  });
  const context: StepContext = {
    entries,
    view: history.replayerViewAt(event),
    hasCustomRule: scenario.rule !== undefined,
    getDataBefore,
    name: (address) => withDisplayNames({ processes: world.processes }, address),
  };
  return { world, context, logged };
}

const toSentence = (world: World, text: string): string => `${capitalize(applyTerms(world, text))}.`;

function describeEntries(
  { world, context, logged }: ReplayedEvent,
  rules: StepRules,
  earlierRules: readonly Rule[] = [],
): readonly EntryDescription[] {
  return [...logged].flatMap(([entry, sentence]) => {
    const own =
      rules.describe?.(entry, context) ??
      describeProgramCall(entry, context) ??
      (sentence && describeLoss(entry, getJobNoun(world), rules, context)) ??
      describeRestoredLink(entry, earlierRules, context);
    const decision = own === undefined ? sentence?.text : toSentence(world, own);
    if (decision === undefined) return [];
    const reason = rules.findReason?.(entry, context);
    const text = reason === undefined ? decision : `${decision.slice(0, -1)}, because ${applyTerms(world, reason)}.`;
    // Every heartbeat to a process that is down gets lost.
    const isExpectedLoss =
      isKind(entry, 'messageDropped') && sentence?.level === 'detail' && entry.data.reason !== 'byHand';
    return { entry, text, isRoutine: isExpectedLoss || rules.isRoutine(entry, context) };
  });
}

/** Leaves out the routine ones, unless there are no others. */
function selectSentences(described: readonly EntryDescription[]): readonly string[] {
  const notable = described.filter(({ isRoutine }) => !isRoutine);
  return [...new Set((notable.length > 0 ? notable : described).map(({ text }) => text))];
}

/** As the statechart names it. A learner's program has none, but it borrows the built-in process's states. */
function getStateLabel(
  { processes }: World,
  process: ProcessView,
  state: string,
  parameters: WorldView['parameters'],
): string {
  const description = processes.find(({ kind }) => kind === process.kind);
  const builtIn =
    description && ('process' in description ? description.process : description.selectProcess(parameters));
  const states = builtIn && isMachineProcess(builtIn) ? listStates(builtIn.machine) : [];
  return states.find(({ id }) => id === state)?.label ?? humanize(state.split('.').at(-1)!);
}

function compareFacts(
  world: World,
  earlier: ProcessState | undefined,
  process: ProcessView,
  { parameters }: WorldView,
): readonly FactChange[] {
  const read = ({ status, state, data }: ProcessState): KeyFacts => ({
    State: { up: getStateLabel(world, process, state, parameters), paused: 'frozen', crashed: 'down' }[status],
    ...(data !== undefined && getMachineProcess(process)?.keyFacts(data, parameters)),
  });
  const before = earlier && read(earlier);
  return Object.entries(read(process)).map(([label, after]) => ({ label, before: before?.[label], after }));
}

function describeProgramCall({ kind, address, data }: TraceEntry, { name }: StepContext): string | undefined {
  if (kind !== 'programCalled' || data.name === 'sleep' || data.name === 'log') return undefined;
  return `${name(address)} calls ${data.name}`;
}

function describeLoss(entry: TraceEntry, jobNoun: string, rules: StepRules, { name }: StepContext): string | undefined {
  if (!isKind(entry, 'messageDropped')) return undefined;
  const { message, from, reason } = entry.data;
  const jobs = (rules.listJobIds ?? listJobIds)(message);
  const about = jobs.length === 1 ? ` about ${jobNoun} ${jobs[0]}` : '';
  return `the ${formatMessageKind(message.kind)}${about} from ${name(from)} doesn’t reach ${name(entry.address)}, because ${LOSS_REASONS[reason]}`;
}

/** The entry has only the rule's id, so the event log can't name the link. */
function describeRestoredLink(
  { kind, data }: TraceEntry,
  rules: readonly Rule[],
  { name }: StepContext,
): string | undefined {
  const rule = kind === 'linkMended' ? rules.find(({ id }) => id === data.id) : undefined;
  if (rule?.kind !== 'cut' && rule?.kind !== 'slowLink') return undefined;
  return `the link from ${name(rule.from)} to ${name(rule.to)} works again`;
}

/** For an event that no world has a sentence for. */
function describeRoutine({ entries, name }: StepContext): string {
  const [first] = entries;
  if (first === undefined) return 'no process reacts at this moment';
  const who = name(first.address);
  const sent = entries.find((entry) => isKind(entry, 'messageSent'));
  const sends = sent && `sends “${capitalize(sent.data.message.kind)}”`;
  const andSends = sends ? `, and ${sends}` : '';
  if (isKind(first, 'messageDelivered'))
    return `${who} gets “${capitalize(first.data.message.kind)}” from ${name(first.data.from)}${andSends}`;
  if (first.kind === 'diskSynced') return `${who} has written to its disk${andSends}`;
  if (sends) return `${who} ${sends}`;
  return first.kind === 'timerFired' ? `a timer of ${who} runs out` : humanize(first.kind);
}
