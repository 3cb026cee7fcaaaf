import { explain } from '../../src/analysis/explain.ts';
import { readQuestion } from '../../src/features/player/readout/scoreQuestion.ts';
import { arrangeSteps, describeFaults } from '../../src/features/player/why/scoreSteps.ts';
import { findWhatHelps } from '../../src/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../../src/forks/playgroundRun.ts';
import { complete } from '../../src/forks/task.ts';
import { microsToMs } from '../../src/simulation/kernel/time.ts';
import { linkTo } from '../../src/simulation/scenarios/linkPacking.ts';
import { catalogue } from '../../src/worlds/registry/library.ts';
import { toLines } from './forkAnswers.ts';
import type { PlaygroundCase } from './playgroundCases.ts';
import { describeAnswer, type Probe } from './probe.ts';

/** The steps and offers with which “Why?” answers about a playground's status line. */
export function probePlayground({ session, playground, status }: PlaygroundCase): Probe & { readonly status: string } {
  const { scenario, world, viewMicros, marks, opened } = session.getState();
  const question = readQuestion(session, playground);
  const [answer] = explain(scenario, world, {
    about: question.about ?? { kind: 'run' },
    meter: question.meter,
    prefersLatest: true,
    atMicros: viewMicros,
    knownMicros: viewMicros,
    userActionMicros: marks.map(({ atMicros }) => atMicros),
  });
  const run = toPlaygroundRun(session, playground);
  const help = complete(findWhatHelps(run, { ...question, nowMicros: viewMicros, usual: opened.parameters }));
  const faults = describeFaults(run, session.getState(), opened.parameters);
  const { steps, footnote } = arrangeSteps(question, answer?.steps ?? [], faults, help?.faults);
  return {
    link: linkTo(scenario, { viewMs: microsToMs(viewMicros) }, catalogue)!,
    status,
    answer: [
      ...describeAnswer(answer && { ...answer, steps }).answer,
      ...(footnote ? [footnote] : []),
      ...(help ? toLines(help, question.asked, world) : []),
    ],
    failureIds: [],
    laws: { 'i steps': answer === undefined ? 'there is no answer' : '' },
  };
}
