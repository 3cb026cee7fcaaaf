import { explain } from '../../src/analysis/explain.ts';
import { findAlarmSubject } from '../../src/features/player/readout/meters.ts';
import { describeHelp } from '../../src/forks/help/describeHelp.ts';
import { findWhatHelps } from '../../src/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../../src/forks/playgroundRun.ts';
import { microsToMs } from '../../src/simulation/kernel/time.ts';
import { linkTo } from '../../src/simulation/scenarios/linkPacking.ts';
import { catalogue } from '../../src/worlds/registry/library.ts';
import { complete, toLines } from './forkAnswers.ts';
import type { PlaygroundCase } from './playgroundCases.ts';
import { describeAnswer, type Probe } from './probe.ts';

/** The steps and offers with which “Why?” answers about a playground's status line. */
export function probePlayground({ session, playground, status }: PlaygroundCase): Probe & { readonly status: string } {
  const { scenario, world, viewMicros, marks, opened } = session.getState();
  const [answer] = explain(scenario, world, {
    about: findAlarmSubject(session, status.alarm),
    atMicros: viewMicros,
    knownMicros: viewMicros,
    userActionMicros: marks.map(({ atMicros }) => atMicros),
  });
  const question = { alarm: status.alarm, nowMicros: viewMicros, usual: opened.parameters };
  const help = toLines(describeHelp(complete(findWhatHelps(toPlaygroundRun(session, playground), question)), world));
  return {
    link: linkTo(scenario, { viewMs: microsToMs(viewMicros) }, catalogue)!,
    status: status.text,
    answer: [...describeAnswer(answer).answer, ...help],
    failureIds: [],
    laws: { 'i steps': answer === undefined ? 'there is no answer' : '' },
  };
}
