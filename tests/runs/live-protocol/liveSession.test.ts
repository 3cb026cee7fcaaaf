import { describe, expect, test } from 'vitest';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import { type Listener, LiveSession, type Role } from '#runs/live-protocol/liveSession.ts';
import { parseParticipantUpdate, parsePresenterUpdate, type SessionUpdate } from '#runs/live-protocol/messages.ts';
import { countSolvedDares } from '#runs/live-protocol/submissions.ts';
import { parseUpdateWith, toUpdate } from '../../support/participantUpdates.ts';

const clockAt = (viewMicros: number) => ({ viewMicros, atMs: 0, speed: 1, speedSetting: 1 });
const run = { opened: '#/play?s=naive' };

/** A listener that records its updates. */
function createListener(role: Role = 'phone', heard = 0): Listener & { readonly news: SessionUpdate[] } {
  const news: SessionUpdate[] = [];
  return { role, lastVersion: heard, news, send: (line) => news.push(JSON.parse(line)) > 0 };
}

const createSession = () => new LiveSession('first', 0);

describe('LiveSession', () => {
  test('sends a late joiner the latest value of each topic, once', () => {
    const session = createSession();
    for (const at of [1, 2, 3]) session.updateFromPresenter({ sinceMs: 1, tab: 'screen', run, clock: clockAt(at) });
    const late = createListener();
    session.subscribe(late, 'a', 0);
    expect(late.news).toEqual([{ heard: 'first.7', run, clock: clockAt(3) }]);
  });

  test('sends a late joiner the latest view of the presenter', () => {
    const session = createSession();
    const view = { stageView: 'states', selected: 'worker-2' } as const;
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', run, view: { stageView: 'messages' } });
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', view });
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', clock: clockAt(1) });
    const late = createListener();
    session.subscribe(late, 'a', 0);
    expect(late.news).toMatchObject([{ run, view }]);
  });

  test('accepts a message with a known view or none, and refuses an unknown view', () => {
    const withView = (view?: object) => parsePresenterUpdate(JSON.stringify({ sinceMs: 1, tab: 'screen', run, view }));
    expect(withView()).toEqual({ sinceMs: 1, tab: 'screen', run });
    expect(withView({ stageView: 'states' })?.view).toEqual({ stageView: 'states' });
    expect(withView({ stageView: 'chart' })).toBeUndefined();
  });

  test('resumes from a cursor, and ignores a cursor from before a server restart', () => {
    const session = createSession();
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', run, clock: clockAt(1) });
    const first = createListener();
    session.subscribe(first, 'a', 0)!(0);
    const { heard } = first.news[0]!;
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', clock: clockAt(2) });
    const again = createListener('phone', session.parseCursor(heard));
    session.subscribe(again, 'a', 0);
    expect(again.news).toEqual([{ heard: 'first.4', clock: clockAt(2) }]);

    const next = new LiveSession('second', 0);
    next.updateFromPresenter({ sinceMs: 1, tab: 'screen', run, clock: clockAt(3) });
    expect(next.parseCursor(heard)).toBe(0);
  });

  test('sends only the latest values after backpressure', () => {
    const session = createSession();
    const phone = createListener();
    let isWritable = false;
    const blocked: Listener = { ...phone, send: (line) => isWritable && phone.send(line) };
    session.subscribe(blocked, 'a', 0);
    for (const at of [1, 2, 3]) session.updateFromPresenter({ sinceMs: 1, tab: 'screen', run, clock: clockAt(at) });
    isWritable = true;
    session.notify(blocked);
    session.notify(blocked);
    expect(phone.news).toEqual([{ heard: 'first.7', run, clock: clockAt(3) }]);
  });

  test('counts a phone between its long polls, until the grace period has passed', () => {
    const session = createSession();
    const projector = createListener('projector');
    session.subscribe(projector, 'projector', 0);
    const getCounts = () => projector.news.flatMap(({ counts }) => counts?.here ?? []);
    for (let nowMs = 0; nowMs <= 50_000; nowMs += 1_000) {
      session.subscribe(createListener(), 'a', nowMs)!(nowMs);
      session.tick(nowMs + 900);
    }
    expect(getCounts()).toEqual([1]);
    session.tick(50_000 + LIVE_LIMITS.participantGraceMs);
    expect(getCounts()).toEqual([1, 0]);
  });

  test('counts the bets on the current question, also of those who are disconnected', () => {
    const session = createSession();
    const projector = createListener('projector');
    session.subscribe(projector, '', 0);
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', ask: 'q' });
    const leave = ['a', 'b', 'c'].map((id) => session.subscribe(createListener(), id, 0)!);
    session.updateParticipant('a', toUpdate({ bet: { ask: 'q', place: 2 } }), 0);
    session.updateParticipant('b', toUpdate({ bet: { ask: 'q', place: 0 } }), 0);
    session.updateParticipant('c', toUpdate({ bet: { ask: 'another', place: 0 } }), 0);
    session.tick(0);
    expect(projector.news.at(-1)!.counts).toEqual({ here: 3, ask: 'q', bets: [1, 0, 1] });
    session.updateParticipant('a', toUpdate({ bet: { ask: 'q', place: 0 } }), 0);
    leave[1]!(0);
    session.tick(LIVE_LIMITS.participantGraceMs);
    expect(projector.news.at(-1)!.counts).toEqual({ here: 2, ask: 'q', bets: [2] });
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', ask: 'another' });
    session.tick(0);
    expect(projector.news.at(-1)!.counts).toEqual({ here: 2, ask: 'another', bets: [1] });
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', ask: '' });
    session.tick(0);
    expect(projector.news.at(-1)!.counts).toEqual({ here: 2, ask: '', bets: [] });
  });

  test('sends the presenter anonymous text answers and named scores', () => {
    const session = createSession();
    const [notes, phone] = [createListener('notes'), createListener()];
    session.subscribe(notes, '', 0);
    session.subscribe(phone, 'a', 0);
    const tried = { exercise: 'after-failure', kept: 2, checks: 3, link: '#/play?s=naive' };
    session.updateParticipant('a', toUpdate({ name: 'Pair 3', sentences: { where: 'In a table.' }, tried }), 7);
    session.updateParticipant('b', toUpdate({ sentences: { where: 'In a queue.' } }), 8);
    session.tick(0);
    const { sentences, board } = notes.news.at(-1)!;
    expect(sentences).toEqual({ where: ['In a table.', 'In a queue.'] });
    expect(board).toEqual([{ ...tried, name: 'Pair 3', atMs: 7 }]);
    // An emptied answer is removed.
    session.updateParticipant('a', toUpdate({ sentences: { where: '' } }), 9);
    session.tick(0);
    expect(notes.news.at(-1)).toEqual({ heard: expect.any(String), sentences: { where: ['In a queue.'] } });
    expect(phone.news).toEqual([]);
  });

  test('accepts votes only from participants assigned to the server being asked', () => {
    const session = createSession();
    const projector = createListener('projector');
    session.subscribe(projector, '', 0);
    for (const id of ['a', 'b']) session.subscribe(createListener(), id, 0);
    session.updateParticipant('a', toUpdate({ name: 'Ada' }), 0);
    session.updateParticipant('b', toUpdate({ name: 'Bob' }), 0);
    session.tick(0);
    expect(projector.news.at(-1)!.people).toEqual(['Ada', 'Bob']);

    const vote = { do: 'vote', number: 3, isGranted: true };
    const servers = { 'server-1': ['Ada'], 'server-2': ['Bob'] };
    expect(session.vote('b', vote, 0)).toBeUndefined();
    session.updateFromPresenter({
      sinceMs: 1,
      tab: 'screen',
      votes: { servers, asked: { voter: 'server-2', number: 3, question: {} } },
    });
    expect(session.vote('a', vote, 0)).toBeUndefined();
    // Votes have no cooldown, and work while other actions are disabled.
    expect(session.vote('b', vote, 0)).toEqual({ id: 'b', name: 'Bob', waitMs: 0 });
    expect(projector.news.at(-1)!.presses).toEqual([{ number: 1, press: vote, by: 'Bob' }]);
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', votes: { servers } });
    expect(session.vote('b', vote, 0)).toBeUndefined();
  });

  test('hides bets and presenter-only topics from participants', () => {
    const session = createSession();
    const phone = createListener();
    session.setJoinAddresses({ addresses: ['http://192.168.1.20:4321'], notesKey: 'secret' });
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', ask: 'q', run, notes: { answer: 2 } });
    session.subscribe(phone, 'a', 0);
    session.updateParticipant('a', toUpdate({ bet: { ask: 'q', place: 1 } }), 0);
    session.remoteControl({ do: 'playOrPause' }, 0);
    session.tick(0);
    expect(phone.news.map((news) => Object.keys(news))).toEqual([['heard', 'run']]);
  });

  test('follows the most recently opened presenter page', () => {
    const session = createSession();
    const phone = createListener();
    session.subscribe(phone, 'a', 0);
    expect(session.updateFromPresenter({ sinceMs: 5, tab: 'screen', clock: clockAt(1) })).toBe(true);
    expect(session.updateFromPresenter({ sinceMs: 4, tab: 'screen', clock: clockAt(9) })).toBe(false);
    expect(session.updateFromPresenter({ sinceMs: 6, tab: 'screen', clock: clockAt(2) })).toBe(true);
    expect(phone.news.map(({ clock }) => clock?.viewMicros)).toEqual([1, 2]);
  });

  test('rate-limits each participant separately, allowing a burst', () => {
    const session = createSession();
    const bet = { ask: 'q', place: 0 };
    const taken = Array.from({ length: 40 }, () => session.updateParticipant('a', toUpdate({ bet }), 0)).filter(
      Boolean,
    );
    expect(taken).toHaveLength(LIVE_LIMITS.rateLimitBurst);
    expect(session.updateParticipant('b', toUpdate({ bet }), 0)).toBeDefined();
    expect(session.updateParticipant('a', toUpdate({ bet }), 1000)).toBeDefined();
    // A clock that jumps back costs no tokens.
    expect(session.updateParticipant('a', toUpdate({ bet }), 0)).toBeDefined();
  });

  test('preserves names after a restart, whoever reconnects first', () => {
    const session = createSession();
    const { name } = createSession().updateParticipant('a', toUpdate(), 0)!;
    session.subscribe(createListener(), 'b', 0);
    expect(session.updateParticipant('a', toUpdate({ name }), 0)!.name).toBe(name);
    expect(session.updateParticipant('b', toUpdate(), 0)!.name).not.toBe(name);
  });

  test('gives every participant a unique name', () => {
    const session = createSession();
    const names = Array.from({ length: 130 }, (_, id) => session.updateParticipant(`${id}`, toUpdate(), 0)!.name);
    expect(new Set(names).size).toBe(130);
    expect(session.updateParticipant('0', toUpdate({ name: 'Pair 3' }), 0)!.name).toBe('Pair 3');
    expect(session.updateParticipant('1', toUpdate({ name: 'Pair 3' }), 0)!.name).toBe('Pair 3 (2)');
    // Re-sending one's own name keeps it.
    expect(session.updateParticipant('0', toUpdate({ name: 'Pair 3' }), 0)!.name).toBe('Pair 3');
  });

  test('queues actions while they are enabled, until the presenter acknowledges them', () => {
    const session = createSession();
    const projector = createListener('projector');
    session.subscribe(projector, '', 0);
    const press = { do: 'crash', target: 'server-1' };
    expect(session.act('a', press, 0)).toBeUndefined();
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', isOpen: true });
    const { name, isTaken } = session.act('a', press, 0)!;
    expect(isTaken).toBe(true);
    session.remoteControl({ do: 'playOrPause' }, 0);
    const [first, second] = projector.news.at(-1)!.presses!;
    expect(first).toEqual({ number: 1, press, by: name });
    expect(second).toEqual({ number: 2, press: { do: 'playOrPause' } });

    // A reloaded presenter page receives only unacknowledged actions.
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', done: 1 });
    const again = createListener('projector');
    session.subscribe(again, '', 0);
    expect(again.news[0]!.presses).toEqual([second]);
    session.tick(LIVE_LIMITS.maxActionAgeMs + 1);
    expect(again.news.at(-1)!.presses).toEqual([]);
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', isOpen: false });
    expect(session.act('b', press, 0)).toBeUndefined();
  });

  test('applies an action cooldown that grows with the number of participants', () => {
    const session = createSession();
    session.updateFromPresenter({ sinceMs: 1, tab: 'screen', isOpen: true });
    const press = { do: 'heal' };
    const isTakenAt = (nowMs: number) => session.act('a', press, nowMs)!.isTaken;
    expect([0, LIVE_LIMITS.minCooldownMs - 1, LIVE_LIMITS.minCooldownMs].map(isTakenAt)).toEqual([true, false, true]);
    for (let id = 0; id < 20; id++) session.subscribe(createListener(), `${id}`, 0);
    const { waitMs } = session.act('b', press, 0)!;
    expect(waitMs).toBe(20 * LIVE_LIMITS.cooldownPerParticipantMs);
    expect(session.act('c', press, 0)!.isTaken).toBe(true);
  });

  test('rejects participants when full, and evicts those who have left', () => {
    const session = createSession();
    const leave = Array.from(
      { length: LIVE_LIMITS.maxParticipants },
      (_, id) => session.subscribe(createListener(), `${id}`, 0)!,
    );
    expect(session.subscribe(createListener(), 'one more', 0)).toBeUndefined();
    expect(session.updateParticipant('one more', toUpdate(), 0)).toBeUndefined();
    leave[7]!(0);
    session.tick(LIVE_LIMITS.participantGraceMs);
    expect(session.subscribe(createListener(), 'one more', 0)).toBeDefined();
  });

  test('evicts nobody who has bet, and gives recorded people their place back in a full session', () => {
    const session = createSession();
    for (let id = 0; id < LIVE_LIMITS.maxParticipants; id++)
      session.updateParticipant(`${id}`, toUpdate({ bets: { q: 0 } }), 0);
    expect(session.hasPlaceFor('stranger')).toBe(false);
    expect(session.updateParticipant('stranger', toUpdate(), 0)).toBeUndefined();
    session.restore({ asleep: { bets: { q: 1 }, sentences: {}, results: [] } }, 0);
    expect(session.hasPlaceFor('asleep')).toBe(true);
    expect(session.hasParticipants).toBe(true);
  });

  test('expires half an hour after the last client leaves', () => {
    const session = createSession();
    const leave = session.subscribe(createListener(), 'a', 0)!;
    expect(session.isExpired(LIVE_LIMITS.emptySessionTtlMs * 3)).toBe(false);
    leave(LIVE_LIMITS.emptySessionTtlMs * 3);
    expect(session.isExpired(LIVE_LIMITS.emptySessionTtlMs * 4)).toBe(false);
    expect(session.isExpired(LIVE_LIMITS.emptySessionTtlMs * 4 + 1)).toBe(true);
  });
});

test.each([
  'no JSON',
  'null',
  '[]',
  '{}',
  '{"sinceMs":1}',
  '{"sinceMs":1,"tab":"screen","clock":{"viewMicros":0,"atMs":0,"speed":1}}',
  '{"sinceMs":1,"tab":"screen","more":1}',
  '{"sinceMs":1,"tab":"screen","place":{"lesson":"05-streams","stage":"test"}}',
  '{"sinceMs":1,"tab":"screen","place":{"lesson":"05-streams","stage":"test","step":"zombie","phase":"later"}}',
  '{"sinceMs":1,"tab":"screen","run":{"opened":"https://example.org"}}',
  '{"sinceMs":1,"tab":"screen","clock":{"viewMicros":-1,"atMs":0,"speed":1,"speedSetting":1}}',
  '{"sinceMs":1,"tab":"screen","clock":{"viewMicros":0.5,"atMs":0,"speed":1,"speedSetting":1}}',
  '{"sinceMs":1,"tab":"screen","clock":{"viewMicros":1e999,"atMs":0,"speed":1,"speedSetting":1}}',
])('rejects the presenter update %s', (text) => {
  expect(parsePresenterUpdate(text)).toBeUndefined();
});

test.each([
  '',
  '"bet"',
  '{}',
  '{"name":"Ada"}',
  '{"name":"","bets":{},"sentences":{},"results":[],"__proto__":{"place":1}}',
])('rejects the participant update %s', (text) => {
  expect(parseParticipantUpdate(text)).toBeUndefined();
});

test.each([
  { run: { opened: '#/play' } },
  { bet: { ask: 'q', place: 1 } },
  { bets: { q: null } },
  { bets: { q: '<b>' } },
  { bets: { q: 99 } },
  { bets: { ['q'.repeat(501)]: 1 } },
  { sentences: { '<b>': 'x' } },
  {
    sentences: Object.fromEntries(
      Array.from({ length: LIVE_LIMITS.maxTextAnswers + 1 }, (_, at) => ['a'.repeat(at + 1), '']),
    ),
  },
  { results: [{ exercise: 'after-failure', kept: 1, checks: 2, link: 'javascript:alert(1)' }] },
])('rejects a participant update with %j', (fields) => {
  expect(parseUpdateWith(fields)).toBeUndefined();
});

test('sanitises a name to one short line', () => {
  const nameOf = (name: string) => parseUpdateWith({ name })?.name;
  expect(nameOf('  Pair\n 3\u0000\u202e ')).toBe('Pair 3');
  expect(nameOf('<b>Jörg</b> 👩‍💻')).toBe('<b>Jörg</b> 👩‍💻');
  expect(nameOf('x'.repeat(99))).toHaveLength(LIVE_LIMITS.maxNameLength);
});

test('parses valid updates unchanged', () => {
  const place = { lesson: '05-streams', stage: 'test', step: 'zombie', phase: 'bet' };
  const led = {
    sinceMs: 1,
    tab: 'screen',
    place,
    run: { ...run, now: '#/play?x=1' },
    clock: { ...clockAt(3), event: 2 },
    ask: 'q',
  };
  expect(parsePresenterUpdate(JSON.stringify(led))).toEqual(led);
  const said = { name: 'Ada', bets: { q: 1 }, sentences: {}, results: [] };
  expect(parseParticipantUpdate(JSON.stringify(said))).toEqual(said);
});

test('truncates a long name to fit its numeric suffix', () => {
  const session = createSession();
  const name = 'Alexandra von Humboldt';
  session.updateParticipant('a', toUpdate({ name }), 0);
  const second = session.updateParticipant('b', toUpdate({ name }), 0)!.name;
  expect(second).toBe('Alexandra von Humbol (2)');
  expect(parseUpdateWith({ name: second })?.name).toBe(second);
});

describe('two presenter pages', () => {
  function openBoth() {
    const session = createSession();
    const [older, newer] = ['older', 'newer'].map((tab) => ({ ...createListener('projector'), tab }));
    session.subscribe(older!, 'projector', 0);
    const closeNewer = session.subscribe(newer!, 'projector', 0)!;
    session.updateFromPresenter({ sinceMs: 10, tab: 'older' });
    session.updateFromPresenter({ sinceMs: 20, tab: 'newer' });
    const getLeaderAfter = (fromMs: number, durationMs: number) => {
      session.tick(fromMs);
      session.tick(fromMs + durationMs);
      return older!.news.findLast((update) => 'presenterTab' in update)?.presenterTab;
    };
    return { session, closeNewer, reopenNewer: () => session.subscribe(newer!, 'projector', 0), getLeaderAfter };
  }

  test('the newer one keeps control while it is connected, and across a short gap', () => {
    const { closeNewer, reopenNewer, getLeaderAfter } = openBoth();
    expect(getLeaderAfter(0, 60_000)).toBe('newer');
    closeNewer(60_000);
    expect(getLeaderAfter(60_000, 1_000)).toBe('newer');
    reopenNewer();
    expect(getLeaderAfter(61_000, 60_000)).toBe('newer');
  });

  test('once the newer one is gone, the first to ask takes over, until the newer one returns', () => {
    const { session, closeNewer, getLeaderAfter } = openBoth();
    closeNewer(0);
    expect(getLeaderAfter(0, 5_000)).toBe('');
    expect(session.updateFromPresenter({ sinceMs: 1, tab: 'older' })).toBe(true);
    expect(session.updateFromPresenter({ sinceMs: 1, tab: 'third' })).toBe(false);
    expect(getLeaderAfter(5_000, 60_000)).toBe('older');
    expect(session.updateFromPresenter({ sinceMs: 20, tab: 'newer' })).toBe(true);
  });
});

describe('solved dares', () => {
  const createIds = (preset: string, length: number) => Array.from({ length }, (_, index) => `${preset}/${index}`);

  function getSubmissions(session: LiveSession) {
    const projector = createListener('projector');
    session.subscribe(projector, '', 0);
    return projector.news[0]!.submissions!;
  }

  test('count once for each participant, also after a server restart', () => {
    const session = createSession();
    for (const id of ['a', 'a', 'b'])
      session.updateParticipant(id, toUpdate({ dares: ['raft/storm', 'raft/storm'] }), 0);
    const restarted = createSession();
    restarted.updateParticipant('a', toUpdate({ dares: ['reads/cap'] }), 0);
    restarted.restore(getSubmissions(session), 0);
    const counts = countSolvedDares(Object.values(getSubmissions(restarted)));
    expect(Object.fromEntries(counts)).toEqual({ 'raft/storm': 2, 'reads/cap': 1 });
  });

  test('are validated, and bounded across messages', () => {
    const { maxSolvedDares } = LIVE_LIMITS;
    for (const dares of [['free text'], [1], createIds('raft', maxSolvedDares + 1)])
      expect(parseUpdateWith({ dares })).toBeUndefined();
    const session = createSession();
    for (const preset of ['raft', 'reads'])
      session.updateParticipant('a', toUpdate({ dares: createIds(preset, maxSolvedDares) }), 0);
    expect(getSubmissions(session).a!.dares).toHaveLength(maxSolvedDares);
  });
});
