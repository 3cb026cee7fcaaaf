import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import type {
  Address,
  Json,
  Micros,
  ProcessView,
  Rule,
  TraceEntry,
  WorldView,
} from '#engine/simulation/kernel/types.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { formatReason } from '#worlds/work-queue/model/protocol/formatReason.ts';
import { DURATION_PATTERN, isRoundingOf } from './durations.ts';

/* Helpers for parsing the text of a "Why?" answer and verifying it against the processes and the trace. */

/** The kernel's state and trace of a run, up to one instant. */
export type RunSoFar = {
  readonly view: WorldView;
  readonly entries: readonly TraceEntry[];
  readonly simulation: Simulation;
  readonly world: string;
  readonly initialParameters: Scenario['parameters'];
  /** "worker 1" → `worker-1`. */
  readonly byName: ReadonlyMap<string, Address>;
};

export function runUpTo(scenario: Scenario, world: World, atMicros: Micros): RunSoFar {
  const entries: TraceEntry[] = [];
  const simulation = startRun(scenario, world, { onEntry: (entry) => entries.push(entry) });
  simulation.runUntil(atMicros);
  const addresses = new Set([...simulation.view.addresses(), ...entries.map(({ address }) => address)]);
  const byName = new Map([...addresses].map((address) => [withDisplayNames(world, address).toLowerCase(), address]));
  return {
    entries,
    view: simulation.view,
    simulation,
    byName,
    world: world.id,
    initialParameters: scenario.parameters,
  };
}

/** The addresses mentioned in a text such as "Servers 2 and 3 and the queue". */
export function parseAddresses(words: string, { byName }: RunSoFar): readonly Address[] {
  const found: Address[] = [];
  const rest = words
    .toLowerCase()
    .replace(/\b([a-z]+)s ((?:\d+(?:, | and )?)+)/g, (_, kind: string, numbers: string) => {
      // Several app servers are just “servers”.
      for (const number of numbers.match(/\d+/g)!)
        found.push(byName.get(`${kind} ${number}`) ?? byName.get(`app ${kind} ${number}`) ?? `${kind}?${number}`);
      return '';
    });
  for (const [name, address] of byName) if (new RegExp(`\\b${name}(?!\\d)`).test(rest)) found.push(address);
  return found;
}

export const everyMentioned = (who: string, run: RunSoFar, condition: (address: Address) => boolean): boolean => {
  const all = parseAddresses(who, run);
  return all.length > 0 && all.every(condition);
};

export const getEntryJobId = ({ data }: TraceEntry): number => (data.itemId ?? data.jobId) as number;

/** A run, plus what is needed to resolve "it" in an answer. */
export type AnswerContext = RunSoFar & {
  /** The processes that the question mentions. */
  readonly asked: readonly Address[];
  /** All jobs that the question or the answer mentions. */
  readonly jobs: readonly number[];
};

const extractNumbers = (words: string): readonly number[] => (words.match(/\d+/g) ?? []).map(Number);

export const createAnswerContext = (question: string, texts: readonly string[], run: RunSoFar): AnswerContext => ({
  ...run,
  asked: parseAddresses(question, run),
  jobs: [question, ...texts].flatMap((text) =>
    [...text.matchAll(/\bjobs? (\d+(?:(?:, | and )\d+)*)/gi)].flatMap(([, list]) => extractNumbers(list!)),
  ),
});

/** The values captured by a pattern's placeholders. */
export type PatternGroups = { readonly [placeholder: string]: string | undefined };
export type SentenceVerifier = readonly [words: RegExp, isSo: (context: AnswerContext, ...groups: string[]) => boolean];

/** The sentences of a world's answers. `general` ones explain how the world works, regardless of the run. */
export type Vocabulary = { readonly readings: readonly SentenceVerifier[]; readonly general: readonly RegExp[] };

export const WHO = String.raw`\b((?!which|had)(?:[Tt]he )?(?:[A-Z]?[a-z-]+ )*?[A-Z]?[a-z-]+(?: \d+(?:(?:, | and )\d+)*)?)`;
export const AT = String.raw`at \{(\d+)\}`;
export const regexVerifier = (words: string, condition: SentenceVerifier[1]): SentenceVerifier => [
  new RegExp(words, 'g'),
  condition,
];

const LIST = String.raw`\d+(?:(?:, | and )\d+)*`;
const PROCESS_NAME = `(?:[A-Z]?[a-z]+ ${LIST}(?: and [a-z]+ ${LIST})*|[Tt]he (?:queue|dead-letter queue|result store|photo store|job board|lock service|load balancer|clients|album|storage|broker|coordinator|producer|database|web app|relay|worker)|[Ss]torage)`;

const PLACEHOLDERS: { readonly [placeholder: string]: string } = {
  who: `(?<who>${PROCESS_NAME})`,
  other: `(?<other>${PROCESS_NAME})`,
  job: `(?:[Jj]ob (?<job>\\d+)|[Ii]t|the job)`,
  jobs: `(?<jobs>[Jj]obs? ${LIST}|\\d+ jobs)`,
  at: String.raw`(?:at|since|[Ff]rom) \{(?<at>\d+)\}`,
  n: String.raw`(?<n>\d+)`,
  m: String.raw`(?<m>\d+)`,
  times: String.raw`(?<times>once|twice|\d+ times)`,
  span: `(?<span>${DURATION_PATTERN})`,
  length: `(?<length>${DURATION_PATTERN})`,
  term: String.raw`(?<term>\d+)`,
  words: '(?<words>[^{}]+?)',
};

/**
 * Creates a verifier from a pattern with placeholders, such as `{who} created {job} {at}`. `condition` is a predicate,
 * or entry kinds of which the trace must have a matching entry.
 */
export function templateVerifier(
  pattern: string,
  condition: string | readonly string[] | ((context: AnswerContext, captured: PatternGroups) => unknown),
): SentenceVerifier {
  const words = pattern.replace(/\{([a-z]+)\}/g, (_, placeholder: string) => PLACEHOLDERS[placeholder]!);
  const check =
    typeof condition === 'function'
      ? condition
      : (context: AnswerContext, captured: PatternGroups) =>
          findMatchingEntries(condition, context, captured).length > 0;
  return [new RegExp(words, 'g'), (context, ...groups) => Boolean(check(context, groups.at(-1) as never))];
}

/** The entries of these kinds that match the captured process, job, time and text. */
export function findMatchingEntries(
  kinds: string | readonly string[],
  context: AnswerContext,
  captured: PatternGroups = {},
): readonly TraceEntry[] {
  const { who, other, job, at, words } = captured;
  const named = [who, other].flatMap((one) => (one === undefined ? [] : parseAddresses(one, context)));
  const isAbout = (entry: TraceEntry) =>
    job !== undefined
      ? getEntryJobId(entry) === Number(job)
      : context.jobs.length === 0 || getEntryJobId(entry) === undefined || context.jobs.includes(getEntryJobId(entry));
  return context.entries.filter(
    (one) =>
      kinds.includes(one.kind) &&
      (at === undefined || one.atMicros === Number(at)) &&
      isAbout(one) &&
      (words === undefined || [...Object.values(one.data), formatReason(String(one.data.reason))].includes(words)) &&
      named.every((address) => [one.address, ...Object.values(one.data)].includes(address as Json)),
  );
}

/** Whether a duration such as "4.84 s" or "9 min 42 s" equals `micros`, allowing for rounding. */
export const matchesDuration = (span: string | undefined, micros: Micros): boolean =>
  isRoundingOf(span!, micros / 1_000);

/** Whether a phrase such as "Jobs 2 and 3" or "7 jobs" describes exactly these ids. */
export function matchesJobs(words: string | undefined, ids: Iterable<number>): boolean {
  const all = new Set(ids);
  const numbers = extractNumbers(words!);
  if (/^\d/.test(words!)) return all.size === numbers[0];
  return all.size === numbers.length && numbers.every((one) => all.has(one));
}

export const parseTimes = (times: string | undefined): number =>
  times === 'once' ? 1 : times === 'twice' ? 2 : Number.parseInt(times!, 10);

/** A process's in-memory state, or its disk if it is down. */
export function getProcessState<T>(address: Address | undefined, { view }: RunSoFar): T {
  const { data, disk } = view.process(address!) ?? ({} as Partial<ProcessView>);
  return (data ?? disk ?? {}) as T;
}

const passes = (rule: Rule, from: Address, to: Address): boolean => {
  if (rule.kind === 'cut')
    return !((rule.from === from && rule.to === to) || (rule.bothWays && rule.from === to && rule.to === from));
  if (rule.kind !== 'partition') return true;
  const [here, there] = [from, to].map((one) => rule.sides.findIndex((side) => side.includes(one)));
  return here === -1 || there === -1 || here === there;
};

export const canTalk = (one: Address, other: Address, view: WorldView): boolean =>
  view.rules().every((rule) => passes(rule, one, other) && passes(rule, other, one));
