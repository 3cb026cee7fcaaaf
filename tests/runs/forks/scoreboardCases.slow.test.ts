import { expect, it } from 'vitest';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import cases from './scoreboardCases.json' with { type: 'json' };
import { askStory, askWhatHelps, openLink, readCounterfactual, readScore } from './support.ts';

/** Moments of free play at which the page once misled. What it must show instead is model-labelled. */
type Expected = {
  /** By outcome id, the meter's figure and the counterfactual's. */
  readonly meters?: { readonly [id: string]: readonly number[] | undefined };
  /** The meter to ask at, instead of the status line. */
  readonly askAt?: string;
  /** A pattern for an offer, and the outcome that it shows as its cost. */
  readonly offerCost?: readonly string[];
  /** Patterns for the heading of *Why?*, and for the first offer, any offer and no offer. */
  readonly fact?: string;
  readonly first?: string;
  readonly offered?: string;
  readonly never?: string;
  /** Patterns for the fixes from the start, in their order. */
  readonly cures?: readonly string[];
};

it.each(cases)('%#: no longer: $mistake', ({ link, expected }) => {
  const { meters = {}, askAt, offerCost, fact, first, offered, never, cures, ...facts } = expected as Expected;
  const player = openLink(link);
  const score = readScore(player);
  const { win } = score;
  const counterfactual = readCounterfactual(player);
  const gestures = counterfactual?.change.gestures ?? [];
  const { help, offers, titles, question } = askWhatHelps(player, askAt);
  expect({
    tone: score.tone,
    isStateFirst: score.isStateFirst,
    asked: score.asked?.id ?? null,
    remaining: score.remaining.map(({ id }) => id),
    troubles: score.troubles.map(({ id }) => id),
    hasState: score.condition !== undefined,
    hasNews: score.hasNews,
    change: gestures.map(({ kind }) => kind),
    hasCapacity: gestures.some(({ isCapacity }) => isCapacity),
    verdict: win?.kind ?? null,
    showsPurpose:
      readQuestion(player.session, player.playground, undefined, counterfactual).fixNote?.kind === 'purpose',
    gain: win?.gain?.outcome.id ?? null,
    cost: win?.cost?.outcome.id ?? null,
    since: [win?.gain?.amount, win?.gain?.other, win?.gain?.leftover],
    leftover: win?.gain?.amount === 0 && win.gain.leftover,
    hasLeftover: counterfactual?.differences.some(({ leftover }) => leftover > 0),
    hasTroubleAhead: help!.hasTroubleAhead,
    hasOffers: offers.length > 0,
  }).toMatchObject(facts);
  for (const [id, figures] of Object.entries(meters)) {
    const { line, counterfactualLine, gain } = score.meters.find(({ outcome }) => outcome.id === id)!;
    expect((gain === 0 ? [line] : [line, counterfactualLine]).map((points) => Math.round(points.at(-1)![1]))).toEqual(
      figures,
    );
  }
  if (fact) expect(question.fact).toMatch(new RegExp(fact));
  if (offerCost) {
    const offer = offers[titles.findIndex((title) => title.match(offerCost[0]!))];
    expect(offer?.effect.cost?.outcome.id).toBe(offerCost[1]);
  }
  if (cures)
    expect(askStory(player, askAt).cures.slice(0, cures.length)).toMatchObject(
      cures.map((cure) => ({ label: expect.stringMatching(cure) })),
    );
  if (first) expect(titles[0]).toMatch(new RegExp(first));
  if (offered) expect(titles).toContainEqual(expect.stringMatching(offered));
  if (never) expect(titles).not.toContainEqual(expect.stringMatching(never));
  const worsened = offers.flatMap(({ differences }) => differences.filter(({ gain }) => gain < 0));
  expect(worsened.map(({ outcome }) => outcome)).not.toContain(question.asked);
});
