import { expect, it } from 'vitest';
import type { Route } from '#worlds/web-app/model/protocol/messages.ts';
import { describeTrouble, findCause } from '#worlds/web-app/picture/statusLine.ts';
import { FAULTS, type Step, set, startSite } from './support.ts';

it.each<[string, Step[], number, Route, object]>([
  ['hung payments', FAULTS.payments, 25, 'view', { kind: 'heldThreads', part: 'payments', fault: 'hanging' }],
  ['a late bulkhead', [...FAULTS.payments, ...set(30, { bulkhead: 2 })], 55, 'view', { kind: 'abandonedQueue' }],
  [
    'async waiting',
    [...set(5, { waitsAsync: true }), ...FAULTS.payments],
    25,
    'buy',
    { kind: 'faultyPart', part: 'payments' },
  ],
  ['a stalled database', FAULTS.stall, 20, 'view', { kind: 'heldThreads', part: 'database', fault: 'frozen' }],
  ['a database that is back', FAULTS.stall, 35, 'view', { kind: 'aftermath', trigger: 'database', hasRetries: true }],
  ['a cache that is back', FAULTS.cache, 21, 'view', { kind: 'coldCache' }],
  ['an import', FAULTS.import, 25, 'view', { kind: 'jobs' }],
  ['a traffic spike', FAULTS.spike, 19, 'view', { kind: 'overload' }],
  ['a spike that is over', FAULTS.spike, 35, 'view', { kind: 'aftermath', trigger: 'traffic' }],
])('the status line finds the cause for %s, and says it in 70 characters', (_, steps, second, route, cause) => {
  const moment = startSite(steps).at(second);
  expect(findCause(moment, route)).toMatchObject(cause);
  expect(describeTrouble(moment, route).length).toBeLessThanOrEqual(70);
});
