import { findFirstEffect } from '#engine/failures/faults.ts';
import type { Diagnosis, Fix } from '#engine/narration/fix.ts';
import type { Answer } from '#engine/narration/why.ts';
import { plainText } from '#engine/narration/wording.ts';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Harm } from '#engine/simulation/scenarios/harm.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { linkTo } from '#engine/simulation/scenarios/linkPacking.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { toBaseRun } from '#runs/analysis/fixes/findFixes.ts';
import { getAmount, getHarms, type RunSummary, showsHarm, summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { toEvidence } from '#runs/analysis/fixes/toEvidence.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { type Case, getWorld } from './libraryCases.ts';
import { describeAnswer, Laws, type Probe } from './probe.ts';

/* Laws for the answer to “Why?” at the end of a library scenario. They need no labels. */

/** A harm is clearly smaller if this share of it is left, at most. */
const CLEARLY_SMALLER = 0.75;
/** Two amounts are the same within this share. */
const SAME = 0.1;
/** One duration dwarfs another from this factor. */
const DWARFS = 4;
/** Severities. */
const DELAY = 2;
const FAILED_JOBS = 3;
/** The words that are senseless in a mode, written down apart from the product's own tables. */
const FOREIGN_WORDS: readonly { isIn(scenario: Scenario): boolean; readonly words: RegExp }[] = [
  {
    isIn: ({ parameters }) => Number(parameters.nodeCpus) > 0,
    words:
      /health check|probe|periodSeconds|retry|retries|clients?\b|circuit|connection|\bjobs?\b|\bworkers?\b|ALB|Envoy|YARP|HPA/i,
  },
  {
    isIn: ({ parameters }) => parameters.ownership === 'leases',
    words: /max(imum)?.poll|assignor|cooperative|Kafka|static member|session timeout|heartbeat|rebalanc/i,
  },
  { isIn: ({ preset }) => preset === 'cloud-tasks-rate', words: /visibility timeout|fair queue|prefetch/i },
  {
    isIn: ({ preset }) => preset === 'service-fabric-failover',
    words: /etcd|pre-vote|election timeout|check.?quorum/i,
  },
];

function ask(scenario: Scenario, world: World): Answer | undefined {
  const atMicros = msToMicros(scenario.untilMs);
  const answers = explain(scenario, world, { about: { kind: 'run' }, atMicros, knownMicros: atMicros });
  // The third answer would only add an operator's action.
  const [traced, diagnosed] = answers;
  return diagnosed ?? traced;
}

const getShownHarms = (run: RunSummary) => getHarms(run.world, run.scenario).filter((harm) => showsHarm(run, harm));
const isViolated = (run: RunSummary, { invariantIds = [] }: Harm) =>
  invariantIds.some((id) => run.violatedIds.includes(id));
const isSmaller = (harm: Harm, before: RunSummary, after: RunSummary) =>
  getAmount(after, harm) <= CLEARLY_SMALLER * getAmount(before, harm) || !showsHarm(after, harm);
const findHarm = ({ harm: text }: Diagnosis, run: RunSummary): Harm | undefined =>
  getShownHarms(run).find((harm) => text === applyTerms(run.world, `${harm.summarize(getAmount(run, harm))}.`));
const hasSameHarms = (a: RunSummary, b: RunSummary) =>
  a.violatedIds.toSorted().join() === b.violatedIds.toSorted().join() &&
  [...getShownHarms(a), ...getShownHarms(b)].every(
    (harm) =>
      showsHarm(a, harm) === showsHarm(b, harm) &&
      Math.abs(getAmount(a, harm) - getAmount(b, harm)) <= SAME * getAmount(a, harm),
  );

/** The age of the oldest job that is not done at the end. */
function getOldestOpenMs({ recorded, world, scenario }: RunSummary): number {
  const { getJobId, jobDoneKind, jobOutcomeKinds } = getHarmRules(world.id);
  const isOver = ({ kind }: { kind: string }) => kind === jobDoneKind || jobOutcomeKinds.includes(kind);
  const over = new Set(recorded.entries.filter(isOver).map(getJobId));
  const oldest = recorded.entries.find((entry) => getJobId(entry) !== undefined && !over.has(getJobId(entry)));
  return oldest === undefined ? 0 : scenario.untilMs - oldest.atMicros / 1_000;
}

function getTrades({ id }: Fix, run: RunSummary, harm: Harm): readonly string[] {
  const evidence = toEvidence(run);
  return getExplanations(run.world.id).failures.flatMap((failure) =>
    (failure.harms.includes(harm.id) ? (failure.detect(evidence, harm.id)?.fixes ?? []) : []).flatMap((fix) =>
      fix && fix.id === id ? (fix.trades ?? []) : [],
    ),
  );
}

/** A played run, and its answer. */
type Trial = {
  readonly answer: Answer;
  readonly failures: readonly Diagnosis[];
  /** The run as the user saw it, the one that changes are tried on, and the one without the user's actions. */
  readonly seen: RunSummary;
  readonly run: RunSummary;
  readonly untouched: RunSummary;
  readonly added: readonly ScenarioEntry[];
};

function replayWithout(run: RunSummary, entries: readonly ScenarioEntry[]): RunSummary {
  const evidence = toEvidence(run);
  const removed = new Set(entries.map(sortedJson));
  const script = run.scenario.script.filter(
    (entry) => findFirstEffect(entry, evidence) && !removed.has(sortedJson(entry)),
  );
  return summarizeRun({ ...run.scenario, script }, run.world);
}

/** What a cause says about a fault must be what a separate run without that fault shows. */
function checkBlame({ failures, seen, run }: Trial, laws: Laws): void {
  const { faults } = toEvidence(run);
  const lower = (text: string) => applyTerms(run.world, text).toLowerCase();
  for (const diagnosis of failures) {
    const harm = findHarm(diagnosis, seen);
    if (harm === undefined) continue;
    const [, removed = '', claim = ''] = /Without (the .*\{\d+\}): (.*)\.$/.exec(diagnosis.cause) ?? [];
    const isRemoved = (entry: ScenarioEntry) => {
      const fault = faults.find(({ command }) => command === entry);
      if (fault !== undefined) return lower(removed).includes(lower(fault.text));
      const label = run.world.parameters.find(({ name }) => entry.do === 'set' && name === entry.parameter)?.label;
      return lower(removed).includes(lower(`“${label}”`)) && removed.includes(`{${msToMicros(entry.atMs)}}`);
    };
    if (claim !== '') {
      const actual = harm.describe(getAmount(replayWithout(run, run.scenario.script.filter(isRemoved)), harm));
      laws.check('a3 without', !lower(claim).startsWith(lower(actual)) && `it says ${claim}, but a run has ${actual}`);
    }
    // The faults that the "Without" sentence names have just been checked, together.
    const blamed = faults.filter(
      ({ text }) => lower(diagnosis.cause).includes(lower(text)) && !lower(removed).includes(lower(text)),
    );
    if (blamed.length === 0) continue;
    const spared = replayWithout(
      run,
      blamed.map(({ command }) => command),
    );
    laws.check(
      'a1 blame',
      !isSmaller(harm, run, spared) && `${harm.id} is as great without ${plainText(blamed[0]!.text)}`,
    );
    laws.check('a2 set off', diagnosis.cause.includes('set off') && 'a replay can’t show what set a failure off');
  }
}

function checkFirstFix({ failures: [first], seen, run }: Trial, laws: Laws): void {
  const harm = findHarm(first!, seen);
  const [fix] = first!.fixes;
  if (harm === undefined || fix === undefined || fix.outcome === 'notChecked') return;
  const fixed = summarizeRun(fix.scenario, run.world);
  const broken = fixed.violatedIds.filter((id) => !run.violatedIds.includes(id));
  const trades = getTrades(fix, run, harm);
  const raised = getShownHarms(fixed).filter(
    (other) => other.severity >= FAILED_JOBS && !trades.includes(other.id) && isSmaller(other, fixed, run),
  );
  const untold = describeCheckers(run.world, run.scenario.parameters).find(
    ({ id, title }) => broken.includes(id) && !new RegExp(`${title}” is (now )?violated`).test(fix.effect),
  );
  laws.check('c0 fix violates', broken.length > 0 && `${fix.id} violates ${broken}`);
  laws.check('c1 and hides it', untold && `${fix.id} violates ${untold.id}, and does not say so`);
  laws.check('c2 fix harms', raised.length > 0 && `${fix.id} raises ${raised.map(({ id }) => id)}`);
}

function checkOrder({ failures: [first], seen }: Trial, laws: Laws): void {
  const harm = findHarm(first!, seen);
  if (harm === undefined) return;
  const getMs = (other: Harm) => {
    if (other.unit === 'backlog') return getOldestOpenMs(seen);
    return other.unit === 'ms' ? getAmount(seen, other) : 0;
  };
  const isDwarfedBy = (other: Harm) =>
    harm.unit === 'ms' && other.severity >= DELAY && getMs(other) >= DWARFS * getMs(harm);
  const isWaived = harm.id === 'customerOrderKept' && seen.scenario.parameters.key !== 'customer';
  const isWorse = (other: Harm) => {
    if (isWaived) return other.severity >= DELAY;
    // Jobs that pile up are the same incident as a violated wait limit.
    if (isViolated(seen, harm)) return harm.severity <= DELAY && other.severity >= FAILED_JOBS && other.unit === 'jobs';
    return isDwarfedBy(other) || other.severity > Math.max(DELAY, harm.severity);
  };
  const worse = getShownHarms(seen).find((other) => other.id !== harm.id && isWorse(other));
  laws.check('d worst first', worse && `${harm.id} is above ${worse.id}`);
}

/** If the user's actions made a harm, or half as much of it again, the answer has to name one of them. */
function checkActionIsNamed({ answer, failures, seen, run, untouched, added }: Trial, laws: Laws): void {
  const firstId = findHarm(failures[0]!, seen)?.id;
  const isGrave = (harm: Harm) => harm.severity >= FAILED_JOBS || harm.unit === 'backlog' || isViolated(seen, harm);
  const isRaised = (harm: Harm) =>
    !showsHarm(untouched, harm) || 1.5 * getAmount(untouched, harm) <= getAmount(seen, harm);
  const made = getShownHarms(seen).find((harm) => (harm.id === firstId || isGrave(harm)) && isRaised(harm));
  if (made === undefined) return;
  const told = [...answer.steps.map(({ text }) => text), ...failures.map(({ cause }) => cause)].join(' ');
  const evidence = toEvidence(run);
  const times = added.flatMap((entry) => findFirstEffect(entry, evidence)?.atMicros ?? []);
  const isTold = times.some((micros) => told.includes(`{${micros}}`)) || /more faults or changes/.test(told);
  laws.check('g action named', !isTold && `the action that raised ${made.id} is not named`);
}

function checkMode({ failures, seen: { scenario, world } }: Trial, laws: Laws): void {
  for (const { cause, advice, fixes } of failures) {
    for (const fix of fixes) {
      const isHidden = (name: string) => world.isParameterUsed?.(name, fix.scenario.parameters) === false;
      laws.check('f1 hidden setting', Object.keys(fix.changes).find(isHidden));
    }
    const keys = fixes[0]?.vendorKeys.map(({ vendor, key }) => `${vendor} ${key}`) ?? [];
    const text = [cause, advice, fixes[0]?.title, fixes[0]?.description, ...keys].join(' ').replace(/“[^”]*”/g, '');
    for (const { isIn, words } of FOREIGN_WORDS)
      if (isIn(scenario)) laws.check('f2 foreign words', words.exec(text)?.[0]);
  }
}

export function probeLibrary({ played, side, added }: Case): Probe {
  const [scenario, world] = [getSideScenario(played, side), getWorld(played)];
  const laws = new Laws();
  const answer = ask(scenario, world);
  const failures = answer?.failures ?? [];
  const seen = summarizeRun(scenario, world);
  const addedKeys = new Set(added.map(sortedJson));
  const untouched = summarizeRun(
    { ...scenario, script: scenario.script.filter((entry) => !addedKeys.has(sortedJson(entry))) },
    world,
  );
  if (hasSameHarms(seen, untouched) && getShownHarms(seen).length > 0) {
    const before = ask(untouched.scenario, world)?.failures?.[0]?.failure?.id;
    const after = failures[0]?.failure?.id;
    laws.check('b harmless action', before !== after && `${before} became ${after}`);
  }
  if (answer !== undefined && failures.length > 0) {
    const trial = { answer, failures, seen, run: toBaseRun(seen), untouched, added };
    for (const check of [checkBlame, checkFirstFix, checkOrder, checkActionIsNamed, checkMode]) check(trial, laws);
    laws.checkIsNamed(failures[0]!);
  }
  const link = `${linkTo(played, {}, catalogue)}${side === 'second' ? '@second' : ''}`;
  return { link, ...describeAnswer(answer), laws: laws.problems };
}
