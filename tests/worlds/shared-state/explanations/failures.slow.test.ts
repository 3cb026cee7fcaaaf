import { describe, expect, test } from 'vitest';
import { plainText } from '#engine/narration/wording.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';
import { testFailures } from '../../../support/testFailures.ts';

testFailures('shared-state', {
  extremes: {
    idleTimeoutMs: ['idle-timeout-too-short', 'idle-in-transaction'],
    claimTimeoutMs: ['claim-too-short', 'claim-too-long'],
    apps: ['backlog', 'hot-row'],
  },
  stretchExceptions: 'The links, the rests between lines and the limit for overdue jobs have fixed durations.',
});

const getDiagnosis = (id: string) => diagnose(loadCase(id))[0]!;

/** The changes of the shown fixes, then those of the folded ones. */
const getChanges = (id: string) =>
  diagnose(loadCase(id)).flatMap(({ fixes, foldedFixes }) => [...fixes, ...foldedFixes].map(({ changes }) => changes));

describe('races', () => {
  test.each([
    ['reports/d1-task-before-commit-1122', [{ publishing: 'afterCommit' }, { publishing: 'outbox' }]],
    ['reports/d2-two-replicas-rask-552', [{ claiming: 'skipLocked' }, { claiming: 'conditional' }]],
    [
      'reports/d3-lost-stock-medusa-16576',
      [{ counting: 'atomic' }, { counting: 'version' }, { isolation: 'repeatableRead' }],
    ],
    ['s=two-claim-one&set=processingMs:6s', [{ claiming: 'conditional' }]],
  ])('%s is fixed in the program, and never by the idle timeout', (id, expected) => {
    expect(getChanges(id)).toMatchObject(expected);
    expect(getChanges(id).flatMap(Object.keys)).not.toContain('idleTimeoutMs');
  });

  test('no row lock is offered for a job of 40 minutes, even without an idle timeout', () => {
    const { fixes, rejectedFixes } = getDiagnosis(
      's=two-claim-one&set=processingMs:40m,idleTimeoutMs:0,itemCount:1&until=2410000',
    );
    expect([fixes.map(({ id }) => id), rejectedFixes]).toEqual([['conditional-claim'], []]);
  });
});

describe('an orphaned claim', () => {
  const withSettings = (settings: string) => `s=conditional-claim&set=${settings}&do=crash:app-1@7000`;

  test('gets an expiry first, and names the price of a row lock', () => {
    const { fixes } = getDiagnosis(withSettings('itemCount:1'));
    expect(fixes[0]!.id).toBe('expiring-claim');
    expect(fixes[1]!.price).toContain('holds back vacuum');
  });

  test.each([
    ['itemCount:1', {}],
    ['itemCount:1,idleTimeoutMs:0', { idleTimeoutMs: 10_000 }],
    ['itemCount:1,processingMs:3m', { idleTimeoutMs: 480_000 }],
  ])('with %s, gets a row lock that outlasts the job and ends after a crash', (settings, timeout) => {
    expect(getChanges(withSettings(settings))).toContainEqual({ claiming: 'skipLocked', idempotent: true, ...timeout });
  });

  test('gets no row lock if a transaction would span a job of hours', () => {
    const { fixes } = getDiagnosis(withSettings('itemCount:1,processingMs:2h'));
    expect(fixes.map(({ id }) => id)).toEqual(['expiring-claim']);
  });

  test('says that a deploy stopped its app, and not that it crashed', () => {
    const { cause } = getDiagnosis('s=conditional-claim&set=itemCount:1&do=deploy@7000');
    expect(plainText(cause)).toContain('App 1 marked job 1 as taken, and was stopped at 7 s.');
  });
});

describe('the idle timeout', () => {
  const LOCKING = 's=two-claim-one&set=claiming:skipLocked,itemCount:1';

  test.each([
    ['processingMs:1,idleTimeoutMs:100', { idleTimeoutMs: 10_000 }],
    ['processingMs:2m,idleTimeoutMs:1m&until=200000', { idleTimeoutMs: 300_000 }],
    ['processingMs:8m,idleTimeoutMs:10s&until=500000', { claiming: 'conditional' }],
  ])('is too short with %s, which %o fixes', (settings, changes) => {
    expect(getChanges(`${LOCKING},${settings}`)).toEqual([changes]);
  });

  test('is lowered from a day to no less than 10 s', () => {
    const id = `${LOCKING},processingMs:1s,idleTimeoutMs:24h&do=crash:app-1@6500`;
    expect(getChanges(id)).toEqual([{ idleTimeoutMs: 10_000, idempotent: true }]);
  });

  test('is raised for the worker’s transaction too, although only the web app’s has run', () => {
    const id = 's=two-claim-one&set=task:upload,inbox:true,itemCount:1,processingMs:12s,idleTimeoutMs:400';
    expect(getChanges(id)).toEqual([{ idleTimeoutMs: 30_000 }]);
  });
});
