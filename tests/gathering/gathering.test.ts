import { describe, expect, test } from 'vitest';
import { CAPS } from '../../src/gathering/caps.ts';
import { Gathering, type Listener, type Role } from '../../src/gathering/gathering.ts';
import { type News, readLed, readSaid } from '../../src/gathering/messages.ts';

const clockAt = (viewMicros: number) => ({ viewMicros, atMs: 0, speed: 1 });
const run = { opened: '#/play?s=naive' };

/** A listener that records its updates. */
function createListener(role: Role = 'phone', heard = 0): Listener & { readonly news: News[] } {
  const news: News[] = [];
  return { role, heard, news, tell: (line) => news.push(JSON.parse(line)) > 0 };
}

const createSession = () => new Gathering('first', 0);

describe('LiveSession', () => {
  test('sends a late joiner the latest value of each topic, once', () => {
    const session = createSession();
    for (const at of [1, 2, 3]) session.lead({ sinceMs: 1, run, clock: clockAt(at) });
    const late = createListener();
    session.listen(late, 'a', 0);
    expect(late.news).toEqual([{ heard: 'first.6', run, clock: clockAt(3) }]);
  });

  test('sends a late joiner the latest view of the presenter', () => {
    const session = createSession();
    const view = { stageView: 'states', selected: 'worker-2' } as const;
    session.lead({ sinceMs: 1, run, view: { stageView: 'messages' } });
    session.lead({ sinceMs: 1, view });
    session.lead({ sinceMs: 1, clock: clockAt(1) });
    const late = createListener();
    session.listen(late, 'a', 0);
    expect(late.news).toMatchObject([{ run, view }]);
  });

  test('accepts a message with a known view or none, and refuses an unknown view', () => {
    const withView = (view?: object) => readLed(JSON.stringify({ sinceMs: 1, run, view }));
    expect(withView()).toEqual({ sinceMs: 1, run });
    expect(withView({ stageView: 'states' })?.view).toEqual({ stageView: 'states' });
    expect(withView({ stageView: 'chart' })).toBeUndefined();
  });

  test('resumes from a cursor, and ignores a cursor from before a server restart', () => {
    const session = createSession();
    session.lead({ sinceMs: 1, run, clock: clockAt(1) });
    const first = createListener();
    session.listen(first, 'a', 0)!(0);
    const { heard } = first.news[0]!;
    session.lead({ sinceMs: 1, clock: clockAt(2) });
    const again = createListener('phone', session.versionOf(heard));
    session.listen(again, 'a', 0);
    expect(again.news).toEqual([{ heard: 'first.3', clock: clockAt(2) }]);

    const next = new Gathering('second', 0);
    next.lead({ sinceMs: 1, run, clock: clockAt(3) });
    expect(next.versionOf(heard)).toBe(0);
  });

  test('sends only the latest values after backpressure', () => {
    const session = createSession();
    const phone = createListener();
    let isWritable = false;
    const blocked: Listener = { ...phone, tell: (line) => isWritable && phone.tell(line) };
    session.listen(blocked, 'a', 0);
    for (const at of [1, 2, 3]) session.lead({ sinceMs: 1, run, clock: clockAt(at) });
    isWritable = true;
    session.tell(blocked);
    session.tell(blocked);
    expect(phone.news).toEqual([{ heard: 'first.6', run, clock: clockAt(3) }]);
  });

  test('counts only connected participants, and only bets on the current question', () => {
    const session = createSession();
    const wall = createListener('wall');
    session.listen(wall, '', 0);
    session.lead({ sinceMs: 1, ask: 'q' });
    const leave = ['a', 'b', 'c'].map((id) => session.listen(createListener(), id, 0)!);
    session.say('a', { bet: { ask: 'q', place: 2 } }, 0);
    session.say('b', { bet: { ask: 'q', place: 0 } }, 0);
    session.say('c', { bet: { ask: 'another', place: 0 } }, 0);
    session.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 3, ask: 'q', bets: [1, 0, 1] });
    session.say('a', { bet: { ask: 'q', place: 0 } }, 0);
    leave[1]!(0);
    session.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 2, ask: 'q', bets: [1] });
    session.lead({ sinceMs: 1, ask: 'another' });
    session.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 2, ask: 'another', bets: [1] });
    session.lead({ sinceMs: 1, ask: '' });
    session.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 2, ask: '', bets: [] });
  });

  test('sends the presenter anonymous text answers and named scores', () => {
    const session = createSession();
    const [notes, phone] = [createListener('notes'), createListener()];
    session.listen(notes, '', 0);
    session.listen(phone, 'a', 0);
    const tried = { exercise: 'after-failure', kept: 2, checks: 3, link: '#/play?s=naive' };
    session.say('a', { name: 'Pair 3', sentences: { where: 'In a table.' }, tried }, 7);
    session.say('b', { sentences: { where: 'In a queue.' } }, 8);
    session.count(0);
    const { sentences, board } = notes.news.at(-1)!;
    expect(sentences).toEqual({ where: ['In a table.', 'In a queue.'] });
    expect(board).toEqual([{ ...tried, name: 'Pair 3', atMs: 7 }]);
    // An emptied answer is removed.
    session.say('a', { sentences: { where: '' } }, 9);
    session.count(0);
    expect(notes.news.at(-1)).toEqual({ heard: expect.any(String), sentences: { where: ['In a queue.'] } });
    expect(phone.news).toEqual([]);
  });

  test('accepts votes only from participants assigned to the server being asked', () => {
    const session = createSession();
    const wall = createListener('wall');
    session.listen(wall, '', 0);
    for (const id of ['a', 'b']) session.listen(createListener(), id, 0);
    session.say('a', { name: 'Ada' }, 0);
    session.say('b', { name: 'Bob' }, 0);
    session.count(0);
    expect(wall.news.at(-1)!.people).toEqual(['Ada', 'Bob']);

    const vote = { do: 'vote', number: 3, isGranted: true };
    const servers = { 'server-1': ['Ada'], 'server-2': ['Bob'] };
    expect(session.vote('b', vote, 0)).toBeUndefined();
    session.lead({ sinceMs: 1, votes: { servers, asked: { voter: 'server-2', number: 3, question: {} } } });
    expect(session.vote('a', vote, 0)).toBeUndefined();
    // Votes have no cooldown, and work while other actions are disabled.
    expect(session.vote('b', vote, 0)).toEqual({ name: 'Bob', waitMs: 0 });
    expect(wall.news.at(-1)!.presses).toEqual([{ number: 1, press: vote, by: 'Bob' }]);
    session.lead({ sinceMs: 1, votes: { servers } });
    expect(session.vote('b', vote, 0)).toBeUndefined();
  });

  test('hides bets and presenter-only topics from participants', () => {
    const session = createSession();
    const phone = createListener();
    session.openAt({ addresses: ['http://192.168.1.20:4321'], notesKey: 'secret' });
    session.lead({ sinceMs: 1, ask: 'q', run, notes: { answer: 2 } });
    session.listen(phone, 'a', 0);
    session.say('a', { bet: { ask: 'q', place: 1 } }, 0);
    session.steer({ do: 'playOrPause' }, 0);
    session.count(0);
    expect(phone.news.map((news) => Object.keys(news))).toEqual([['heard', 'run']]);
  });

  test('follows the most recently opened presenter page', () => {
    const session = createSession();
    const phone = createListener();
    session.listen(phone, 'a', 0);
    expect(session.lead({ sinceMs: 5, clock: clockAt(1) })).toBe(true);
    expect(session.lead({ sinceMs: 4, clock: clockAt(9) })).toBe(false);
    expect(session.lead({ sinceMs: 6, clock: clockAt(2) })).toBe(true);
    expect(phone.news.map(({ clock }) => clock?.viewMicros)).toEqual([1, 2]);
  });

  test('rate-limits each participant separately, allowing a burst', () => {
    const session = createSession();
    const bet = { ask: 'q', place: 0 };
    const taken = Array.from({ length: 40 }, () => session.say('a', { bet }, 0)).filter(Boolean);
    expect(taken).toHaveLength(CAPS.burst);
    expect(session.say('b', { bet }, 0)).toBeDefined();
    expect(session.say('a', { bet }, 1000)).toBeDefined();
    // A clock that jumps back costs no tokens.
    expect(session.say('a', { bet }, 0)).toBeDefined();
  });

  test('preserves names after a restart, whoever reconnects first', () => {
    const session = createSession();
    const { name } = createSession().say('a', {}, 0)!;
    session.listen(createListener(), 'b', 0);
    expect(session.say('a', { name }, 0)!.name).toBe(name);
    expect(session.say('b', {}, 0)!.name).not.toBe(name);
  });

  test('gives every participant a unique name', () => {
    const session = createSession();
    const names = Array.from({ length: 130 }, (_, id) => session.say(`${id}`, {}, 0)!.name);
    expect(new Set(names).size).toBe(130);
    expect(session.say('0', { name: 'Pair 3' }, 0)!.name).toBe('Pair 3');
    expect(session.say('1', { name: 'Pair 3' }, 0)!.name).toBe('Pair 3 (2)');
    // Re-sending one's own name keeps it.
    expect(session.say('0', { name: 'Pair 3' }, 0)!.name).toBe('Pair 3');
  });

  test('queues actions while they are enabled, until the presenter acknowledges them', () => {
    const session = createSession();
    const wall = createListener('wall');
    session.listen(wall, '', 0);
    const press = { do: 'crash', target: 'server-1' };
    expect(session.act('a', press, 0)).toBeUndefined();
    session.lead({ sinceMs: 1, isOpen: true });
    const { name, isTaken } = session.act('a', press, 0)!;
    expect(isTaken).toBe(true);
    session.steer({ do: 'playOrPause' }, 0);
    const [first, second] = wall.news.at(-1)!.presses!;
    expect(first).toEqual({ number: 1, press, by: name });
    expect(second).toEqual({ number: 2, press: { do: 'playOrPause' } });

    // A reloaded presenter page receives only unacknowledged actions.
    session.lead({ sinceMs: 1, done: 1 });
    const again = createListener('wall');
    session.listen(again, '', 0);
    expect(again.news[0]!.presses).toEqual([second]);
    session.count(CAPS.pressMs + 1);
    expect(again.news.at(-1)!.presses).toEqual([]);
    session.lead({ sinceMs: 1, isOpen: false });
    expect(session.act('b', press, 0)).toBeUndefined();
  });

  test('applies an action cooldown that grows with the number of participants', () => {
    const session = createSession();
    session.lead({ sinceMs: 1, isOpen: true });
    const press = { do: 'heal' };
    const isTakenAt = (nowMs: number) => session.act('a', press, nowMs)!.isTaken;
    expect([0, CAPS.againMs - 1, CAPS.againMs].map(isTakenAt)).toEqual([true, false, true]);
    for (let id = 0; id < 20; id++) session.listen(createListener(), `${id}`, 0);
    const { waitMs } = session.act('b', press, 0)!;
    expect(waitMs).toBe(20 * CAPS.againMsForEach);
    expect(session.act('c', press, 0)!.isTaken).toBe(true);
  });

  test('rejects participants when full, and evicts those who have left', () => {
    const session = createSession();
    const leave = Array.from({ length: CAPS.people }, (_, id) => session.listen(createListener(), `${id}`, 0)!);
    expect(session.listen(createListener(), 'one more', 0)).toBeUndefined();
    expect(session.say('one more', {}, 0)).toBeUndefined();
    leave[7]!(0);
    expect(session.listen(createListener(), 'one more', 0)).toBeDefined();
  });

  test('expires half an hour after the last client leaves', () => {
    const session = createSession();
    const leave = session.listen(createListener(), 'a', 0)!;
    expect(session.isOver(CAPS.emptyMs * 3)).toBe(false);
    leave(CAPS.emptyMs * 3);
    expect(session.isOver(CAPS.emptyMs * 4)).toBe(false);
    expect(session.isOver(CAPS.emptyMs * 4 + 1)).toBe(true);
  });
});

test.each([
  'no JSON',
  'null',
  '[]',
  '{}',
  '{"sinceMs":1,"more":1}',
  '{"sinceMs":1,"run":{"opened":"https://example.org"}}',
  '{"sinceMs":1,"clock":{"viewMicros":-1,"atMs":0,"speed":1}}',
  '{"sinceMs":1,"clock":{"viewMicros":0.5,"atMs":0,"speed":1}}',
  '{"sinceMs":1,"clock":{"viewMicros":1e999,"atMs":0,"speed":1}}',
])('rejects the presenter update %s', (text) => {
  expect(readLed(text)).toBeUndefined();
});

test.each([
  '',
  '"bet"',
  '{"run":{"opened":"#/play"}}',
  '{"bet":{"ask":"q"}}',
  '{"bet":{"ask":"q","place":"<b>"}}',
  '{"bet":{"ask":"q","place":99}}',
  `{"bet":{"ask":"${'q'.repeat(501)}","place":1}}`,
  '{"__proto__":{"place":1}}',
  '{"sentences":{"<b>":"x"}}',
  `{"sentences":{${Array.from({ length: 13 }, (_, at) => `"${'abcdefghijklm'[at]}":""`)}}}`,
  '{"tried":{"exercise":"after-failure","kept":1,"checks":2,"link":"javascript:alert(1)"}}',
])('rejects the participant update %s', (text) => {
  expect(readSaid(text)).toBeUndefined();
});

test('sanitises a name to one short line', () => {
  const nameOf = (name: string) => readSaid(JSON.stringify({ name }))?.name;
  expect(nameOf('  Pair\n 3\u0000\u202e ')).toBe('Pair 3');
  expect(nameOf('<b>Jörg</b> 👩‍💻')).toBe('<b>Jörg</b> 👩‍💻');
  expect(nameOf('x'.repeat(99))).toHaveLength(CAPS.name);
});

test('parses valid updates unchanged', () => {
  const led = { sinceMs: 1, run: { ...run, now: '#/play?x=1' }, clock: { ...clockAt(3), event: 2 }, ask: 'q' };
  expect(readLed(JSON.stringify(led))).toEqual(led);
  expect(readSaid('{"bet":{"ask":"q","place":1}}')).toEqual({ bet: { ask: 'q', place: 1 } });
});

test('truncates a long name to fit its numeric suffix', () => {
  const session = createSession();
  const name = 'Alexandra von Humboldt';
  session.say('a', { name }, 0);
  const second = session.say('b', { name }, 0)!.name;
  expect(second).toBe('Alexandra von Humbol (2)');
  expect(readSaid(JSON.stringify({ name: second }))?.name).toBe(second);
});
