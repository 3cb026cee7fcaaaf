import type { Explanation, Scenario, Stop } from './types.ts';

/** The title of a run that has neither a preset nor its author's headline. */
export const UNTITLED = 'Untitled story';

/** A story without words. It's stale, so it ends wherever its author leaves the playground. */
export const EMPTY_STORY = { endMs: 1, stale: true } as const;

/** A story's headline may no longer be true once its run has changed. */
export const getTitle = ({ title, story }: Scenario, preset?: Scenario): string =>
  story?.stale ? (preset?.title ?? UNTITLED) : title;

/** The keys of a story's *Why* and *What helps*. */
export const EXPLANATION_KEYS = ['why', 'help'] as const;

/** For another end of the story, at which its *Why* and *What helps* may no longer be true. */
export const withholdExplanations = <Story extends { readonly [key in 'why' | 'help']?: Explanation | undefined }>(
  story: Story,
): Story => ({
  ...story,
  ...(story.why && { why: { ...story.why, stale: true } }),
  ...(story.help && { help: { ...story.help, stale: true } }),
});

/** What an edited story adds to its run, except for the names, which describe the system. */
export function getStoryText({ title, stops, story, question, answers, by }: Scenario) {
  return { title, stops, story, question, answers, by };
}

/** For a run that follows from a story's, but isn't the one that its author wrote about. */
export function withoutStory(scenario: Scenario, preset: Scenario | undefined): Scenario {
  if (scenario.story === undefined) return scenario;
  const { stops: _s, story: _t, question: _q, answers: _a, by: _b, ...run } = scenario;
  return { ...run, title: preset?.title ?? UNTITLED };
}

export type StoryText = Partial<Pick<Scenario, 'stops' | 'story' | 'question' | 'answers'>>;

/** The editor saves a bet while it's being written. */
export function hasUnfinishedBet({ story, question, answers = [] }: StoryText): boolean {
  const isBegun = question !== undefined || answers.length > 0;
  const isFinished = question !== undefined && answers.length >= 2 && answers.some(({ right }) => right);
  return story !== undefined && isBegun && !isFinished;
}

/** Keeps a withheld step's place, so that the draft's steps stand in for it. */
const toPlaceholder = ({ when }: Stop): Stop => ({ when, why: '…', stale: true, drafted: true });

/** The fields that take the words that readers don't get out of a run. Its author's name goes with the last of them. */
export function getRedactions(
  { stops = [], story, question, answers = [] }: StoryText,
  preset: Scenario | undefined,
  isBetUnfinished = false,
): Partial<Scenario> {
  const isWithheld = ({ stale, drafted }: Stop) => stale && !drafted;
  const isBetWithheld = answers.some(({ stale }) => stale) || isBetUnfinished;
  const { why, help, ...rest } = story ?? {};
  const explanations = { ...(why && !why.stale && { why }), ...(help && !help.stale && { help }) };
  const hasOwnWords =
    (question !== undefined && !isBetWithheld) ||
    Object.keys(explanations).length > 0 ||
    stops.some(({ stale, drafted }) => !stale && !drafted);
  return {
    ...(stops.some(isWithheld) && { stops: stops.map((stop) => (isWithheld(stop) ? toPlaceholder(stop) : stop)) }),
    ...(isBetWithheld && { question: undefined, answers: undefined, shownWhen: undefined, watch: undefined }),
    ...(story && (why?.stale || help?.stale) && { story: { ...rest, endMs: story.endMs, ...explanations } }),
    ...(story?.stale && { title: preset?.title ?? UNTITLED }),
    ...(story?.stale && !hasOwnWords && { by: undefined }),
  };
}

/** A run as others may get it. It's the same object if nothing is withheld. */
export function withoutWithheldText(scenario: Scenario, preset: Scenario | undefined): Scenario {
  const redactions = Object.entries(getRedactions(scenario, preset, hasUnfinishedBet(scenario)));
  if (redactions.every(([key, value]) => scenario[key as keyof Scenario] === value)) return scenario;
  const fields = Object.entries({ ...scenario, ...Object.fromEntries(redactions) });
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as Scenario;
}
