import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { createScoreReader } from '#page/features/session/score/scoreReading.ts';
import { runInSlices } from '#page/ui/runInSlices.ts';
import { Counterfactual } from '#runs/forks/counterfactual/counterfactual.ts';
import { findWhatHelps } from '#runs/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { getScoreMicros } from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { toLines } from '../scripts/diagnosis/forkAnswers.ts';

const SLICE_MS = 8;

/** The elapsed time from the status line's *Why?* to the worded offers. Undefined if no alarm is raised. */
export async function measureOffersMs(session: Session, playground: Playground): Promise<number | undefined> {
  if (createScoreReader(session, playground)().tone !== 'alarm') return undefined;
  const { viewMicros, opened, world } = session.getState();
  const startMs = performance.now();
  const question = readQuestion(session, playground);
  const task = findWhatHelps(toPlaygroundRun(session, playground), {
    ...question,
    nowMicros: viewMicros,
    usual: opened.parameters,
  });
  await new Promise((resolve) => runInSlices(task, SLICE_MS, (help) => resolve(toLines(help, world))));
  return performance.now() - startMs;
}

/** Returns a frame's work for the counterfactual, which catches up whenever the playhead has passed a sample. */
export function createCounterfactualUpdater(session: Session, playground: Playground): () => void {
  let counterfactual: Counterfactual | undefined;
  let lastMicros: number | undefined;
  return () => {
    const { viewMicros } = session.getState();
    const scoreMicros = getScoreMicros(session.getState());
    if (scoreMicros === lastMicros) return;
    lastMicros = scoreMicros;
    counterfactual = Counterfactual.of(toPlaygroundRun(session, playground), viewMicros, counterfactual, scoreMicros);
    if (counterfactual === undefined) throw new Error('The run has no counterfactual to measure.');
    for (const _ of counterfactual.catchUp(scoreMicros));
    counterfactual.read(scoreMicros);
  };
}
