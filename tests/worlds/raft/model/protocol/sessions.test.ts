import { describe, expect, it } from 'vitest';
import {
  askSession,
  MAX_SESSIONS,
  NO_SESSIONS,
  registerSession,
  rememberReply,
  type Sessions,
  type SessionUse,
  savedReply,
  touchSession,
} from '#worlds/raft/model/protocol/sessions.ts';

const use = (number: number, rest: Partial<SessionUse> = {}): SessionUse => ({
  client: 'client-1',
  session: 1,
  number,
  firstOpenNumber: 0,
  ...rest,
});

const one = registerSession(NO_SESSIONS, 'client-1', 1);

/** Sessions 1, 2, … up to `count`. */
function registerMany(count: number): Sessions {
  let sessions = NO_SESSIONS;
  for (let index = 1; index <= count; index += 1) sessions = registerSession(sessions, `client-${index}`, index);
  return sessions;
}

describe('a session', () => {
  it('caches a reply under its request number only', () => {
    const sessions = rememberReply(one, use(5), { value: 50 }, 2);
    expect(askSession(sessions, 1, 5)).toEqual({ is: 'kept', result: { value: 50 } });
    expect(askSession(sessions, 1, 6)).toEqual({ is: 'new' });
    expect(savedReply(sessions, 1, 5)).toEqual({ value: 50 });
    expect(savedReply(sessions, 1, 6)).toBeUndefined();
  });

  it('drops replies that the client has received, and reports their numbers as expired, not new', () => {
    let sessions = rememberReply(one, use(5), { value: 50 }, 2);
    sessions = rememberReply(sessions, use(6), { value: 60 }, 3);
    sessions = rememberReply(sessions, use(7, { firstOpenNumber: 6 }), { value: 70 }, 4);
    expect(sessions.get(1)!.replies.map((reply) => reply.number)).toEqual([6, 7]);
    expect(askSession(sessions, 1, 5)).toEqual({ is: 'expired' });
  });

  it('accepts replies out of order: a later number may take effect first', () => {
    const sessions = rememberReply(one, use(6, { firstOpenNumber: 5 }), { value: 60 }, 2);
    expect(askSession(sessions, 1, 5)).toEqual({ is: 'new' });
  });

  it('does not restore dropped replies when an old retry arrives late', () => {
    let sessions = rememberReply(one, use(7, { firstOpenNumber: 7 }), { value: 70 }, 2);
    sessions = touchSession(sessions, use(7, { firstOpenNumber: 3 }), 3);
    expect(askSession(sessions, 1, 5)).toEqual({ is: 'expired' });
  });

  it('that was never registered is expired, not fresh', () => {
    expect(askSession(one, 2, 1)).toEqual({ is: 'expired' });
    expect(touchSession(one, use(1, { session: 2 }), 5)).toBe(one);
  });

  it('is opened by a reply only in a leader-local table', () => {
    const sessions = rememberReply(NO_SESSIONS, use(5), { value: 50 }, 2);
    expect(savedReply(sessions, 1, 5)).toEqual({ value: 50 });
  });
});

describe('the session limit', () => {
  it('evicts the least recently used session', () => {
    const full = registerMany(MAX_SESSIONS);
    const over = registerSession(full, 'client-new', 1_000);
    expect(over.size).toBe(MAX_SESSIONS);
    expect(askSession(over, 1, 1)).toEqual({ is: 'expired' });
    expect(askSession(over, 2, 1)).toEqual({ is: 'new' });
  });

  it('counts replies and retries as use', () => {
    let full = registerMany(MAX_SESSIONS);
    full = rememberReply(full, use(1), { value: 1 }, 500);
    full = touchSession(full, use(1, { session: 2 }), 501);
    const over = registerSession(registerSession(full, 'client-new', 1_000), 'client-newer', 1_001);
    expect([1, 2, 3, 4, 5].filter((session) => over.has(session))).toEqual([1, 2, 5]);
  });

  it('also applies to a leader-local table', () => {
    const over = rememberReply(registerMany(MAX_SESSIONS), use(1, { session: 900 }), { value: 1 }, 901);
    expect(over.size).toBe(MAX_SESSIONS);
  });
});
