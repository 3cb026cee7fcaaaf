import { greatest } from 'd3-array';
import type { ViolationWindow } from '../../simulation/invariants/checker.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Evidence } from './evidence.ts';
import type { ResultFact, WorldFacts } from './fact.ts';
import { FAULT_KINDS } from './faultFacts.ts';

export type ResultRun = {
  /** Names the run where there are two. */
  readonly label?: string;
  readonly facts: readonly ResultFact[];
  /** The moment up to which `facts` were read: the playhead, or the verdict's moment of a `before` run. */
  readonly untilMicros: Micros;
  /** Lanes and the ledger mark it, whatever the evidence is. */
  readonly violation?: ViolationWindow;
};

/** A run, reduced to the facts that the evidence asks for. */
export type FactSelection = ResultRun & {
  readonly highlighted: ReadonlySet<ResultFact>;
  /** The fact that must be in view. Without one, the drawing follows the playhead. */
  readonly focus: ResultFact | undefined;
};

export const getEnd = ({ fromMicros, toMicros = fromMicros }: ResultFact): Micros => toMicros;

export const isTotal = ({ shape }: ResultFact): boolean => shape === 'total';

const concernsAll = ({ process, job, episode, value }: ResultFact): boolean =>
  process === undefined && job === undefined && episode === undefined && value === undefined;

export const isBackground = (fact: ResultFact): boolean => concernsAll(fact) && !isTotal(fact);

export const isRunTotal = (fact: ResultFact): boolean => concernsAll(fact) && isTotal(fact);

/** The latest of the most severe facts. */
export const findWorst = (facts: readonly ResultFact[]): ResultFact | undefined =>
  greatest(facts.filter(({ severity }) => severity !== undefined).reverse(), ({ severity }) => severity);

/** For a run without evidence: lanes around its worst fact, or else around the playhead. */
export function getDefaultEvidence({ defaultKinds, spanMs }: WorldFacts, worst: ResultFact | undefined): Evidence {
  const rows = worst?.job === undefined ? 'process' : 'job';
  return {
    form: 'lanes',
    rows,
    kinds: [...FAULT_KINDS, ...defaultKinds[rows], ...(worst ? [worst.kind] : [])],
    title: getNeutralTitle({ form: 'lanes', rows }),
    ...(worst && { point: worst.kind }),
    ...(rows === 'process' && { lastMs: spanMs }),
  };
}

/** A headline that claims nothing. */
export function getNeutralTitle(evidence: { readonly form: Evidence['form']; readonly rows?: string }): string {
  return evidence.rows === 'job' ? 'What has happened to each job' : 'What has happened so far';
}

export function select(run: ResultRun, evidence: Evidence, isDecided: boolean): FactSelection {
  const { kinds, point } = evidence;
  const oneJob = 'oneJob' in evidence;
  const pointed = run.facts.filter(({ kind }) => kind === point);
  const fallbackKinds = isDecided && pointed.length === 0 ? (evidence.fallbackKinds ?? []) : [];
  const isFallback = ({ kind }: ResultFact) => fallbackKinds.includes(kind);
  const ofKinds = run.facts.filter((fact) => fact.kind === point || kinds.includes(fact.kind) || isFallback(fact));
  const otherFocus = isDecided ? (findWorst(ofKinds) ?? ofKinds.findLast(isFallback)) : undefined;
  const focus = findWorst(pointed) ?? pointed.at(-1) ?? otherFocus;
  const job = focus?.job ?? ofKinds.findLast((fact) => fact.job !== undefined)?.job;
  const facts = oneJob ? ofKinds.filter((fact) => fact.job === undefined || fact.job === job) : ofKinds;
  return { ...run, facts, focus, highlighted: new Set(pointed) };
}

/** The `count` items of the lowest cost, in their original order. Later items win a tie. */
export function keepCheapest<T>(items: readonly T[], count: number, getCost: (item: T, index: number) => number): T[] {
  return items
    .map((item, index) => ({ item, index, cost: getCost(item, index) }))
    .sort((a, b) => a.cost - b.cost || b.index - a.index)
    .slice(0, count)
    .sort((a, b) => a.index - b.index)
    .map(({ item }) => item);
}
