import { beforeAll, expect, test } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { listDistinctCases } from '../../../scripts/pins/snapshots.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { readLinkedCard, readLinkedQuestion } from '../../support/releasedCardLinks.ts';
import { setUpPlayer } from '../features/player/player.tsx';

/* `card=message-250` and `event=40` are positions in a run. One more trace entry or event would make them open something else. */

type Released = {
  /** Since 1.9.0. */
  readonly cards?: { readonly [name: string]: { readonly link: string; readonly opens: object } };
  /** Since 1.11.0: links with the key `why`, and what they ask. */
  readonly whyLinks?: { readonly [link: string]: object };
};

beforeAll(() => Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id))));
setUpPlayer();

const cases = listDistinctCases(readPins<Released>('surface'), ({ cards = {} }) => Object.entries(cards)).map(
  ([version, [name, card]]) => ({ version, name, ...card }),
);

test.each(cases)('$version: the link to $name opens the same card', async ({ link, opens }) => {
  expect(await readLinkedCard(link)).toMatchObject(opens);
});

const whyLinks = listDistinctCases(readPins<Released>('surface'), ({ whyLinks = {} }) => Object.entries(whyLinks));

test.each(whyLinks)('%s: %j asks the same question', async (_, [link, question]) => {
  expect(await readLinkedQuestion(link)).toMatchObject(question);
});
