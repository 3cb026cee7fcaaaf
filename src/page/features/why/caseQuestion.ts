import type { WhySubject } from '#engine/narration/why.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import type { AskedScore } from '../../state/sidePanel/whyQuery.ts';
import { isJobLost } from '../session/askWhy.ts';
import { replaySince } from '../session/score/alarmReading.ts';
import { readQuestion } from '../session/score/scoreQuestion.ts';
import { createScoreReader } from '../session/score/scoreReading.ts';

type CaseFinder = (invariantId: string | undefined) => AskedScore | undefined;

/** By the question's subject, which each question has its own of. */
const keptFinders = new WeakMap<WhySubject, CaseFinder>();

/** Reads the harms now, for a question whose playhead moves on before its answer arrives. */
export function keepCaseQuestions(session: Session, playground: Playground, about: WhySubject): void {
  keptFinders.set(about, createCaseFinder(session, playground, about));
}

/** The scoreboard's question about the current harm of which a job, an event or a guarantee is one case. */
export function findCaseQuestion(
  session: Session,
  playground: Playground,
  about: WhySubject,
  invariantId = about.kind === 'promise' ? about.id : undefined,
): AskedScore | undefined {
  return (keptFinders.get(about) ?? createCaseFinder(session, playground, about))(invariantId);
}

function createCaseFinder(session: Session, playground: Playground, about: WhySubject): CaseFinder {
  const { viewMicros, pendingSeekMicros } = session.getState();
  if (pendingSeekMicros !== undefined) return () => undefined;
  const { harmRules } = playground;
  const { troubles, isStateFirst, periods } = createScoreReader(session, playground)(undefined, viewMicros);
  const recent = replaySince(session, periods.serving.from.atMicros);

  function findJobId(subject: WhySubject): number | undefined {
    if (subject.kind === 'job') return subject.id;
    const entry = recent.find(({ id }) => subject.kind === 'entry' && id === subject.id);
    return entry && harmRules.getJobId(entry);
  }
  const jobId = findJobId(about);
  const jobEntries = recent.filter((entry) => jobId !== undefined && harmRules.getJobId(entry) === jobId);
  const isLost = jobId !== undefined && jobEntries.length > 0 && isJobLost(session, jobId);

  function isCaseOf({ asked, about: traced }: ReturnType<typeof readQuestion>, invariantId?: string): boolean {
    const harm = harmRules.harms.find(({ id }) => id === asked?.id);
    if (traced !== undefined && sortedJson(traced) === sortedJson(about)) return true;
    if (invariantId !== undefined && harm?.invariantIds?.includes(invariantId)) return true;
    if (jobId === undefined) return false;
    if (traced !== undefined && findJobId(traced) === jobId) return true;
    if (harm?.outcome === 'lost') return isLost;
    const isDuplicate = jobEntries.some(({ kind, data }) => kind === 'effectApplied' && Number(data.times) > 1);
    return harm?.outcome === 'duplicate' && isDuplicate;
  }
  // Without an outcome, the question is about the state.
  const outcomes = isStateFirst ? [undefined, ...troubles] : troubles;
  const questions = outcomes.map((outcome) => readQuestion(session, playground, outcome));
  return (invariantId) => questions.find((question) => isCaseOf(question, invariantId));
}
