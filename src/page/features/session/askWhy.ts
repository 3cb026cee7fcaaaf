import type { Question, WhySubject } from '#engine/narration/why.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { findFirstScriptDifference } from '#engine/simulation/scenarios/runDifference.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { closeWhy, sendToPanel } from '../../state/sidePanel/sidePanel.ts';
import type { AskedScore, AskedStatus, WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import {
  type AnalysisRequestBody,
  getEventLimit,
  requestAnalysis,
  requestDedicatedAnalysis,
} from './analysis/analysisClient.ts';
import { getBands } from './bands.ts';
import { formatWhyLink } from './whyLink.ts';

let nextId = 0;

type AskOptions = Pick<Question, 'standsForRun'>;

/**
 * Pauses the run and asks why something is as it is, at the playhead or at `atMicros`. A process, and the run
 * at `atMicros`, are explained only by earlier events; everything else by the whole run up to the frontier.
 */
export function askWhy(session: Session, about: WhySubject, atMicros?: Micros, options: AskOptions = {}): void {
  const { viewMicros, frontierMicros, scenario, select } = session.getState();
  // The page of a program shows the selection's calls instead.
  if (isProgramRun(scenario))
    return select(about.kind === 'job' ? { kind: 'item', id: about.id } : about.kind === 'address' ? about : undefined);
  const runMicros = about.kind === 'run' ? atMicros : undefined;
  ask(session, about, atMicros, about.kind === 'address' ? viewMicros : (runMicros ?? frontierMicros), options);
}

/** Asks about the status line. The answer about an alarm, or about the whole run, knows nothing after the playhead. */
export function askWhyOfStatus(session: Session, about: WhySubject, status: AskedStatus): void {
  const { viewMicros, frontierMicros } = session.getState();
  const knownMicros = status.kind === 'alarm' || about.kind === 'run' ? viewMicros : frontierMicros;
  ask(session, about, undefined, knownMicros, { status });
}

export function askWhyOfScore(session: Session, about: WhySubject | undefined, score: AskedScore): void {
  ask(session, about ?? { kind: 'run' }, undefined, session.getState().viewMicros, { status: score });
}

/** Asks with every time given, as a link does. */
export function ask(
  session: Session,
  about: WhySubject,
  atMicros: Micros | undefined,
  knownMicros: Micros,
  { status, standsForRun = false }: AskOptions & Pick<WhyQuery, 'status'>,
): void {
  const canPause = !isFollowedPlayground(session);
  const pausesRun = canPause && session.getState().playing;
  if (canPause) session.getState().autoPause();
  const { viewMicros, opened, scenario, side, marks, otherActors, isPlayground } = session.getState();
  // The answer points at its side's picture.
  session.getState().selectSide(side);
  const question = {
    about,
    atMicros: atMicros ?? (about.kind === 'noLeader' ? findLeaderlessStart(session) : undefined) ?? viewMicros,
    knownMicros,
    // A playground's link doesn't say whose its actions are, so its answers say what happened and not who did it.
    userActionMicros: isPlayground
      ? []
      : marks.filter((mark) => mark.own && !otherActors?.has(mark.atMicros)).map((mark) => mark.atMicros),
    prefersLatest: isPlayground,
    standsForRun,
    meter: status?.kind === 'score' ? status.meter : undefined,
  };
  sendToPanel({
    type: 'why.open',
    query: {
      id: nextId++,
      about,
      status,
      askedMicros: viewMicros,
      linkValue: formatWhyLink(question, status, viewMicros),
      scenario,
      side,
      knownMicros,
      answer: undefined,
      isLoading: true,
    },
    pausedRun: pausesRun && isPlayground ? opened : undefined,
    effect() {
      const unsubscribe = closeWhenOutdated(session);
      const cancel = requestAnswer({ kind: 'explain', scenario, question, side }, isPlayground);
      return () => {
        unsubscribe();
        cancel();
      };
    },
  });
}

const updateQuery = (update: Partial<WhyQuery>): void => sendToPanel({ type: 'why.update', update });

/** Returns the function that cancels the request. */
function requestAnswer(request: Extract<AnalysisRequestBody, { kind: 'explain' }>, isPlayground: boolean): () => void {
  let stopWorker = () => {};
  // The shared worker is already running, so it has the steps soonest. The rest would hold up its captions.
  const cancelSteps = requestAnalysis({ ...request, stepsOnly: true }, (steps) => {
    if (steps.kind !== 'explained')
      return updateQuery({ isLoading: false, hasFailed: true, limit: getEventLimit(steps) });
    const needsDiagnosis = steps.answer !== undefined && !isPlayground;
    updateQuery({ answer: steps.answer, isLoading: needsDiagnosis });
    if (!needsDiagnosis) return;
    stopWorker = requestDedicatedAnalysis(request, (message) => {
      if (message.kind === 'explained') updateQuery({ answer: message.answer, isLoading: !message.isFinal });
      else updateQuery({ isLoading: false, hasFailed: true, limit: getEventLimit(message) });
    });
  });
  return () => {
    cancelSteps();
    stopWorker();
  };
}

const isFollowedPlayground = (session: Session): boolean =>
  session.isRemoteControlled() && session.getState().isPlayground;

/**
 * Editing or playing the run, or turning to the other side, dismisses the answer. A presenter's playground plays on while
 * others act, so there only a change of the question's past does.
 */
function closeWhenOutdated(session: Session): () => void {
  const { scenario, side, viewMicros } = session.getState();
  const history = session.history();
  function hasSamePast({ script }: Scenario): boolean {
    const changeMicros = findFirstScriptDifference(scenario.script, script);
    return session.history() === history && (changeMicros === undefined || changeMicros > viewMicros);
  }
  return session.subscribe((state, previous) => {
    const isOutdated = isFollowedPlayground(session)
      ? state.scenario !== previous.scenario && !hasSamePast(state.scenario)
      : state.scenario !== scenario || state.playing || state.selectedSide !== side;
    if (isOutdated) closeWhy();
  });
}

/** When the latest period without a leader began. */
function findLeaderlessStart(session: Session): Micros | undefined {
  const { world, frame, viewMicros } = session.getState();
  return getBands(world, frame).findLast(({ kind, fromMicros }) => kind === 'nobody' && fromMicros <= viewMicros)
    ?.fromMicros;
}

export function isJobLost(session: Session, jobId: number): boolean {
  const { world, frame } = session.getState();
  return getBands(world, frame).some((band) => band.jobId === jobId);
}
