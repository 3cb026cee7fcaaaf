import { expect, it } from 'vitest';
import { askStory, openLink } from '../forks/support.ts';
import cases from './troubleshootLinks.json' with { type: 'json' };

/* The cases' pages are model-labelled. */

it.each(cases)('$name leads to $pageId', ({ hash, pageId }) => {
  expect(askStory(openLink(hash)).failure?.pageId).toBe(pageId);
});

it.each([
  [0.5, false],
  [1, true],
])('at a failure rate of %s, names an outage: %s', (rate, isOutage) => {
  const { failure } = askStory(
    openLink(`#/play?s=sandbox-queue&r=3&do=set:failureProbability=${rate}@9000&t=20000&e=6`),
  );
  expect(failure!.name.includes('outage')).toBe(isOutage);
});
