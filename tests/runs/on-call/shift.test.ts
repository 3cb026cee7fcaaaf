import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  areValidTries,
  type Deal,
  dealShift,
  getListing,
  getPoints,
  getScore,
  hasWrongMove,
  isSolved,
  listOptions,
} from '#runs/on-call/shift.ts';
import { readShiftLink, writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { incidentIndex } from '#worlds/registry/incidentIndex.prepared.ts';
import { listRightMoves as solve } from '../../support/rightMoves.ts';

const listIds = (deal: Deal, verdict: string) =>
  getListing(deal).options.flatMap((option) => (option.verdict === verdict ? option.id : []));
const ALL: readonly Deal[] = incidentIndex.map(({ id, seeds }) => ({ incidentId: id, seed: seeds[0]! }));
const read = (link: string) => readShiftLink(new URLSearchParams(link.split('?')[1]));

describe('the deck', () => {
  it('has five incidents for each system, and eight for the web app', () => {
    expect(WORLD_IDS.map((id) => incidentIndex.filter(({ world }) => world === id).length)).toEqual([
      5, 5, 5, 5, 5, 5, 8,
    ]);
    expect(new Set(incidentIndex.map(({ id }) => id)).size).toBe(38);
  });

  it.each(ALL)('$incidentId has three or four options, of which one works and one doesn’t', (deal) => {
    const { id, options } = getListing(deal);
    expect([3, 4]).toContain(options.length);
    expect(solve(deal).length).toBeGreaterThan(0);
    expect(listIds(deal, 'fixes').length).toBeLessThan(options.length);
    expect(new Set(options.map(({ phrase }) => phrase)).size).toBe(options.length);
    for (const part of [id, ...options.map((option) => option.id)]) expect(part).toMatch(/^[a-z\d-]+$/);
  });

  it('gives most alerts two causes with the same options, and different answers', () => {
    const getLook = (deal: Deal) =>
      JSON.stringify([
        getListing(deal).alert,
        getListing(deal)
          .options.map(({ phrase }) => phrase)
          .sort(),
      ]);
    const hasTwin = (deal: Deal) =>
      ALL.some(
        (other) => getLook(other) === getLook(deal) && listIds(other, 'fixes').join() !== listIds(deal, 'fixes').join(),
      );
    expect(ALL.filter(hasTwin).length).toBeGreaterThan(15);
  });

  it('has no seed that a cut-off link could turn into another', () => {
    const begins = (seed: number, other: number) => seed !== other && String(seed).startsWith(String(other));
    expect(
      incidentIndex.filter(({ seeds }) => seeds.some((seed) => seeds.some((other) => begins(seed, other)))),
    ).toEqual([]);
  });

  it('offers “Change nothing” last, and more often than it’s right', () => {
    const offering = ALL.filter((deal) => listOptions(deal).some(({ id }) => id === 'nothing'));
    const right = offering.filter((deal) => listIds(deal, 'fixes').includes('nothing'));
    for (const deal of offering) expect(listOptions(deal).at(-1)!.id).toBe('nothing');
    expect(right.length).toBeGreaterThan(1);
    expect(offering.length).toBeGreaterThan(2 * right.length);
  });
});

describe('the web app’s incidents', () => {
  const deals = ALL.filter((deal) => getListing(deal).world === 'web-app');
  const pairs = deals.filter((deal) => solve(deal).length === 2);
  const isRightAtOnce = (deal: Deal, moves: readonly string[]) =>
    [moves.slice(0, 1), moves].some(
      (tries) => areValidTries(deal, tries) && isSolved(deal, tries) && !hasWrongMove(deal, tries),
    );

  it('share one alert, and at least four take two moves', () => {
    expect(new Set(deals.map((deal) => getListing(deal).alert)).size).toBe(1);
    expect(pairs.length).toBeGreaterThanOrEqual(4);
    expect(deals.filter((deal) => solve(deal).includes('servers'))).toHaveLength(1);
  });

  it('have no fixed sequence of moves that solves more than three', () => {
    const ids = ['bulkhead', 'workers', 'deadlines', 'budget', 'servers'];
    for (const moves of ids.flatMap((first) => ids.map((second) => [first, second])))
      expect(deals.filter((deal) => isRightAtOnce(deal, moves)).length, moves.join()).toBeLessThanOrEqual(3);
  });

  it.each(pairs)('$incidentId has a pair that works in either order, and costs nothing', (deal) => {
    expect(Object.keys(getListing(deal).secondMoves).sort()).toEqual(listIds(deal, 'half').sort());
    for (const tries of [solve(deal), solve(deal).toReversed()]) expect(getScore([deal], [tries])).toBe(100);
    expect(isSolved(deal, solve(deal).slice(0, 1))).toBe(false);
  });

  it.each(pairs)('$incidentId keeps its options’ numbers at the second alert', (deal) => {
    const listOrder = (firstMove?: string) => listOptions({ ...deal, firstMove }).map(({ id }) => id);
    expect(listOrder(solve(deal)[0])).toEqual(listOrder());
  });

  it('end a hard shift with one that takes two moves', () =>
    fc.assert(fc.property(fc.nat(), (seed) => solve(dealShift(seed, { isHard: true }).at(-1)!).length === 2)));

  it('offers a failed option again at the second alert, but not the move that is in force', () => {
    const deal = { incidentId: 'web-1', seed: 3 };
    expect(getScore([deal], [['workers', 'bulkhead', 'workers', 'deadlines']])).toBe(20);
    expect(areValidTries(deal, ['workers', 'bulkhead', 'workers'])).toBe(true);
    expect(areValidTries(deal, ['bulkhead', 'workers', 'workers'])).toBe(false);
    expect(areValidTries(deal, ['bulkhead', 'bulkhead'])).toBe(false);
  });
});

describe('points', () => {
  const deal = ALL.find((each) => listIds(each, 'fails').length === 3)!;
  const helped = ALL.find((each) => listIds(each, 'helps').length > 0)!;

  it.each([
    [0, 100],
    [1, 60],
    [2, 20],
    [3, 20],
  ])('%i failed tries leave %i', (count, points) => {
    expect(getPoints(deal, [...listIds(deal, 'fails').slice(0, count), listIds(deal, 'fixes')[0]!])).toBe(points);
  });

  it('an option that only helps costs 20, and an unsolved incident counts nothing yet', () => {
    const tries = [listIds(helped, 'helps')[0]!, listIds(helped, 'fixes')[0]!];
    expect(getScore([helped, deal], [tries, listIds(deal, 'fails').slice(0, 1)])).toBe(80);
  });
});

describe('a shift', () => {
  const getIds = (deals: readonly Deal[]) => deals.map(({ incidentId }) => incidentId);

  it('has five setups', () =>
    fc.assert(
      fc.property(fc.nat(), (seed) => new Set(dealShift(seed).map((deal) => getListing(deal).setup)).size === 5),
    ));

  it('ends in the web app', () =>
    fc.assert(fc.property(fc.nat(), (seed) => getListing(dealShift(seed).at(-1)!).world === 'web-app')));

  it('keeps to the chosen systems', () => {
    const deals = dealShift(1, { worlds: ['streams'], length: 3 });
    expect(deals.map((deal) => getListing(deal).world)).toEqual(['streams', 'streams', 'streams']);
  });

  it('prefers unseen incidents, and then missed ones', () => {
    const [unseen, seen] = [getIds(ALL.slice(0, 2)), getIds(ALL.slice(2))];
    const missed = [...seen.slice(0, 2), seen.at(-1)!];
    expect(getIds(dealShift(1, { experience: { seen, missed } })).sort()).toEqual([...unseen, ...missed].sort());
  });
});

describe('a hard shift', () => {
  it('has five incidents that can be hard, and ends in the web app', () =>
    fc.assert(
      fc.property(fc.nat(), (seed) => {
        const deals = dealShift(seed, { isHard: true });
        expect(deals.filter((deal) => deal.isHard && getListing(deal).canBeHard)).toHaveLength(5);
        expect(getListing(deals.at(-1)!).world).toBe('web-app');
      }),
    ));

  it.each(WORLD_IDS)('can be limited to %s', (world) => {
    expect(dealShift(1, { worlds: [world], isHard: true }).length).toBeGreaterThanOrEqual(3);
  });

  it('stays hard in a challenge', () => {
    const deals = dealShift(1, { isHard: true });
    const challenge = { deals, rival: deals.map(solve), isRivalsRepeat: false };
    expect(read(writeShiftLink(challenge))).toEqual({ ok: true, value: challenge });
  });
});

it.each(incidentIndex)('a link that ends with $id opens whole or not at all', ({ id, seeds }) => {
  const normal = seeds.map((seed): Deal => ({ incidentId: id, seed }));
  for (const deal of [...normal, ...normal.map((each): Deal => ({ ...each, isHard: true }))]) {
    const link = writeShiftLink({ deals: [deal] });
    expect(read(link)).toEqual({ ok: true, value: { deals: [deal] } });
    for (let length = link.indexOf('?') + 2; length < link.length; length++)
      expect(read(link.slice(0, length))?.ok, link.slice(0, length)).toBe(false);
  }
});

describe('a challenge link', () => {
  const deals = dealShift(1);
  const rival = deals.map((deal) => [...listIds(deal, 'fails').slice(0, 1), ...solve(deal)]);
  const link = writeShiftLink({ deals, rival, isRivalsRepeat: true });

  it('keeps its incidents, seeds and tries', () => {
    expect(read(link)).toEqual({ ok: true, value: { deals, rival, isRivalsRepeat: true } });
  });

  it('doesn’t spell out the answers', () => {
    for (const id of rival.flat()) expect(link).not.toContain(id);
  });

  it('never opens another shift when it’s cut short', () => {
    for (let length = link.indexOf('beat=') + 5; length < link.length; length++) {
      const cut = read(link.slice(0, length))!;
      expect(['shift', 'beat']).toContain(!cut.ok && cut.problem.where);
    }
  });

  it.each<[string, string, string]>([
    ['an unknown incident', 'shift=1_mars-1.1', 'shift'],
    ['an unknown seed', `shift=1_${deals[0]!.incidentId}.999999`, 'shift'],
    ['an unknown option', 'beat=x&shift=1_queue-1.1', 'beat'],
    ['too many incidents', 'shift=11', 'shift'],
    [
      'tries that don’t end with a fix',
      writeShiftLink({ deals: deals.slice(0, 1), rival: [listIds(deals[0]!, 'fails').slice(0, 1)] }).split('?')[1]!,
      'beat',
    ],
  ])('refuses %s', (_, keys, where) => {
    expect(read(`?${keys}`)).toMatchObject({ ok: false, problem: { where } });
  });

  it('never throws', () =>
    fc.assert(
      fc.property(fc.nat(link.length), fc.string(), (index, text) => {
        const result = read(link.slice(0, index) + text + link.slice(index + 1));
        if (result?.ok) expect(getScore(result.value.deals, result.value.rival ?? [])).toBeLessThanOrEqual(500);
      }),
    ));
});

describe('a challenge in transit', () => {
  const deals = dealShift(1, { length: 2 });
  const rival = deals.map(solve);
  const challenge = { deals, rival, isRivalsRepeat: true, rivalsPlayId: 'x7' };
  const keys = writeShiftLink(challenge).split('?')[1]!;
  const readKeys = (text: string) => readShiftLink(new URLSearchParams(text));

  it.each([
    ['percent-encoded', encodeURIComponent(keys)],
    ['percent-encoded twice', encodeURIComponent(encodeURIComponent(keys))],
    ['escaped as HTML', keys.replaceAll('&', '&amp;')],
    ['wrapped in a quoted mail', `${keys.slice(0, -9)}\n> ${keys.slice(-9)}`],
    ['quoted-printable', keys.replaceAll('=', '=3D')],
    ['followed by punctuation', `${keys}).`],
    ['followed by a tracker', `${keys}?utm_source=mail`],
    ['followed by a text fragment', `${keys}:~:text=score`],
  ])('opens if it’s %s', (_, text) => {
    expect(readKeys(text)).toEqual({ ok: true, value: challenge });
  });

  it('is refused wherever it’s cut', () => {
    for (let length = 1; length < keys.length; length++)
      expect(readKeys(keys.slice(0, length))?.ok, keys.slice(0, length)).toBe(false);
  });

  it('has the length limit of other links', () => {
    expect(readKeys(`${keys}&x=${'a'.repeat(20_000)}`)).toMatchObject({ ok: false, problem: { where: 'link' } });
  });

  it.each(['', 'theme=dark', 'utm_source=mail'])('isn’t expected in “%s”', (text) => {
    expect(readKeys(text)).toBeUndefined();
  });
});
