import { describe, expect, test } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { isWorthListing, rareCount } from '#engine/simulation/metrics/values.ts';
import type { Json } from '#engine/simulation/scenarios/types.ts';
import { isLate } from '#worlds/leader-election/model/protocol/fence.ts';
import { workshop } from '#worlds/leader-election/teaching/workshop.ts';
import { ElectionRun } from '../../../support/electionRun.ts';

/** The leader freezes in mid-write. The next lease is granted at 10.4 s. */
function countWrites(resumeAtMs: number, parameters: { readonly [name: string]: Json } = {}) {
  const script = [
    { atMs: 4_600, do: 'pause', target: 'leader' },
    { atMs: resumeAtMs, do: 'resume', target: 'coordinator-1' },
  ];
  const run = new ElectionRun({ prepareMs: 700, ...parameters }, script, 7).runUntil(20_000);
  return {
    stale: run.metric('staleWritesAccepted'),
    late: run.metric('lateWritesAccepted'),
    lateRefused: run.metric('lateWritesRefused'),
    duplicates: run.metric('jobsDoneTwice'),
  };
}

describe('a frozen leader’s write', () => {
  test('is neither late nor stale before the next grant', () => {
    expect(countWrites(9_000)).toMatchObject({ stale: 0, late: 0, lateRefused: 0 });
  });

  test('passes the fence before its successor has written, and duplicates the job', () => {
    expect(countWrites(11_200)).toEqual({ stale: 0, late: 1, lateRefused: 0, duplicates: 1 });
  });

  test('is refused at that moment if storage checks revisions', () => {
    const counts = countWrites(11_200, { storageComparesRevision: true });
    expect(counts).toEqual({ stale: 0, late: 0, lateRefused: 1, duplicates: 0 });
  });

  test('is refused after its successor has written', () => {
    expect(countWrites(13_600)).toEqual({ stale: 0, late: 0, lateRefused: 1, duplicates: 0 });
  });

  test.each(['storageChecksTokens', 'tokenRisesAtGrant'])('is late and stale without %s', (name) => {
    expect(countWrites(13_600, { [name]: false })).toMatchObject({ stale: 1, late: 1 });
  });
});

test('a write without a token is late only if another coordinator holds the lease', () => {
  const grant = { token: 34, holder: 'coordinator-2' } as const;
  expect([isLate(grant, 0, 'coordinator-1'), isLate(grant, 0, 'coordinator-2')]).toEqual([true, false]);
});

test('a rare count is listed only if it isn’t zero', () => {
  expect([0, 1].map((value) => isWorthListing(rareCount('late', 'Late', value)))).toEqual([false, true]);
});

describe('the gap in fencing', () => {
  const getPath = (steps: readonly string[]) => getLessonPath(resolvePlan(workshop, { steps }).content);

  test.each([[[]], [['pause', 'fencing', 'add-token', 'recap']]])(
    'is offered in the verdict and leads to its cure, in the plan %j',
    (steps) => {
      const { all } = getPath(steps);
      expect(all.get('fencing')!.links.find(({ isInVerdict }) => isInVerdict)?.step).toBe('old-leader-first');
      expect(all.get('old-leader-first')).toMatchObject({ next: 'check-revisions', fix: 'check-revisions' });
    },
  );

  test('follows the step on fencing in a plan that has its cure', () => {
    const { main, all } = getPath(['check-revisions']);
    expect(main.map(({ step }) => step.id)).toEqual(['pause', 'fencing', 'old-leader-first', 'check-revisions']);
    expect(all.get('fencing')!.links.filter(({ isInVerdict }) => isInVerdict)).toEqual([]);
  });
});
