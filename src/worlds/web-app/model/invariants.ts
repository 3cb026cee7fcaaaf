import type { Checker, Verdict } from '#engine/simulation/invariants/checker.ts';
import type { Route } from './protocol/messages.ts';
import type { WebApp } from './types.ts';

const ENDINGS = {
  requestRejected: 'was rejected',
  requestFailed: 'ended with an error',
  requestAbandoned: 'got no answer before its user gave up',
} as const;

type Kind = keyof typeof ENDINGS;

const neverFails = (
  texts: Pick<Checker, 'id' | 'title' | 'sentence'>,
  matches: (route: Route) => boolean,
): Checker<Verdict, WebApp, Kind> => ({
  ...texts,
  entryKinds: Object.keys(ENDINGS) as Kind[],
  start: { kind: 'kept' },
  step: (verdict, { kind, atMicros, id: entryId, data }) =>
    verdict.kind === 'broken' || !matches(data.route)
      ? verdict
      : { kind: 'broken', atMicros, entryId, because: `Request ${data.itemId} ${ENDINGS[kind]}.` },
  verdict: (verdict) => verdict,
});

export const webAppCheckers = [
  neverFails(
    { id: 'noViewFails', title: 'Browsing works', sentence: 'Every page view is served, if need be after a retry.' },
    (route) => route === 'view',
  ),
  neverFails(
    {
      id: 'noWriteFails',
      title: 'Uploading and buying work',
      sentence: 'Every upload and every purchase is served, if need be after a retry.',
    },
    (route) => route !== 'view',
  ),
];
