import type { Explanation, Scenario } from './types.ts';

/** The title of a run that has neither a preset nor its author's headline. */
export const UNTITLED = 'Untitled story';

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
