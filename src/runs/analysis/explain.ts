import type { Diagnosis } from '#engine/narration/fix.ts';
import { answerMeter, withCaseBackground } from '#engine/narration/meterAnswer.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import {
  type Answer,
  answerFromTrace,
  type Question,
  type TraceAnswer,
  type WhySubject,
} from '#engine/narration/why.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { LogText } from '#engine/simulation/log-evidence/describeLog.ts';
import { findJobEvidence } from '#engine/simulation/log-evidence/errorGroup.ts';
import { getLogFindings } from '#engine/simulation/log-evidence/finding.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Harm } from '#engine/simulation/scenarios/harm.ts';
import { hasService } from '#engine/simulation/scenarios/services.ts';
import type { Scenario, SideName, World } from '#engine/simulation/scenarios/types.ts';
import { findExplanations, getExplanations } from '#worlds/registry/explanations.ts';
import { findActionNow } from './fixes/actionFixes.ts';
import { getAvailableActions } from './fixes/actions.ts';
import { type DiagnosisQuery, diagnoseHarm, diagnoseRun } from './fixes/diagnose.ts';
import { findFixes, toBaseRun } from './fixes/findFixes.ts';
import { isLogReplay, isUnprovenHarm, isUnprovenJob, keepMeasured } from './fixes/logEvidence.ts';
import { isUndecidedByLog, leadWithLog, listLogTexts } from './fixes/logFindings.ts';
import { findFocusedTarget, getExampleQuestions, type QuestionTarget } from './fixes/questions.ts';
import {
  type Focus,
  findViolatedId,
  findWorstHarm,
  getAmount,
  type RunSummary,
  rankHarms,
  summarizeRun,
  trySummarizeRun,
  withFocus,
} from './fixes/summary.ts';
import { getLatestCases } from './latestCases.ts';
import { recordRunCached } from './recordRunCached.ts';

export const LOG_QUESTION = 'What does your log show?';

/**
 * Answers a "Why?" question. Yields the answer from the trace first. If it is about harm, yields it again with the
 * failure and its fixes, and then with what an operator can do now. Yields nothing if there is no explanation.
 * For an imported log, the answer begins with what the log itself shows.
 */
export function* explain(
  fullScenario: Scenario,
  world: World,
  asked: Question,
  side: SideName = 'first',
): Generator<Answer> {
  const scenario = getSideScenario(fullScenario, side);
  const logTexts = listLogTexts(scenario);
  const { about } = asked;
  if (logTexts.length === 0 || asked.meter !== undefined) return yield* explainRun(scenario, world, asked);

  const fromLog: Answer = {
    kind: 'trouble',
    question: LOG_QUESTION,
    steps: logTexts.map(toStep),
    failures: leadWithLog(logTexts, []),
  };
  const isAboutWholeLog = isLogReplay({ scenario, world }) && microsToMs(asked.knownMicros) >= scenario.untilMs;
  if (about.kind === 'run' && (getLogFindings(scenario).length > 0 || (isAboutWholeLog && !about.entryKind))) {
    yield fromLog;
    const untilMs = Math.min(scenario.untilMs, microsToMs(asked.knownMicros));
    const [report] = findFixes(summarizeRun({ ...scenario, untilMs }, world));
    return yield { ...fromLog, failures: report!.failures };
  }
  let isAnswered = false;
  for (const answer of explainRun(scenario, world, asked)) {
    isAnswered = true;
    const related = logTexts.filter((text) => isRelated(text, about, answer, scenario));
    const errorSteps = related.filter(({ evidence }) => evidence !== undefined).map(toStep);
    const failures = answer.failures || related.length > 0 ? leadWithLog(related, answer.failures ?? []) : undefined;
    yield { ...answer, steps: [...errorSteps, ...answer.steps], ...(failures && { failures }) };
  }
  if (!isAnswered && (about.kind === 'run' || (about.kind === 'promise' && isUndecidedByLog(about.id, scenario))))
    yield fromLog;
}

const toStep = ({ fact }: LogText) => ({ text: fact, entryIds: [] });

/** Whether an answer should begin with this part of what the log shows. */
function isRelated(text: LogText, about: WhySubject, { failures = [] }: Answer, scenario: Scenario): boolean {
  if (text.evidence === undefined) return about.kind === 'promise' && text.failureId === failures[0]?.failure?.id;
  if (about.kind === 'job') return text.evidence === findJobEvidence(scenario, about.id);
  return about.kind === 'run' || about.kind === 'promise';
}

function* explainRun(scenario: Scenario, world: World, asked: Question): Generator<Answer> {
  const { knownMicros, userActionMicros, meter, prefersLatest } = asked;
  const known = { ...scenario, untilMs: Math.min(scenario.untilMs, microsToMs(knownMicros)) };
  const run = new RunHistory(
    recordRunCached(known, world),
    knownMicros,
    userActionMicros,
    meter?.hasFlow,
    prefersLatest,
  );
  if (meter !== undefined) {
    const answer = answerMeter(asked, meter, run, getExplanations(world.id).reasons);
    if (answer !== undefined) yield answer;
    return;
  }
  const about = resolveSubject(asked.about, run);
  const question = { ...asked, about };
  // The steps of most questions need no summary, and should not wait for one.
  let summary: RunSummary | undefined;
  const getSummary = () => (summary ??= summarizeRun(known, world, { full: run.recorded }));
  const traced = about.kind === 'run' ? explainWorstHarm(question, run, getSummary()) : explainSubject(question, run);
  if (traced === undefined) return;
  yield prefersLatest ? withCaseBackground(traced, about, run, getExplanations(world.id).reasons) : traced.answer;
  // Only the recorded decisions of a learner's rule are available, and a changed run would need others.
  if (scenario.rule !== undefined) return;
  const context = { answer: traced.answer, scenario, history: run };
  if (about.kind === 'run' || about.kind === 'promise') {
    const harm = findAskedHarm(about, getSummary());
    if (harm !== undefined) yield* diagnose({ harm }, getSummary(), context);
    return;
  }
  const target = findTarget(question, traced, run, scenario);
  if (target === undefined) return;
  yield* diagnose(target, getSummary(), context);
}

function resolveSubject(about: WhySubject, run: RunHistory): WhySubject {
  const entry = about.kind === 'run' && about.entryKind !== undefined ? run.first(about.entryKind) : undefined;
  return entry === undefined ? about : { kind: 'entry', id: entry.id };
}

/** The harm that a question about a whole run or a guarantee means. */
export function findAskedHarm(about: WhySubject, summary: RunSummary): Harm | undefined {
  if (about.kind === 'promise') return findWorstHarm(summary, about.id);
  const harms = rankHarms(summary);
  return harms.find(({ id }) => about.kind === 'run' && id === about.harmId) ?? harms[0];
}

function explainSubject(question: Question, run: RunHistory): TraceAnswer | undefined {
  const traced = answerFromTrace(question, run, findExplanations(run.recorded.world.id)?.reasons ?? { entry: {} });
  const { about } = question;
  return traced && about.kind === 'promise'
    ? { ...traced, answer: { ...traced.answer, invariantId: about.id } }
    : traced;
}

/** The steps are those of one case of the harm. */
function explainWorstHarm(question: Question, run: RunHistory, summary: RunSummary): TraceAnswer | undefined {
  if (question.prefersLatest) return explainLatestHarm(question, run, summary);
  const harm = findAskedHarm(question.about, summary);
  if (harm === undefined) return undefined;
  const invariantId = findViolatedId(summary, harm);
  for (const example of getExampleQuestions(harm, summary, run)) {
    const traced = explainSubject({ ...question, ...example }, run);
    if (traced !== undefined) return { answer: { ...traced.answer, kind: 'trouble', invariantId } };
  }
  return { answer: { kind: 'trouble', question: 'What went wrong?', steps: [], invariantId } };
}

function explainLatestHarm(question: Question, run: RunHistory, summary: RunSummary): TraceAnswer | undefined {
  for (const { about, atMicros } of getLatestCases(summary, run)) {
    const traced = explainSubject({ ...question, about, atMicros }, run);
    if (traced !== undefined) return traced;
  }
  return undefined;
}

function findTarget(
  question: Question,
  { answer, entry }: TraceAnswer,
  run: RunHistory,
  whole: Scenario,
): QuestionTarget | undefined {
  if (answer.kind === 'neutral') return undefined;
  const wholeRun = answer.kind === 'forecast' ? trySummarizeRun(whole, run.recorded.world) : undefined;
  const target = findFocusedTarget(question, entry, wholeRun ? new RunHistory(wholeRun.recorded) : run);
  // An unfinished job is a bad outcome only if the question is about its wait, and not about its route.
  return question.about.kind === 'job' && target?.mayBeNormal && answer.kind !== 'wait' ? undefined : target;
}

type DiagnosisContext = {
  /** The answer from the trace. */
  readonly answer: Answer;
  /** The whole run, of which `history` is what the question knows. */
  readonly scenario: Scenario;
  readonly history: RunHistory;
};

/** Failures are detected in what has happened so far, and fixes are replayed against a longer run. */
function* diagnose(target: QuestionTarget, seen: RunSummary, context: DiagnosisContext): Generator<Answer> {
  const { answer, scenario, history } = context;
  const { harm, focus, detectUntilMicros } = target;
  const { world } = seen;
  const about = focus?.case.about;
  if (about?.kind === 'job' ? isUnprovenJob(seen, about.id) : isUnprovenHarm(harm, seen)) return;
  const toBaseWithTarget = (run: RunSummary | undefined) => {
    const base = run && withFocus(toBaseRun(run), focus);
    return base && getAmount(base, focus ?? harm) > 0 ? base : undefined;
  };
  const soFar = toBaseWithTarget(seen);
  // A job that has only just arrived has no wait to explain, whatever happens to it later.
  if (soFar === undefined && answer.kind === 'wait' && target.mayBeNormal) return;
  const isOver = seen.scenario.untilMs === scenario.untilMs;
  // The whole run may have too many events, or may have outgrown the harm.
  const whole = toBaseWithTarget(isOver ? undefined : trySummarizeRun(scenario, world)) ?? soFar;
  if (whole === undefined) return;
  const summarize = (other: Harm) => summarizeHarm(other, seen, isOver);
  const summary = focus?.unit === 'ms' ? summarizeDuration(focus, history) : summarize(harm);
  const cutMs = microsToMs(detectUntilMicros ?? Infinity);
  const cut = cutMs < seen.scenario.untilMs ? trySummarizeRun({ ...seen.scenario, untilMs: cutMs }, world) : undefined;
  const known = toBaseWithTarget(cut) ?? soFar ?? whole;
  const query = { known, whole, harm, focus, summary };
  const found = focus === undefined ? diagnoseRun(query, seen, summarize) : diagnoseCase(query, target);
  const failures = keepMeasured(seen, found);
  const isShown = failures.length > 0;
  const diagnosed = isShown ? { ...answer, failures } : answer;
  if (isShown) yield diagnosed;
  // A cloud service's customers can't repair its machines or links, and a log's past can't be changed.
  if (hasService(scenario) || isLogReplay(seen)) return;
  const actions = getAvailableActions(history.recorded.end, world);
  const action = findActionNow({ run: whole, harm, focus }, actions, history.untilMicros);
  if (action !== undefined) yield { ...diagnosed, action };
}

/**
 * A failure is detected in the run as a whole, so it may have nothing to do with the one case that is asked about. A fix
 * that helps that case is evidence that it has. Empty if there is no such evidence.
 */
function diagnoseCase(query: DiagnosisQuery, { mayBeNormal, normalAmount = 0 }: QuestionTarget): readonly Diagnosis[] {
  const { known, focus } = query;
  const { diagnosis, unnamed, hasTrigger } = diagnoseHarm(query);
  const { failure, isOnlyPresent, fixes } = diagnosis;
  if (fixes.length > 0) return [diagnosis];
  if (mayBeNormal && getAmount(known, focus!) <= normalAmount) return hasTrigger ? [unnamed] : [];
  if (failure !== undefined && !isOnlyPresent) return [diagnosis];
  const isUnusual = !mayBeNormal;
  if (isUnusual && (failure === undefined || focus!.unit === 'ms')) return [diagnosis];
  // The removal test is about this very case, even if the failure may not be.
  return hasTrigger ? [unnamed] : [];
}

/** Empty if it has only just begun. */
function summarizeDuration(focus: Focus, history: RunHistory): string {
  const ms = focus.measure(history);
  return ms < 1 ? '' : `${focus.summarize(ms)}.`;
}

/** A harm and its size, as the user has seen it. Empty if there is none of it. */
function summarizeHarm(harm: Harm, seen: RunSummary, isOver: boolean): string {
  const amount = getAmount(seen, harm);
  const isGrowing = !isOver && (harm.unit === 'jobs' || harm.unit === 'count');
  return amount === 0 ? '' : `${harm.summarize(amount)}${isGrowing ? ' so far' : ''}.`;
}
