import { RunHistory } from '#engine/narration/runHistory.ts';
import type { MeterQuestion, Wait } from '#engine/narration/waits.ts';
import { plainText } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { listSteps } from '#page/features/why/scoreSteps.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { readCounterfactual } from '../../../runs/forks/support.ts';
import type { PlaygroundDriver } from '../../../support/playground/driver.ts';

/** The steps as the page shows them, at an outcome's meter or else at the status line. */
export function readSteps(player: PlaygroundDriver, outcomeId?: string) {
  const { session, playground } = player;
  const outcome = playground.outcomes.find(({ id }) => id === outcomeId);
  const counterfactual = readCounterfactual(player);
  const question = readQuestion(session, playground, outcome, counterfactual?.end ? undefined : counterfactual);
  const steps = listSteps(question, player.askWhy(undefined, outcome), playground.fixes);
  const texts = steps.map(({ text }) => plainText(text));
  return { question, texts, text: texts.join(' ') };
}

/** What each unfinished job waits for, as its world classifies it for a question. */
export function listWaits({ state }: PlaygroundDriver, meter: MeterQuestion): readonly Wait[] {
  const { scenario, world, viewMicros } = state;
  const recorded = recordRunCached({ ...scenario, untilMs: microsToMs(viewMicros) }, world);
  return getExplanations(world.id).reasons.backlog?.(new RunHistory(recorded, viewMicros), meter)?.waits ?? [];
}
