import { applyTerms } from '../simulation/scenarios/terms.ts';
import type { RunHistory } from './runHistory.ts';
import { type Backlog, describeWaits, groupWaits, type Mechanism, type MeterQuestion, type Wait } from './waits.ts';
import { type Answer, answerFromTrace, type Question, type Reasons, type WhyStep } from './why.ts';

/** The steps for a playground's meter or status line. The page adds the flow and the faults, and joins them into three. */
export function answerMeter(
  question: Question,
  meter: MeterQuestion,
  run: RunHistory,
  reasons: Reasons,
): Answer | undefined {
  if (meter.kind === 'backlog' || meter.kind === 'age') {
    const backlog = reasons.backlog?.(run, meter);
    return backlog && { kind: 'wait', question: 'Why?', steps: explainBacklog(backlog, meter, run) };
  }
  const latest = question.about.kind === 'run' ? reasons.latestCase?.(meter.metricId, run) : undefined;
  const about = latest ? ({ kind: 'entry', id: latest.id } as const) : question.about;
  const gaps = run.recorded.bands.filter(({ kind }) => kind === 'nobody');
  const gap = gaps.at(-1);
  const atMicros = about.kind === 'noLeader' && gap ? gap.fromMicros : question.atMicros;
  const answer = answerFromTrace({ ...question, about, atMicros }, run, reasons)?.answer;
  // The meter adds up all gaps but the first election, whereas the steps explain one.
  const hasEarlierGap = gaps.some(
    ({ fromMicros, toMicros = Infinity }) => fromMicros > 0 && toMicros < gap!.fromMicros,
  );
  if (answer && about.kind === 'noLeader' && meter.kind === 'case' && hasEarlierGap)
    return { ...answer, question: answer.question.replace(/\?$/, ', in the latest of several gaps?') };
  if (answer === undefined || meter.kind !== 'outage') return answer;
  const backlog = reasons.backlog?.(run, meter);
  if (!backlog?.waits.some(({ reason }) => reason !== 'inProgress')) return answer;
  const traced = joinSteps(answer.steps);
  const [groups, ...mechanism] = explainBacklog(backlog, meter, run);
  const unsaid = mechanism.filter(({ text }) => !traced.text.includes(text));
  return { ...answer, steps: [traced, groups!, ...unsaid] };
}

const joinSteps = (steps: readonly WhyStep[]): WhyStep => ({
  text: steps.map(({ text }) => text).join(' '),
  entryIds: steps.flatMap(({ entryIds }) => entryIds),
});

function explainBacklog(backlog: Backlog, { kind }: MeterQuestion, run: RunHistory): readonly WhyStep[] {
  const toStep = (text: string): WhyStep => ({ text: applyTerms(run.recorded.world, text), entryIds: [] });
  const groups = groupWaits(backlog.waits);
  // An old job that has just got its turn says nothing about its wait.
  const [oldest] = backlog.waits;
  const isAboutOldest = kind === 'age' && oldest?.reason !== 'inProgress' && oldest?.plural !== groups[0]?.plural;
  const explained: Wait | undefined = isAboutOldest ? oldest : groups[0];
  const toSteps = (explain: Mechanism | undefined) =>
    (explain?.() ?? []).flatMap((sentence) =>
      sentence ? toStep(typeof sentence === 'string' ? sentence : sentence.text) : [],
    );
  const overall = toSteps(backlog.explain);
  const mechanism = overall.length > 0 ? overall : toSteps(explained?.explain);
  const summary = describeWaits(backlog.noun, backlog.waits);
  if (summary === undefined) return mechanism;
  const text = isAboutOldest ? `${summary} The oldest ${oldest!.singular}.` : summary;
  return [{ ...toStep(text), groups: groups.map(({ reason, count }) => ({ reason, count })) }, ...mechanism];
}
