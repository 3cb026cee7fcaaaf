import { explain } from '../../src/analysis/explain.ts';
import { readQuestion } from '../../src/features/session/score/scoreQuestion.ts';
import { listSteps } from '../../src/features/why/scoreSteps.ts';
import { findWhatHelps } from '../../src/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../../src/forks/playgroundRun.ts';
import { complete } from '../../src/forks/task.ts';
import { microsToMs } from '../../src/simulation/kernel/time.ts';
import { linkTo } from '../../src/simulation/scenarios/linkPacking.ts';
import { draftStory } from '../../src/stories/draftStory.ts';
import { toWhyRequest } from '../../src/stories/storyRequest.ts';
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
  const steps = listSteps(question, answer);
  const { headline, detail, fix } = draftStory(toWhyRequest(scenario, viewMicros, question.asked?.id));
  return {
    link: linkTo(scenario, { viewMs: microsToMs(viewMicros) }, catalogue)!,
    status,
    answer: [
      [headline, detail, fix].filter(Boolean).join(' '),
      ...describeAnswer(answer && { ...answer, steps }).answer,
      ...toLines(help, world),
    ],
    failureIds: [],
    laws: { 'i steps': answer === undefined ? 'there is no answer' : '' },
  };
}
