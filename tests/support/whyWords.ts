import { startRun } from '../../src/analysis/run.ts';
import type { Simulation } from '../../src/simulation/kernel/simulation.ts';
import type {
  Address,
  Json,
  Micros,
  ProcessView,
  Rule,
  TraceEntry,
  WorldView,
} from '../../src/simulation/kernel/types.ts';
import { withDisplayNames } from '../../src/simulation/scenarios/names.ts';
import type { Scenario, World } from '../../src/simulation/scenarios/types.ts';

/* The words of an answer to "why?", and how they are held against the processes and the trace. */

/** A run up to a moment, as the kernel has it. */
export type Now = {
  readonly view: WorldView;
  readonly entries: readonly TraceEntry[];
  readonly simulation: Simulation;
  readonly world: string;
  /** "worker 1" → `worker-1`. */
  readonly byName: ReadonlyMap<string, Address>;
};

export function runTo(scenario: Scenario, world: World, atMicros: Micros): Now {
  const entries: TraceEntry[] = [];
  const simulation = startRun(scenario, world, { onEntry: (entry) => entries.push(entry) });
  simulation.runUntil(atMicros);
  const addresses = new Set([...simulation.view.addresses(), ...entries.map(({ address }) => address)]);
  const byName = new Map([...addresses].map((address) => [withDisplayNames(world, address).toLowerCase(), address]));
  return { entries, view: simulation.view, simulation, byName, world: world.id };
}

/** "Servers 2 and 3 and the queue" → their addresses. */
export function whoIn(words: string, { byName }: Now): readonly Address[] {
  const found: Address[] = [];
  const rest = words
    .toLowerCase()
    .replace(/\b([a-z]+)s ((?:\d+(?:, | and )?)+)/g, (_, kind: string, numbers: string) => {
      for (const number of numbers.match(/\d+/g)!) found.push(byName.get(`${kind} ${number}`) ?? `${kind}?${number}`);
      return '';
    });
  for (const [name, address] of byName) if (new RegExp(`\\b${name}(?!\\d)`).test(rest)) found.push(address);
  return found;
}

export const everyone = (who: string, now: Now, isSo: (address: Address) => boolean): boolean => {
  const all = whoIn(who, now);
  return all.length > 0 && all.every(isSo);
};

export const numberOfJob = ({ data }: TraceEntry): number => (data.itemId ?? data.jobId) as number;

/** An answer, as far as its sentences speak of "it". */
export type Told = Now & {
  /** Whom the question names. */
  readonly asked: readonly Address[];
  /** All jobs that the answer names. */
  readonly jobs: readonly number[];
};

const numbersIn = (words: string): readonly number[] => (words.match(/\d+/g) ?? []).map(Number);

export const toldOf = (question: string, texts: readonly string[], now: Now): Told => ({
  ...now,
  asked: whoIn(question, now),
  jobs: [question, ...texts].flatMap((text) =>
    [...text.matchAll(/\bjobs? (\d+(?:(?:, | and )\d+)*)/gi)].flatMap(([, list]) => numbersIn(list!)),
  ),
});

/** What the places in a pattern hold. */
export type Said = { readonly [place: string]: string | undefined };
export type Reading = readonly [words: RegExp, isSo: (told: Told, ...groups: string[]) => boolean];

/** What a world's answers say. `general`: how things work there, whatever happens in a run. */
export type Vocabulary = { readonly readings: readonly Reading[]; readonly general: readonly RegExp[] };

export const WHO = String.raw`\b((?!which|had)(?:[Tt]he )?(?:[A-Z]?[a-z-]+ )*?[A-Z]?[a-z-]+(?: \d+(?:(?:, | and )\d+)*)?)`;
export const AT = String.raw`at \{(\d+)\}`;
export const reading = (words: string, isSo: Reading[1]): Reading => [new RegExp(words, 'g'), isSo];

const LIST = String.raw`\d+(?:(?:, | and )\d+)*`;
const SOMEBODY = `(?:[A-Z]?[a-z]+ ${LIST}(?: and [a-z]+ ${LIST})*|[Tt]he (?:queue|dead-letter queue|result store|photo store|job board|lock service|dispatcher|clients|album)|[Ss]torage)`;
const PLACES: { readonly [place: string]: string } = {
  who: `(?<who>${SOMEBODY})`,
  other: `(?<other>${SOMEBODY})`,
  job: `(?:[Jj]ob (?<job>\\d+)|[Ii]t|the job)`,
  jobs: `(?<jobs>[Jj]obs? ${LIST}|\\d+ jobs)`,
  at: String.raw`(?:at|since|[Ff]rom) \{(?<at>\d+)\}`,
  n: String.raw`(?<n>\d+)`,
  m: String.raw`(?<m>\d+)`,
  times: String.raw`(?<times>once|twice|\d+ times)`,
  span: String.raw`(?<span>[\d.]+ (?:ms|seconds?|hours?))`,
  length: String.raw`(?<length>[\d.]+ (?:ms|seconds?|hours?))`,
  term: String.raw`(?<term>\d+)`,
  words: '(?<words>[^{}]+?)',
};

/** A pattern with places, `{who} created {job} {at}`, and what must be so; or the kinds of entry of which one must say it. */
export function says(
  pattern: string,
  isSo: string | readonly string[] | ((told: Told, said: Said) => unknown),
): Reading {
  const words = pattern.replace(/\{([a-z]+)\}/g, (_, place: string) => PLACES[place]!);
  const check = typeof isSo === 'function' ? isSo : (told: Told, said: Said) => noted(isSo, told, said).length > 0;
  return [new RegExp(words, 'g'), (told, ...groups) => Boolean(check(told, groups.at(-1) as never))];
}

/** The entries of these kinds that fit what was said: who, which job, when, and in which words. */
export function noted(kinds: string | readonly string[], told: Told, said: Said = {}): readonly TraceEntry[] {
  const { who, other, job, at, words } = said;
  const named = [who, other].flatMap((one) => (one === undefined ? [] : whoIn(one, told)));
  const isAbout = (entry: TraceEntry) =>
    job !== undefined
      ? numberOfJob(entry) === Number(job)
      : told.jobs.length === 0 || numberOfJob(entry) === undefined || told.jobs.includes(numberOfJob(entry));
  return told.entries.filter(
    (one) =>
      kinds.includes(one.kind) &&
      (at === undefined || one.atMicros === Number(at)) &&
      isAbout(one) &&
      (words === undefined || Object.values(one.data).includes(words)) &&
      named.every((somebody) => [one.address, ...Object.values(one.data)].includes(somebody as Json)),
  );
}

/** "4.8 seconds" is how long it was, but for rounding. */
export function lasts(span: string | undefined, micros: Micros): boolean {
  const [, number, unit] = /([\d.]+) (ms|second|hour)/.exec(span!)!;
  const each = { ms: 1_000, second: 1_000_000, hour: 3_600_000_000 }[unit!]!;
  return Math.abs(Number(number) * each - micros) <= (unit === 'second' ? 0.051 : 0.51) * each;
}

/** "Jobs 2 and 3", or "7 jobs", are these. */
export function areJobs(words: string | undefined, ids: Iterable<number>): boolean {
  const all = new Set(ids);
  const numbers = numbersIn(words!);
  if (/^\d/.test(words!)) return all.size === numbers[0];
  return all.size === numbers.length && numbers.every((one) => all.has(one));
}

export const count = (times: string | undefined): number =>
  times === 'once' ? 1 : times === 'twice' ? 2 : Number.parseInt(times!, 10);

/** What a process has in mind; of one that is down, what its disk has kept. */
export function mindOf<T>(address: Address | undefined, { view }: Now): T {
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
