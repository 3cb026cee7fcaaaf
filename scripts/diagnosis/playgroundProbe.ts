import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { linkTo } from '#engine/simulation/scenarios/linkPacking.ts';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { listSteps } from '#page/features/why/scoreSteps.ts';
import { explain } from '#runs/analysis/explain.ts';
import { findWhatHelps } from '#runs/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { complete } from '#runs/forks/task.ts';
import { draftStory } from '#runs/stories/draftStory.ts';
import { toWhyRequest } from '#runs/stories/storyRequest.ts';
import { catalogue } from '#worlds/registry/library.ts';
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
  const { headline, detail, why, help: fix } = draftStory(toWhyRequest(scenario, viewMicros, question.asked?.id, true));
  return {
    link: linkTo(scenario, { viewMs: microsToMs(viewMicros) }, catalogue)!,
    status,
    answer: [
      [headline, detail, why, fix].filter(Boolean).join(' '),
      ...describeAnswer(answer && { ...answer, steps }).answer,
      ...toLines(help, world),
    ],
    failureIds: [],
    laws: { 'i steps': answer === undefined ? 'there is no answer' : '' },
  };
}
