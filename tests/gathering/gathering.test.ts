import { describe, expect, test } from 'vitest';
import { CAPS } from '../../src/gathering/caps.ts';
import { Gathering, type Listener, type Role } from '../../src/gathering/gathering.ts';
import { type News, readLed, readSaid } from '../../src/gathering/messages.ts';

const clockAt = (viewMicros: number) => ({ viewMicros, atMs: 0, speed: 1 });
const run = { opened: '#/play?s=naive' };

/** Somebody who writes down what they hear. */
function ear(role: Role = 'phone', heard = 0): Listener & { readonly news: News[] } {
  const news: News[] = [];
  return { role, heard, news, tell: (line) => news.push(JSON.parse(line)) > 0 };
}

const gathering = () => new Gathering('first', 0);

describe('a gathering', () => {
  test('tells a late comer the latest of each topic, once', () => {
    const here = gathering();
    for (const at of [1, 2, 3]) here.lead({ sinceMs: 1, run, clock: clockAt(at) });
    const late = ear();
    here.listen(late, 'a', 0);
    expect(late.news).toEqual([{ heard: 'first.6', run, clock: clockAt(3) }]);
  });

  test('sends a late joiner the latest view of the wall', () => {
    const here = gathering();
    const view = { stageView: 'states', selected: 'worker-2' } as const;
    here.lead({ sinceMs: 1, run, view: { stageView: 'messages' } });
    here.lead({ sinceMs: 1, view });
    here.lead({ sinceMs: 1, clock: clockAt(1) });
    const late = ear();
    here.listen(late, 'a', 0);
    expect(late.news).toMatchObject([{ run, view }]);
  });

  test('accepts a message with a known view or none, and refuses an unknown view', () => {
    const withView = (view?: object) => readLed(JSON.stringify({ sinceMs: 1, run, view }));
    expect(withView()).toEqual({ sinceMs: 1, run });
    expect(withView({ stageView: 'states' })?.view).toEqual({ stageView: 'states' });
    expect(withView({ stageView: 'chart' })).toBeUndefined();
  });

  test('tells whoever comes back only what is new, and everything after the server was started anew', () => {
    const here = gathering();
    here.lead({ sinceMs: 1, run, clock: clockAt(1) });
    const first = ear();
    here.listen(first, 'a', 0)!(0);
    const { heard } = first.news[0]!;
    here.lead({ sinceMs: 1, clock: clockAt(2) });
    const again = ear('phone', here.versionOf(heard));
    here.listen(again, 'a', 0);
    expect(again.news).toEqual([{ heard: 'first.3', clock: clockAt(2) }]);

    const next = new Gathering('second', 0);
    next.lead({ sinceMs: 1, run, clock: clockAt(3) });
    expect(next.versionOf(heard)).toBe(0);
  });

  test('tells someone who can not listen for a while only the latest', () => {
    const here = gathering();
    const phone = ear();
    let isAwake = false;
    const sleeper: Listener = { ...phone, tell: (line) => isAwake && phone.tell(line) };
    here.listen(sleeper, 'a', 0);
    for (const at of [1, 2, 3]) here.lead({ sinceMs: 1, run, clock: clockAt(at) });
    isAwake = true;
    here.tell(sleeper);
    here.tell(sleeper);
    expect(phone.news).toEqual([{ heard: 'first.6', run, clock: clockAt(3) }]);
  });

  test('counts only who is here, and only bets on the present question', () => {
    const here = gathering();
    const wall = ear('wall');
    here.listen(wall, '', 0);
    here.lead({ sinceMs: 1, ask: 'q' });
    const leave = ['a', 'b', 'c'].map((id) => here.listen(ear(), id, 0)!);
    here.say('a', { bet: { ask: 'q', place: 2 } }, 0);
    here.say('b', { bet: { ask: 'q', place: 0 } }, 0);
    here.say('c', { bet: { ask: 'another', place: 0 } }, 0);
    here.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 3, ask: 'q', bets: [1, 0, 1] });
    here.say('a', { bet: { ask: 'q', place: 0 } }, 0);
    leave[1]!(0);
    here.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 2, ask: 'q', bets: [1] });
    here.lead({ sinceMs: 1, ask: 'another' });
    here.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 2, ask: 'another', bets: [1] });
    here.lead({ sinceMs: 1, ask: '' });
    here.count(0);
    expect(wall.news.at(-1)!.counts).toEqual({ here: 2, ask: '', bets: [] });
  });

  test('tells the trainer what was written, without names, and how the rules stand, with them', () => {
    const here = gathering();
    const [notes, phone] = [ear('notes'), ear()];
    here.listen(notes, '', 0);
    here.listen(phone, 'a', 0);
    const tried = { exercise: 'after-failure', kept: 2, checks: 3, link: '#/play?s=naive' };
    here.say('a', { name: 'Pair 3', sentences: { where: 'In a table.' }, tried }, 7);
    here.say('b', { sentences: { where: 'In a queue.' } }, 8);
    here.count(0);
    const { sentences, board } = notes.news.at(-1)!;
    expect(sentences).toEqual({ where: ['In a table.', 'In a queue.'] });
    expect(board).toEqual([{ ...tried, name: 'Pair 3', atMs: 7 }]);
    // Whoever takes it back has said nothing.
    here.say('a', { sentences: { where: '' } }, 9);
    here.count(0);
    expect(notes.news.at(-1)).toEqual({ heard: expect.any(String), sentences: { where: ['In a queue.'] } });
    expect(phone.news).toEqual([]);
  });

  test('takes a vote from the people who are the server that is asked, and from nobody else', () => {
    const here = gathering();
    const wall = ear('wall');
    here.listen(wall, '', 0);
    for (const id of ['a', 'b']) here.listen(ear(), id, 0);
    here.say('a', { name: 'Ada' }, 0);
    here.say('b', { name: 'Bob' }, 0);
    here.count(0);
    expect(wall.news.at(-1)!.people).toEqual(['Ada', 'Bob']);

    const vote = { do: 'vote', number: 3, isGranted: true };
    const servers = { 'server-1': ['Ada'], 'server-2': ['Bob'] };
    expect(here.vote('b', vote, 0)).toBeUndefined();
    here.lead({ sinceMs: 1, votes: { servers, asked: { voter: 'server-2', number: 3, question: {} } } });
    expect(here.vote('a', vote, 0)).toBeUndefined();
    // It is theirs to answer at once, also where nobody may break anything.
    expect(here.vote('b', vote, 0)).toEqual({ name: 'Bob', waitMs: 0 });
    expect(wall.news.at(-1)!.presses).toEqual([{ number: 1, press: vote, by: 'Bob' }]);
    here.lead({ sinceMs: 1, votes: { servers } });
    expect(here.vote('b', vote, 0)).toBeUndefined();
  });

  test('tells a phone neither bets nor what belongs to the trainer', () => {
    const here = gathering();
    const phone = ear();
    here.openAt({ addresses: ['http://192.168.1.20:4321'], notesKey: 'secret' });
    here.lead({ sinceMs: 1, ask: 'q', run, notes: { answer: 2 } });
    here.listen(phone, 'a', 0);
    here.say('a', { bet: { ask: 'q', place: 1 } }, 0);
    here.steer({ do: 'playOrPause' }, 0);
    here.count(0);
    expect(phone.news.map((news) => Object.keys(news))).toEqual([['heard', 'run']]);
  });

  test('is led by the wall that was opened last', () => {
    const here = gathering();
    const phone = ear();
    here.listen(phone, 'a', 0);
    expect(here.lead({ sinceMs: 5, clock: clockAt(1) })).toBe(true);
    expect(here.lead({ sinceMs: 4, clock: clockAt(9) })).toBe(false);
    expect(here.lead({ sinceMs: 6, clock: clockAt(2) })).toBe(true);
    expect(phone.news.map(({ clock }) => clock?.viewMicros)).toEqual([1, 2]);
  });

  test('takes a burst from one person, then a few messages a second, and others speak on', () => {
    const here = gathering();
    const bet = { ask: 'q', place: 0 };
    const taken = Array.from({ length: 40 }, () => here.say('a', { bet }, 0)).filter(Boolean);
    expect(taken).toHaveLength(CAPS.burst);
    expect(here.say('b', { bet }, 0)).toBeDefined();
    expect(here.say('a', { bet }, 1000)).toBeDefined();
    // A clock that was set back takes nothing away.
    expect(here.say('a', { bet }, 0)).toBeDefined();
  });

  test('leaves everybody their name when it is started anew, whoever comes back first', () => {
    const here = gathering();
    const { name } = gathering().say('a', {}, 0)!;
    here.listen(ear(), 'b', 0);
    expect(here.say('a', { name }, 0)!.name).toBe(name);
    expect(here.say('b', {}, 0)!.name).not.toBe(name);
  });

  test('gives everybody a name of their own', () => {
    const here = gathering();
    const names = Array.from({ length: 130 }, (_, id) => here.say(`${id}`, {}, 0)!.name);
    expect(new Set(names).size).toBe(130);
    expect(here.say('0', { name: 'Pair 3' }, 0)!.name).toBe('Pair 3');
    expect(here.say('1', { name: 'Pair 3' }, 0)!.name).toBe('Pair 3 (2)');
    // Whoever says it again keeps it.
    expect(here.say('0', { name: 'Pair 3' }, 0)!.name).toBe('Pair 3');
  });

  test('hands presses to the wall while it lets people act, and until it has done them', () => {
    const here = gathering();
    const wall = ear('wall');
    here.listen(wall, '', 0);
    const press = { do: 'crash', target: 'server-1' };
    expect(here.act('a', press, 0)).toBeUndefined();
    here.lead({ sinceMs: 1, isOpen: true });
    const { name, isTaken } = here.act('a', press, 0)!;
    expect(isTaken).toBe(true);
    here.steer({ do: 'playOrPause' }, 0);
    const [first, second] = wall.news.at(-1)!.presses!;
    expect(first).toEqual({ number: 1, press, by: name });
    expect(second).toEqual({ number: 2, press: { do: 'playOrPause' } });

    // A wall that was reloaded hears only what is left to do.
    here.lead({ sinceMs: 1, done: 1 });
    const again = ear('wall');
    here.listen(again, '', 0);
    expect(again.news[0]!.presses).toEqual([second]);
    here.count(CAPS.pressMs + 1);
    expect(again.news.at(-1)!.presses).toEqual([]);
    here.lead({ sinceMs: 1, isOpen: false });
    expect(here.act('b', press, 0)).toBeUndefined();
  });

  test('lets a person act again after a while that grows with the room', () => {
    const here = gathering();
    here.lead({ sinceMs: 1, isOpen: true });
    const press = { do: 'heal' };
    const isTakenAt = (nowMs: number) => here.act('a', press, nowMs)!.isTaken;
    expect([0, CAPS.againMs - 1, CAPS.againMs].map(isTakenAt)).toEqual([true, false, true]);
    for (let id = 0; id < 20; id++) here.listen(ear(), `${id}`, 0);
    const { waitMs } = here.act('b', press, 0)!;
    expect(waitMs).toBe(20 * CAPS.againMsForEach);
    expect(here.act('c', press, 0)!.isTaken).toBe(true);
  });

  test('is full some time, and then forgets who has left', () => {
    const here = gathering();
    const leave = Array.from({ length: CAPS.people }, (_, id) => here.listen(ear(), `${id}`, 0)!);
    expect(here.listen(ear(), 'one more', 0)).toBeUndefined();
    expect(here.say('one more', {}, 0)).toBeUndefined();
    leave[7]!(0);
    expect(here.listen(ear(), 'one more', 0)).toBeDefined();
  });

  test('is over half an hour after the last one left', () => {
    const here = gathering();
    const leave = here.listen(ear(), 'a', 0)!;
    expect(here.isOver(CAPS.emptyMs * 3)).toBe(false);
    leave(CAPS.emptyMs * 3);
    expect(here.isOver(CAPS.emptyMs * 4)).toBe(false);
    expect(here.isOver(CAPS.emptyMs * 4 + 1)).toBe(true);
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
])('the wall can not say %s', (text) => {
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
])('a phone can not say %s', (text) => {
  expect(readSaid(text)).toBeUndefined();
});

test('a name stays one short line of text', () => {
  const nameOf = (name: string) => readSaid(JSON.stringify({ name }))?.name;
  expect(nameOf('  Pair\n 3\u0000\u202e ')).toBe('Pair 3');
  expect(nameOf('<b>Jörg</b> 👩‍💻')).toBe('<b>Jörg</b> 👩‍💻');
  expect(nameOf('x'.repeat(99))).toHaveLength(CAPS.name);
});

test('what both may say is read as it is', () => {
  const led = { sinceMs: 1, run: { ...run, now: '#/play?x=1' }, clock: { ...clockAt(3), event: 2 }, ask: 'q' };
  expect(readLed(JSON.stringify(led))).toEqual(led);
  expect(readSaid('{"bet":{"ask":"q","place":1}}')).toEqual({ bet: { ask: 'q', place: 1 } });
});

test('a number behind a long name is not cut off', () => {
  const here = gathering();
  const name = 'Alexandra von Humboldt';
  here.say('a', { name }, 0);
  const second = here.say('b', { name }, 0)!.name;
  expect(second).toBe('Alexandra von Humbol (2)');
  expect(readSaid(JSON.stringify({ name: second }))?.name).toBe(second);
});
