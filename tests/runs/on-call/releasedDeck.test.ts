import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Deal, getScore } from '#runs/on-call/shift.ts';
import { formatShift, type LinkedShift, readShiftLink } from '#runs/on-call/shiftLink.ts';
import { incidentIndex, type ListedOption } from '#worlds/registry/incidentIndex.prepared.ts';
import { workshops } from '../../engine/curriculum/support/workshops.ts';
import { readReleases } from '../../support/releasedNames.ts';

/* Links and stored shifts name incidents, seeds and options. A score is computed from the verdicts, and a try's letter from all of an incident's options. */

type Incident = {
  readonly seeds: readonly number[];
  readonly verdicts: object;
  /** Since 1.14.0. By the first move of a pair: the verdicts at the second alert. */
  readonly pairs?: object;
};

type Released = {
  readonly incidents: { readonly [id: string]: Incident };
  /** By workshop: the key under which its tries are stored. */
  readonly workshopShifts: { readonly [lesson: string]: string };
  /** By link: what its sender chose, and the score that it shows. */
  readonly challenges: { readonly [link: string]: LinkedShift & { readonly score: number } };
};

const toVerdicts = (options: readonly ListedOption[]) =>
  Object.fromEntries(options.map(({ id, verdict }) => [id, verdict]));

const incidents: Released['incidents'] = Object.fromEntries(
  incidentIndex.map(({ id, seeds, options, secondMoves }) => {
    const pairs = Object.entries(secondMoves).map(([firstId, second]) => [firstId, toVerdicts(second)]);
    return [
      id,
      { seeds, verdicts: toVerdicts(options), pairs: pairs.length > 0 ? Object.fromEntries(pairs) : undefined },
    ];
  }),
);

const workshopShifts: Released['workshopShifts'] = Object.fromEntries(
  workshops.map(({ lesson, steps }) => {
    const deals = steps.flatMap((step): readonly Deal[] => (step.kind === 'read' && step.deals) || []);
    return [lesson.id, formatShift(deals)];
  }),
);

// A step of each release: see `tests/released/README.md`.
if (process.env.FREEZE_DECK !== undefined) {
  const file = `${process.env.FREEZE_DECK}.json`;
  const { challenges = {} } = new Map(readReleases<Released>('released/deck')).get(file) ?? {};
  writeFileSync(`tests/released/deck/${file}`, JSON.stringify({ incidents, workshopShifts, challenges }));
}

describe.each(readReleases<Released>('released/deck'))('the deck of %s', (_, released) => {
  test.each(Object.entries(released.incidents))('%s keeps its seeds, options and verdicts', (id, pinned) => {
    expect(incidents[id]?.seeds).toEqual(expect.arrayContaining([...pinned.seeds]));
    expect(incidents[id]?.verdicts).toEqual(pinned.verdicts);
    expect(incidents[id]?.pairs).toEqual(pinned.pairs);
  });

  test('each workshop keeps its shift', () => {
    expect(workshopShifts).toMatchObject(released.workshopShifts);
  });

  test.each(Object.entries(released.challenges))('%s has the same tries and score', (link, { score, ...shift }) => {
    expect(readShiftLink(new URLSearchParams(link.split('?')[1]))).toEqual({ ok: true, value: shift });
    expect(getScore(shift.deals, shift.rival!)).toBe(score);
  });
});
