import type { Session } from '#runs/playback/session.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { askWhyOfScore } from '../../session/askWhy.ts';
import { counterfactualModule, readRunningCounterfactual } from '../../session/counterfactual/useCounterfactual.ts';
import { readQuestion } from '../../session/score/scoreQuestion.ts';
import { createScoreReader } from '../../session/score/scoreReading.ts';

/** Asks *Why?* about a playground's meter or status line, as it reads once the run has paused. */
export function askAboutScore(session: Session, outcome?: Outcome): void {
  // The answer says what the latest change did, so it can't wait for the counterfactual's slices.
  counterfactualModule.get()?.getCounterfactualStore(session).readSync();
  const question = readQuestion(
    session,
    getPlayground(session.getState().scenario),
    outcome,
    readRunningCounterfactual(session),
  );
  askWhyOfScore(session, question.about, question);
}

/** Asks about a warning, or about an earlier harm or the user's actions if nothing is selected. Returns false if it doesn't ask. */
export function askAboutHarm(session: Session): boolean {
  const { scenario, selection } = session.getState();
  const { tone, asked } = createScoreReader(session, getPlayground(scenario))();
  const isHarmFirst =
    tone === 'alarm' || ((asked !== undefined || scenario.script.length > 0) && selection === undefined);
  if (isHarmFirst) askAboutScore(session);
  return isHarmFirst;
}
