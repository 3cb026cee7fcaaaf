import { formatCounted } from '#common/format/format.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import { hasUnfinishedBet, UNTITLED, withholdExplanations } from '#engine/simulation/scenarios/authorsText.ts';
import type { LinkView, OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { differingParameters } from '#engine/simulation/scenarios/scenario.ts';
import type { AnswerOption, Scenario, Stop } from '#engine/simulation/scenarios/types.ts';
import { getValidStops, hasPresetStops } from '#runs/playback/stops.ts';
import { type StoryRequest, toStoryRequest } from '#runs/stories/storyRequest.ts';
import { getQuestionPreset, hasBet } from '../../state/bets.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { opensAsPlayground } from '../../state/storyLink.ts';

/** A run with its story's end. Only a playground's story is drafted. */
export type OpenedStory = {
  readonly scenario: Scenario;
  readonly isPlayground: boolean;
  readonly request: StoryRequest;
  /** The link's view, for the player. */
  readonly view: LinkView;
};

export function openStory({ scenario, view }: Pick<OpenedLink, 'scenario' | 'view'>): OpenedStory {
  const isPlayground = opensAsPlayground(scenario, view);
  const request = isPlayground
    ? toStoryRequest(scenario, view.viewMs)
    : { scenario, endMicros: msToMicros(scenario.untilMs) };
  const viewMs = view.viewMs ?? microsToMs(request.endMicros);
  const { story, stops, answers } = scenario;
  // Until its headline is confirmed, a story's end follows the link.
  const isLonger = isPlayground && story?.stale && request.endMicros > msToMicros(story.endMs);
  const withheld = isLonger && {
    story: withholdExplanations(story),
    ...(stops && { stops: withholdSteps(stops) }),
    ...(answers && { answers: withholdRightAnswer(answers) }),
  };
  return {
    scenario: withheld ? { ...scenario, ...withheld } : scenario,
    isPlayground,
    request: withheld ? { ...request, scenario: { ...request.scenario, ...withheld } } : request,
    view: { ...view, ui: undefined, viewMs },
  };
}

export const withholdSteps = <Step extends Stop>(steps: readonly Step[]): readonly Step[] =>
  steps.map((step) => (step.drafted || !('atMs' in step.when) ? step : { ...step, stale: true }));

export const withholdRightAnswer = (answers: readonly AnswerOption[]): readonly AnswerOption[] =>
  answers.map((answer) => (answer.right ? { ...answer, stale: true } : answer));

/** The story's own steps, with those that may no longer be true marked as stale. Undefined if it has the draft's. */
export function listOwnStops({ scenario, isPlayground }: OpenedStory): readonly Stop[] | undefined {
  const preset = getLoadedPreset(scenario.preset);
  const { stops } = scenario;
  // A playground ignores the stops of the scenario that it came from.
  if (isPlayground && (stops === undefined || (stops.length > 0 && hasPresetStops(scenario, preset)))) return undefined;
  const valid = getValidStops(scenario, preset);
  return (stops ?? []).map((stop) => (valid.includes(stop) || stop.stale ? stop : { ...stop, stale: true }));
}

/** Whether anyone but Lockstep's drafter has told it. */
export const isAuthored = (opened: OpenedStory): boolean =>
  opened.scenario.story !== undefined || listOwnStops(opened) !== undefined;

/** Whether a setup's run starts with other settings than the setup's own. */
export function hasOwnStart(scenario: Scenario): boolean {
  const setup = isPlaygroundPreset(scenario) ? getLoadedPreset(scenario.preset) : undefined;
  return setup !== undefined && Object.keys(differingParameters(scenario, setup)).length > 0;
}

/** The title, unless the run got it from its preset. */
export const findOwnHeadline = ({ title, preset }: Scenario): string | undefined =>
  title === (getLoadedPreset(preset)?.title ?? UNTITLED) ? undefined : title;

/** What stands above our summary. Undefined if the draft's headline is the only one. */
export function findCurrentHeadline(opened: OpenedStory): string | undefined {
  const { scenario, isPlayground } = opened;
  const own = isAuthored(opened) && !scenario.story?.stale ? findOwnHeadline(scenario) : undefined;
  return isPlayground ? own : (own ?? getLoadedPreset(scenario.preset)?.title);
}

/** A playground doesn't ask the question of the scenario that it came from. */
export const hasQuestion = ({ scenario, isPlayground }: OpenedStory): boolean =>
  scenario.question !== undefined && (!isPlayground || scenario.story !== undefined);

/** A library's question may be about an action that this run lacks, so only an author puts it to a story's readers. */
export function hasStoryBet(opened: OpenedStory): boolean {
  const { scenario } = opened;
  const isAuthors = scenario.story !== undefined || getQuestionPreset(scenario) === undefined;
  return isAuthors && hasQuestion(opened) && hasBet(scenario) && scenario.answers?.some(({ right }) => right) === true;
}

/** How many of the author's texts wait for a review. */
export function countStaleTexts(scenario: Scenario): number {
  const { stops = [], answers = [], story } = scenario;
  const headline = findOwnHeadline(scenario) ? story : undefined;
  const texts = [...stops.filter(({ drafted }) => !drafted), ...answers, headline, story?.why, story?.help];
  return texts.filter((text) => text?.stale).length;
}

/** Tells an author what a story's readers won't get. Undefined if they get all of it. */
export function describeOmissions(scenario: Scenario): string | undefined {
  const count = countStaleTexts(scenario);
  const sentences = [
    count > 0 &&
      `The run has changed, so ${formatCounted(count, 'part')} of the story may no longer be true, and will be left out.`,
    hasUnfinishedBet(scenario) && 'Readers won’t get the bet until it has a question, two answers and a right one.',
  ];
  return sentences.filter(Boolean).join(' ') || undefined;
}
