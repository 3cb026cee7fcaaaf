import { maxOf } from '#common/utils/math.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import { cite, type ExplanationSentence, type RunHistory } from './runHistory.ts';
import { sortByTime, withPresent } from './timeOrder.ts';
import { type Backlog, groupWaits, isDueToFault, type Mechanism, type MeterQuestion, type Wait } from './waits.ts';
import {
  type Answer,
  answerFromTrace,
  type Background,
  listDistinct,
  type Question,
  type Reasons,
  type TraceAnswer,
  toSteps,
  type WhyStep,
  type WhySubject,
} from './why.ts';

/** The steps for a playground's meter or status line. The page adds what the user did. */
export function answerMeter(
  question: Question,
  meter: MeterQuestion,
  run: RunHistory,
  reasons: Reasons,
): Answer | undefined {
  if (meter.kind === 'backlog' || meter.kind === 'age' || meter.kind === 'faults') {
    const backlog = reasons.backlog?.(run, meter);
    if (backlog === undefined) return undefined;
    const background = meter.kind === 'faults' ? undefined : reasons.background?.(run, undefined);
    return { kind: 'wait', question: 'Why?', steps: explainBacklog(backlog, meter, run, background) };
  }
  const latest = question.about.kind === 'run' ? reasons.latestCase?.(meter.metricId, run) : undefined;
  const about = latest ? ({ kind: 'entry', id: latest.id } as const) : question.about;
  const gaps = run.recorded.bands.filter(({ kind }) => kind === 'nobody');
  const gap = gaps.at(-1);
  const atMicros = about.kind === 'noLeader' && gap ? gap.fromMicros : question.atMicros;
  const { answer, entry } = answerFromTrace({ ...question, about, atMicros }, run, reasons) ?? {};
  // The meter adds up all gaps but the first election, whereas the steps explain one.
  const hasEarlierGap = gaps.some(
    ({ fromMicros, toMicros = Infinity }) => fromMicros > 0 && toMicros < gap!.fromMicros,
  );
  if (answer && about.kind === 'noLeader' && meter.kind === 'case' && hasEarlierGap)
    return { ...answer, question: answer.question.replace(/\?$/, ', in the latest of several gaps?') };
  if (answer && meter.kind === 'case') return withCaseBackground({ answer, entry }, about, run, reasons);
  if (answer === undefined || meter.kind !== 'outage') return answer;
  // The trace of an outage only repeats the user's click, so what it does to the work follows.
  const backlog = reasons.backlog?.(run, meter);
  const effects = backlog ? explainBacklog(backlog, { ...meter, kind: 'faults' }, run) : [];
  const unsaid = effects.filter(({ text }) => !answer.steps.some((step) => step.text.includes(text)));
  // What an outage does to the work is about the present, even where it names an earlier fault.
  return { ...answer, steps: [...answer.steps, ...unsaid.map((step) => ({ ...step, atMicros: run.untilMicros }))] };
}

/** A playground's answer about something that went wrong. A job's case is the last entry that its steps cite. */
export function withCaseBackground(
  { answer, entry }: TraceAnswer,
  about: WhySubject,
  run: RunHistory,
  reasons: Reasons,
): Answer {
  const caseEntry =
    entry ?? (about.kind === 'job' ? run.get(maxOf(answer.steps.flatMap(({ entryIds }) => entryIds))) : undefined);
  if (answer.kind !== 'trouble' || caseEntry === undefined) return answer;
  return { ...answer, steps: withBackground(answer.steps, reasons.background?.(run, caseEntry), run) };
}

/**
 * The cause joins the step before the outcome, or the last earlier one that had begun by its time. If none had, it comes
 * first. The effect joins the outcome.
 */
function withBackground(steps: readonly WhyStep[], background: Background | undefined, run: RunHistory) {
  const { cause, effect } = background ?? {};
  const causeMicros = cause?.evidence[0]?.atMicros ?? Number.POSITIVE_INFINITY;
  const hasBegun = ({ entryIds }: WhyStep) =>
    entryIds.length === 0 || entryIds.some((id) => run.get(id)!.atMicros <= causeMicros);
  const causeIndex = steps.slice(0, Math.max(1, steps.length - 1)).findLastIndex(hasBegun);
  const append = (step: WhyStep, sentence: ExplanationSentence | undefined): WhyStep =>
    sentence === undefined
      ? step
      : {
          ...step,
          background: [...(step.background ?? []), applyTerms(run.recorded.world, sentence.text)],
          entryIds: [...step.entryIds, ...sentence.evidence.map(({ id }) => id)],
        };
  const opening = cause && causeIndex < 0 && steps.length > 0 ? toSteps([cause], run) : [];
  return [
    ...opening,
    ...steps
      .map((step, index) => (index === causeIndex ? append(step, cause) : step))
      .map((step, index) => (index === steps.length - 1 ? append(step, effect) : step)),
  ];
}

const listSentences = (explain: Mechanism | undefined): readonly ExplanationSentence[] =>
  listDistinct((explain?.() ?? []).map((sentence) => (typeof sentence === 'string' ? cite(sentence) : sentence)));

/** Waiting has no single event to trace, so this names the typical wait, and its mechanism. */
function explainBacklog(
  { noun, waits, explain }: Backlog,
  { kind }: MeterQuestion,
  run: RunHistory,
  background?: Background,
): readonly WhyStep[] {
  const [typical] = groupWaits(kind === 'faults' ? waits.filter(isDueToFault) : waits);
  if (kind === 'faults' && typical === undefined) return [];
  // An old job that has just got its turn says nothing about its wait.
  const oldest = kind === 'age' && waits[0]?.reason !== 'inProgress' ? waits[0] : undefined;
  const overall = listSentences(explain);
  const mechanism = sortByTime(overall.length > 0 ? overall : listSentences((oldest ?? typical)?.explain), run);
  if (typical === undefined || (typical.reason === 'inProgress' && mechanism.length > 0))
    return withBackground(toSteps(mechanism, run), background, run);
  const wait = oldest ? `The oldest ${noun} ${oldest.singular}.` : describeShare(noun, typical, waits.length);
  const steps = toSteps(withPresent(mechanism, { ...cite(wait), isOngoing: true }, run), run);
  // The capacity explains only the wait for a free worker.
  const cause = (oldest ?? typical).reason === 'freeWorker' ? background?.cause : undefined;
  return withBackground(steps, { cause, effect: background?.effect }, run);
}

function describeShare(
  noun: string,
  { singular, plural, count }: Wait & { readonly count: number },
  total: number,
): string {
  if (count === 1) return `One ${noun} ${singular}.`;
  return `${count === total ? 'All' : 2 * count > total ? 'Most' : 'Some'} ${noun}s ${plural}.`;
}
