import type { Diagnosis, Fix, NamedFailure, RejectedFix } from '#engine/narration/fix.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { type Harm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import { offersFix } from '#engine/simulation/scenarios/services.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Service } from '#engine/simulation/scenarios/types.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { failureNames } from '#worlds/registry/failureNames.prepared.ts';
import { describeChanges, describeTrial, describeUnchanged } from './describeFix.ts';
import { detect, findMatches, type Match } from './matches.ts';
import { findOnsetMs } from './onset.ts';
import { describeLogMismatch } from './simulatedLog.ts';
import { findViolatedId, getHarms, type RunSummary, rankHarms, showsHarm } from './summary.ts';
import { describeLateSwitches } from './suspects.ts';
import type { Baseline, Target } from './trial.ts';
import { describeRemoval, describeTriggers, findPreconditions, findTriggers, findUnnamed } from './trigger.ts';
import { awaitsJob, isComplete, isInconclusive, isWorking, type TriedFix, tryFixes } from './tryFixes.ts';

export const MAX_SHOWN_FIXES = 3;
/** Lost, duplicated and failed jobs have at least this severity. */
const MIN_SECOND_SEVERITY = SEVERITY.failedJobs;

const NO_STANDARD_FIX = 'Lockstep doesn’t know a standard fix for this.';
const ONLY_PRESENT =
  'That is true of this run, but the usual fixes don’t help here, so the cause may be something else.';

export type DiagnosisQuery = Target & {
  /** The run as far as the question knows it. Failures are detected in it. */
  readonly known: RunSummary;
  /** Fixes are replayed against the whole run, so that they can't just delay the harm. */
  readonly whole: RunSummary;
  /** The harm and its size, as the user has seen it. */
  readonly summary: string;
};

export const toUndiagnosed = (world: string, harm: string, cause: string): Diagnosis => ({
  world,
  failure: undefined,
  isOnlyPresent: false,
  harm,
  cause,
  advice: undefined,
  fixes: [],
  foldedFixes: [],
  rejectedFixes: [],
});

/** Names the failure behind one harm, and verifies its fixes. The README has the rules. */
export const diagnoseHarm = (query: DiagnosisQuery): Pick<Examination, 'diagnosis' | 'unnamed' | 'hasTrigger'> =>
  examine(query);

/** Like `diagnoseHarm`, followed by up to two other harms of the run. `seen` is the run that the user watched. */
export function diagnoseRun(
  query: DiagnosisQuery,
  seen: RunSummary,
  summarize: (harm: Harm) => string,
): readonly Diagnosis[] {
  const examineHarm = (harm: Harm) => examine({ ...query, harm, summary: summarize(harm) });
  const first = examine(query);
  const second = findSecondFailure(query, first, examineHarm);
  const told = second ? [first, second] : [first];
  const last = findUntoldHarm(query.known, told, examineHarm);
  const examined = last ? [...told, last] : told;
  const caveats = getHarms(query.known.world, query.known.scenario)
    .filter((harm) => harm.caveat !== undefined && showsHarm(query.known, harm))
    .filter(({ id }) => !examined.some(({ harm }) => harm.id === id))
    .map((harm) => applyTerms(query.known.world, `${summarize(harm)} ${harm.caveat}`.trim()));
  const isSamePeriod = seen.scenario.untilMs === query.whole.scenario.untilMs;
  const mismatch = describeLogMismatch(query.harm, seen, isSamePeriod ? query.whole : query.known);
  const cause = [first.diagnosis.cause, ...mismatch, ...caveats].join(' ');
  return [{ ...first.diagnosis, cause }, ...examined.slice(1).map(({ diagnosis }) => diagnosis)];
}

type Examination = ReturnType<typeof examine>;
type ExamineHarm = (harm: Harm) => Examination;

/** Another specific failure with a fix, if the first has no fix, or if that leaves wrong or failed jobs. */
function findSecondFailure({ known, whole }: DiagnosisQuery, first: Examination, examineHarm: ExamineHarm) {
  const { matches, firstFix } = first;
  const fixed = firstFix && ('run' in firstFix.trial ? firstFix.trial.run : whole);
  const outlastsFix = (harm: Harm) =>
    fixed === undefined || (harm.severity >= MIN_SECOND_SEVERITY && showsHarm(fixed, harm));
  const isLeft = (harm: Harm) =>
    harm.id !== first.harm.id && !harm.isWaived && showsHarm(known, harm) && outlastsFix(harm);
  const isNew = (match: Match | undefined) =>
    match !== undefined && !match.failure.isGeneral && !matches.some(({ failure }) => failure === match.failure);
  const harm = getHarms(known.world, known.scenario).find(
    (other) => isLeft(other) && isNew(detect({ run: known, harm: other })[0]),
  );
  const second = harm && examineHarm(harm);
  return second?.firstFix !== undefined && isNew(second.match) ? second : undefined;
}

/** The worst grave harm that came from a fault or a change that the answer has not named yet. */
function findUntoldHarm(known: RunSummary, told: readonly Examination[], examineHarm: ExamineHarm) {
  const text = told.map(({ diagnosis }) => diagnosis.cause).join(' ');
  const isTold = ({ id }: Harm) => told.some(({ harm }) => harm.id === id);
  // A stop that prepared a told action is expected to delay jobs.
  const expected = told.flatMap(({ preconditions }) => preconditions);
  const hasUnnamedTrigger = (harm: Harm) =>
    findUnnamed(findTriggers({ run: known, harm }), text).some(
      (trigger) => !['ms', 'backlog'].includes(harm.unit) || !expected.includes(trigger),
    );
  const harm = rankHarms(known).find((other) => !isTold(other) && isGrave(other, known) && hasUnnamedTrigger(other));
  const last = harm && examineHarm(harm);
  if (last === undefined || last.diagnosis.isOnlyPresent) return undefined;
  const isRepeat = last.match !== undefined && told.some(({ match }) => match?.failure === last.match?.failure);
  return isRepeat ? undefined : last;
}

/** Wrong data, failed or stuck jobs, or a violated guarantee. */
const isGrave = (harm: Harm, run: RunSummary): boolean =>
  !harm.isWaived &&
  (harm.severity >= MIN_SECOND_SEVERITY || harm.unit === 'backlog' || findViolatedId(run, harm) !== undefined);

function examine({ known, whole, harm, focus, summary }: DiagnosisQuery) {
  const soFar = { run: known, harm, focus };
  const baseline = { run: whole, harm, focus };
  const onsetMs = findOnsetMs(soFar);
  const { matches, triggers } = findMatches(soFar, onsetMs);
  const { tried, advised } = tryFixes(matches, baseline, onsetMs, findViolatedId(known, harm) !== undefined);
  // Advice is worth more than a fix for a job that outlasts the run, and a verified fix more than an unchecked one.
  // One that reduces the asked harm comes before one that reduces another.
  const working = tried
    .filter((fix) => isWorking(fix) && !(advised && awaitsJob(fix)))
    .toSorted((a, b) => Number(isInconclusive(a)) - Number(isInconclusive(b)) || Number(!!a.proxy) - Number(!!b.proxy));
  // A failure can be present without being the cause. The cause is the first one whose fix works.
  const match = working[0]?.match ?? advised ?? matches[0];
  // A cloud service doesn't change the cause, so its fixes are selected only now.
  const service = known.world.getService?.(known.scenario.parameters);
  const offered = working.filter(({ id }) => offersFix(service, id));
  // A partial fix is shown only for the cause, and only before the first complete one.
  const shown = offered
    .filter((fix, index) => isComplete(fix) || (fix.match === match && !offered.slice(0, index).some(isComplete)))
    .slice(0, MAX_SHOWN_FIXES);
  const isOnlyPresent = match !== undefined && working.length === 0 && match.advice === undefined;
  const usualAdvice = shown.length === 0 ? match?.advice : match?.adviceWithFixes;
  const withheld = shown.length === 0 ? working[0] : undefined;
  const advice = service && withheld ? adviseWithoutFix(withheld, service, known) : usualAdvice;
  const preconditions = findPreconditions(soFar, triggers, match?.cause ?? '');
  const blamed = triggers.filter((trigger) => !preconditions.includes(trigger));
  const withoutFailure = [...describeTriggers(triggers), NO_STANDARD_FIX];
  const sentences = match
    ? [
        match.cause,
        ...describeLateSwitches(known, getFixSettings(match), onsetMs, match.cause),
        ...describeRemoval(soFar, blamed, match.cause),
        ...(isOnlyPresent ? [ONLY_PRESENT] : []),
      ]
    : withoutFailure;
  const { world } = known;
  const diagnosis: Diagnosis = {
    world: world.id,
    failure: match && describeFailure(match, known),
    isOnlyPresent,
    harm: applyTerms(world, summary),
    cause: applyTerms(world, sentences.join(' ')),
    explanation: match && !isOnlyPresent ? applyTerms(world, match.explanation) : undefined,
    // Advice is plain text, but may quote a procedure, in which backticks mark code.
    advice: advice && applyTerms(world, advice.replaceAll('`', '')),
    fixes: shown.map((fix) => toFix(fix, baseline, onsetMs)),
    foldedFixes: offered.filter((fix) => !shown.includes(fix)).map((fix) => toFix(fix, baseline, onsetMs)),
    rejectedFixes: tried
      .filter((fix) => !isWorking(fix) && offersFix(service, fix.id))
      .map((fix) => toRejectedFix(fix, baseline, onsetMs)),
  };
  // The same answer without the failure, for a caller that doubts it.
  const unknownCause = applyTerms(world, withoutFailure.join(' '));
  const unnamed = {
    ...diagnosis,
    failure: undefined,
    isOnlyPresent: false,
    cause: unknownCause,
    explanation: undefined,
  };
  return {
    diagnosis,
    unnamed,
    harm,
    match,
    matches,
    preconditions,
    hasTrigger: triggers.length > 0,
    firstFix: shown[0],
  };
}

/** The advice if only fixes work that the service doesn't offer. */
function adviseWithoutFix({ id, match }: TriedFix, service: Service, { world }: RunSummary): string {
  const { name } = getExplanations(world.id).fixTexts[id]!;
  const limitation = `The usual fix is “${name}”, but Lockstep knows no such setting in ${service.name}.`;
  return [limitation, match.adviceWithFixes ?? match.advice].filter(Boolean).join(' ');
}

const getFixSettings = ({ fixes = [] }: Match): readonly string[] =>
  fixes.flatMap((fix) => (fix ? Object.keys(fix.changes) : []));

export function describeFailure(match: Match, { world }: Pick<RunSummary, 'world'>): NamedFailure {
  const { id } = match.failure;
  const { name, pageId } = failureNames[world.id]![id]!;
  return { id, name: applyTerms(world, name), pageId: match.pageId ?? pageId };
}

/** What there is to say about a standard fix before its replay. */
export function describeStandardFix(id: string, changes: Parameters, run: RunSummary, onsetMs: number) {
  const { name, price, recipe, shows } = getExplanations(run.world.id).fixTexts[id]!;
  const service = run.world.getService?.(run.scenario.parameters);
  const realSystems = service
    ? { vendorKeys: [], ...(id in service.fixes && { serviceAdvice: `In ${service.name}, ${service.fixes[id]}` }) }
    : { code: recipe && { recipe, shows } };
  return {
    ...describeChanges(changes, run, onsetMs),
    id,
    title: applyTerms(run.world, name),
    price: applyTerms(run.world, price),
    ...realSystems,
  };
}

function toFix(fix: TriedFix, baseline: Baseline, onsetMs: number): Fix {
  const { id, match, changes, trial, proxy } = fix;
  const { run, harm } = baseline;
  const isPartial = trial.outcome === 'helps' && showsHarm(trial.run, harm);
  const left = isPartial ? detect({ run: trial.run, harm })[0] : undefined;
  const remainder = left && left.failure !== match.failure ? ` What is left: ${describeFailure(left, run).name}.` : '';
  const unchanged = proxy && 'run' in trial ? ` ${describeUnchanged(baseline, trial.run)}` : '';
  const measured = `${describeTrial(proxy ?? baseline, trial)}${unchanged}`;
  return {
    ...describeStandardFix(id, changes, run, onsetMs),
    outcome: trial.outcome === 'notChecked' ? 'notChecked' : isComplete(fix) ? 'ends' : 'helps',
    effect: `${measured}${remainder}`,
    scenario: trial.scenario,
  };
}

function toRejectedFix({ id, changes, trial, proxy }: TriedFix, baseline: Baseline, onsetMs: number): RejectedFix {
  const { title, description } = describeStandardFix(id, changes, baseline.run, onsetMs);
  const verdict = trial.outcome === 'backfires' ? 'It backfires.' : 'It doesn’t help enough.';
  return { title, description, reason: `${verdict} ${describeTrial(proxy ?? baseline, trial)}` };
}
