import { readLink } from '#engine/simulation/scenarios/link.ts';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { createScoreReader } from '#page/features/session/score/scoreReading.ts';
import { Counterfactual } from '#runs/forks/counterfactual/counterfactual.ts';
import { describeMoves } from '#runs/forks/help/moves.ts';
import { findWhatHelps } from '#runs/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { complete } from '#runs/forks/task.ts';
import { toWhyRequest } from '#runs/stories/storyRequest.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { toLines } from '../../../scripts/diagnosis/forkAnswers.ts';
import { PlaygroundDriver } from '../../support/playground/driver.ts';
import { draftWithTable } from '../../support/storyTable.ts';

export function openLink(hash: string): PlaygroundDriver {
  const link = readLink(hash, catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  const player = new PlaygroundDriver(link.value.scenario, Math.round(link.value.view.viewMs! * 1_000));
  player.session.restoreTriedMove(link.value.view.tried);
  return player;
}

export const getRun = ({ session, playground }: PlaygroundDriver) => toPlaygroundRun(session, playground);

const counterfactuals = new WeakMap<PlaygroundDriver, Counterfactual | undefined>();

/** Keeps the counterfactual between calls, as the page does. */
export function readCounterfactual(player: PlaygroundDriver) {
  const { viewMicros } = player.state;
  const counterfactual = Counterfactual.of(getRun(player), viewMicros, counterfactuals.get(player));
  counterfactuals.set(player, counterfactual);
  if (counterfactual !== undefined) complete(counterfactual.catchUp(viewMicros));
  return counterfactual?.read(viewMicros);
}

/** The scoreboard of the paused run. */
export function readScore(player: PlaygroundDriver) {
  const counterfactual = readCounterfactual(player);
  return createScoreReader(player.session, player.playground)(
    counterfactual?.end ? undefined : counterfactual,
    player.state.viewMicros,
  );
}

export function readCounterfactualSentence(player: PlaygroundDriver): string | undefined {
  const { win } = readScore(player);
  return win && [win.headline, win.detail].join(' ').trim();
}

const getPreset = ({ state }: PlaygroundDriver) =>
  catalogue.presets.find(({ preset }) => preset === state.scenario.preset)!;

/** Asks at an outcome's meter, or else at the status line. */
export function askWhatHelps(player: PlaygroundDriver, outcomeId?: string, usual = getPreset(player).parameters) {
  const { session, playground, state } = player;
  const question = readQuestion(
    session,
    playground,
    playground.outcomes.find(({ id }) => id === outcomeId),
  );
  const help = complete(findWhatHelps(getRun(player), { ...question, nowMicros: state.viewMicros, usual }));
  const offers = help?.offers ?? [];
  return {
    question,
    help,
    offers,
    titles: offers.map(({ moves }) => describeMoves(moves)),
    lines: toLines(help, state.world),
  };
}

/** The story with which *Why?* leads, at an outcome's meter or else at the status line. */
export function askStory({ session, playground, state }: PlaygroundDriver, outcomeId?: string) {
  const { asked } = readQuestion(
    session,
    playground,
    playground.outcomes.find(({ id }) => id === outcomeId),
  );
  return draftWithTable(toWhyRequest(state.scenario, state.viewMicros, asked?.id, outcomeId === undefined));
}

/** Lowers the event limit of the forks whose script matches. */
export function limitForks(player: PlaygroundDriver, maxEvents: number, script = /./): PlaygroundDriver {
  const history = player.session.history();
  const fork = history.fork.bind(history);
  history.fork = (micros, options) =>
    fork(micros, script.test(JSON.stringify(options.script)) ? { ...options, maxEvents } : options);
  return player;
}
