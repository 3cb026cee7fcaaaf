import { expect, it } from 'vitest';
import cases from './scoreboardCases.json' with { type: 'json' };
import { askWhatHelps, openLink, readScore } from './support.ts';

/** Moments of free play at which the page once misled. What it must show instead is model-labelled. */
type Expected = {
  /** By outcome id, the meter's figure and the twin's. */
  readonly meters?: { readonly [id: string]: readonly number[] | undefined };
  /** The meter to ask at, instead of the status line. */
  readonly askAt?: string;
  /** Patterns for the win's name and details, and for the first offer, any offer and no offer. */
  readonly change?: string;
  readonly detail?: string;
  readonly first?: string;
  readonly offered?: string;
  readonly never?: string;
};

it.each(cases)('%#: no longer: $mistake', ({ link, expected }) => {
  const { meters = {}, askAt, change, detail, first, offered, never, ...facts } = expected as Expected;
  const player = openLink(link);
  const score = readScore(player);
  const { win } = score;
  const { help, offers, titles, question } = askWhatHelps(player, askAt);
  expect({
    tone: score.tone,
    isStateFirst: score.isStateFirst,
    asked: score.asked?.id ?? null,
    remaining: score.remaining.map(({ id }) => id),
    isWinFirst: win?.isFirst,
    gain: win?.gain?.outcome.id ?? null,
    price: win?.price?.outcome.id ?? null,
    since: [win?.gain?.amount, win?.gain?.other, win?.gain?.leftover],
    leftover: win?.gain?.amount === 0 && win.leftover?.leftover,
    hasLeftover: win?.leftover !== undefined,
    outlook: help!.outlook,
    next: help!.next?.id,
    table: help!.tables[0]?.kind,
    uncovered: offers[0]?.effect.leftover?.outcome.id,
  }).toMatchObject(facts);
  for (const [id, figures] of Object.entries(meters)) {
    const { line, twinLine, gain } = score.meters.find(({ outcome }) => outcome.id === id)!;
    expect((gain === 0 ? [line] : [line, twinLine]).map((points) => Math.round(points.at(-1)![1]))).toEqual(figures);
  }
  if (change) expect(win!.name).toMatch(change);
  if (detail) expect(win!.details.join(' ')).toMatch(detail);
  if (first) expect(titles[0]).toMatch(new RegExp(first));
  if (offered) expect(titles).toContainEqual(expect.stringMatching(offered));
  if (never) expect(titles).not.toContainEqual(expect.stringMatching(never));
  const worsened = offers.flatMap(({ differences }) => differences.filter(({ gain }) => gain < 0));
  expect(worsened.map(({ outcome }) => outcome)).not.toContain(question.asked);
});
