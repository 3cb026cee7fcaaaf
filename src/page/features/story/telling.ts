import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Explanation } from '#engine/simulation/scenarios/types.ts';
import type { Story } from '#runs/stories/story.ts';
import { countStaleTexts, findCurrentHeadline, hasStoryBet, isAuthored, type OpenedStory } from './openedStory.ts';
import {
  listStepMoments,
  refreshDraftedSteps,
  type ShownStep,
  type TimedStop,
  toDraftedStops,
  toShownSteps,
} from './steps.ts';

/** A *Why* or a *What helps*. An author's is shown exactly as it was typed, and never as measured. */
export type ToldText = { readonly text: string; readonly isAuthors: boolean };

type Screen =
  | { readonly kind: 'bet' | 'summary' | 'comparison'; readonly atMicros?: undefined }
  | { readonly kind: 'steps' | 'secondAct'; readonly atMicros: Micros };

/** What a reader gets. */
type Telling = {
  /** A bet comes first, and the summary then waits until after the steps. */
  readonly screens: readonly Screen[];
  readonly steps: readonly ShownStep[];
  /** Undefined if the story has the draft's. */
  readonly headline: string | undefined;
  readonly why: ToldText | undefined;
  readonly help: ToldText | undefined;
  readonly isAuthored: boolean;
  /** Anyone may have changed the run, so it bears its author's name only beside words that they have confirmed. */
  readonly hasByline: boolean;
  /** How many texts are left out, because they may no longer be true. */
  readonly staleCount: number;
};

function chooseText(own: Explanation | undefined, drafted: string | undefined): ToldText | undefined {
  if (own && !own.stale) return { text: own.text, isAuthors: true };
  return drafted ? { text: drafted, isAuthors: false } : undefined;
}

/** Combines the author's words with our draft, which is undefined until it's ready, and for any run but a playground's. */
export function tellStory(
  opened: OpenedStory,
  stops: readonly TimedStop[] | undefined,
  draft: Story | undefined,
): Telling {
  const { scenario } = opened;
  const hasAuthor = isAuthored(opened);
  const drafted = draft ? toDraftedStops(draft) : [];
  // The draft's steps stand in for those that are withheld.
  const replaceable = stops?.map((stop): TimedStop => (stop.stale ? { ...stop, drafted: true } : stop));
  const currentStops = replaceable ? refreshDraftedSteps(replaceable, drafted) : drafted;
  const steps = hasAuthor ? toShownSteps(currentStops, draft) : (draft?.steps ?? []);
  const toScreens = (kind: 'steps' | 'secondAct', shown: readonly ShownStep[]) =>
    listStepMoments(shown).map((atMicros): Screen => ({ kind, atMicros }));
  const hasBet = hasStoryBet(opened);
  const told: readonly Screen[] = hasBet
    ? [{ kind: 'bet' }, ...toScreens('steps', steps), { kind: 'summary' }]
    : [{ kind: 'summary' }, ...toScreens('steps', steps)];
  const headline = findCurrentHeadline(opened);
  const why = chooseText(scenario.story?.why, draft?.why);
  const help = chooseText(scenario.story?.help, draft?.help);
  const hasOwnWords = hasBet || why?.isAuthors || help?.isAuthors || steps.some(({ kind }) => kind === 'author');
  const isAllWithheld = scenario.story?.stale && !hasOwnWords;
  return {
    screens: draft ? [...told, ...toScreens('secondAct', draft.secondAct?.steps ?? []), { kind: 'comparison' }] : told,
    steps,
    headline,
    why,
    help,
    isAuthored: hasAuthor,
    hasByline: hasAuthor && !isAllWithheld,
    staleCount: countStaleTexts({ ...scenario, stops }),
  };
}
