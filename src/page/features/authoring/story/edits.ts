import { maxOf } from '#common/utils/math.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { UNTITLED, withholdExplanations } from '#engine/simulation/scenarios/authorsText.ts';
import { findAuthorName } from '#engine/simulation/scenarios/migrations/authorName.ts';
import { MAX_STOPS } from '#engine/simulation/scenarios/shape.ts';
import type { AnswerOption, Explanation, Scenario } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { getExtendedUntilMs } from '#runs/playback/playground.ts';
import { isAnswerCurrent } from '../../../state/bets.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import {
  findOwnHeadline,
  hasQuestion,
  type OpenedStory,
  withholdRightAnswer,
  withholdSteps,
} from '../../story/openedStory.ts';
import type { TimedStop } from '../../story/steps.ts';
import type { OwnSteps } from '../../story/useTimedStops.ts';
import { sanitizeText } from '../sanitizeText.ts';

export type Bet = { readonly question: string; readonly answers: readonly AnswerOption[] };

/** A story as it stands in the editor's fields, so any text may be empty. What is undefined is the draft's. */
export type Edits = {
  readonly headline: string | undefined;
  readonly isHeadlineStale: boolean;
  readonly outcomeId: string | undefined;
  readonly why?: Explanation | undefined;
  readonly help?: Explanation | undefined;
  readonly rows: readonly Parameters[];
  readonly removedRows: readonly string[];
  readonly steps: readonly TimedStop[] | undefined;
  readonly bet: Bet | undefined;
  readonly by: string;
  readonly names: Scenario['names'];
  readonly endMs: number;
};

export function toEdits(opened: OpenedStory, steps: Edits['steps']): Edits {
  const { scenario, request } = opened;
  const { question = '', answers = [], story, names } = scenario;
  const headline = findOwnHeadline(scenario);
  return {
    headline,
    isHeadlineStale: headline !== undefined && story?.stale === true,
    outcomeId: story?.outcomeId,
    why: story?.why,
    help: story?.help,
    rows: story?.rows ?? [],
    removedRows: story?.removedRows ?? [],
    steps,
    bet: hasQuestion(opened)
      ? { question, answers: isAnswerCurrent(scenario) ? answers : withholdRightAnswer(answers) }
      : undefined,
    by: findAuthorName(scenario.by) ?? '',
    names,
    endMs: microsToMs(request.endMicros),
  };
}

const clean = (text = ''): string | undefined => sanitizeText(text) || undefined;

const cleanExplanation = (own: Explanation | undefined): Explanation | undefined =>
  own && clean(own.text) ? { ...own, text: clean(own.text)! } : undefined;

const cleanSteps = (steps: readonly TimedStop[]): readonly TimedStop[] =>
  steps.flatMap((step) => (clean(step.why) ? { ...step, why: clean(step.why)! } : []));

function cleanAnswers(answers: readonly AnswerOption[]): readonly AnswerOption[] {
  return answers.flatMap(({ because, ...answer }) => {
    const [text, reason] = [clean(answer.text), clean(because)];
    return text === undefined ? [] : { ...answer, text, ...(reason && { because: reason }) };
  });
}

/** The valid scenario that tells the story. Empty texts are left out. */
export function applyEdits({ scenario, isPlayground }: OpenedStory, original: OwnSteps, edits: Edits): Scenario {
  const { steps, bet, endMs, outcomeId, rows, removedRows } = edits;
  const [why, help] = [edits.why, edits.help].map(cleanExplanation);
  const headline = clean(edits.headline);
  const question = clean(bet?.question);
  const answers = cleanAnswers(bet?.answers ?? []);
  return {
    ...scenario,
    untilMs: isPlayground ? getExtendedUntilMs(scenario, msToMicros(endMs)) : scenario.untilMs,
    title: headline ?? getLoadedPreset(scenario.preset)?.title ?? UNTITLED,
    story: {
      endMs,
      ...(headline && edits.isHeadlineStale && { stale: true }),
      ...(outcomeId && { outcomeId }),
      ...(why && { why }),
      ...(help && { help }),
      ...(rows.length > 0 && { rows }),
      ...(removedRows.length > 0 && { removedRows }),
    },
    // Untouched stops keep their conditions.
    stops:
      steps &&
      (steps === original.stops && !steps.some(({ stale }) => stale)
        ? scenario.stops
        : [...cleanSteps(steps), ...original.unmet].slice(0, MAX_STOPS)),
    question,
    answers: answers.length > 0 ? answers : undefined,
    // These belong to the preset's question. A new question is answered at the end of the run.
    ...(question !== scenario.question && { shownWhen: undefined, watch: undefined }),
    by: clean(edits.by),
    names: edits.names,
  };
}

/** A story covers every action, and every step that its author wrote. */
export const getEarliestEndMs = ({ script }: Scenario, { steps = [] }: Edits): number =>
  maxOf([
    1,
    ...script.map((entry) => microsToMs(getEntryMicros(entry))),
    ...steps.flatMap(({ when, drafted }) => (drafted ? [] : when.atMs)),
  ]);

/** Another end makes another run, so all of the author's words need a review. */
export const withEnd = (edits: Edits, endMs: number): Edits => ({
  ...withholdExplanations(edits),
  endMs,
  isHeadlineStale: edits.headline !== undefined,
  steps:
    edits.steps &&
    withholdSteps(edits.steps).map((step) =>
      step.when.atMs > endMs ? { ...step, when: { atMs: endMs }, stale: true } : step,
    ),
  bet: edits.bet && { ...edits.bet, answers: withholdRightAnswer(edits.bet.answers) },
});

const confirm = <Text extends { readonly stale?: true }>({ stale: _, ...text }: Text) => text;

export const withAllConfirmed = (edits: Edits): Edits => ({
  ...edits,
  isHeadlineStale: false,
  why: edits.why && confirm(edits.why),
  help: edits.help && confirm(edits.help),
  steps: edits.steps?.map((step) => (step.drafted ? step : confirm(step))),
  bet: edits.bet && { ...edits.bet, answers: edits.bet.answers.map(confirm) },
});
