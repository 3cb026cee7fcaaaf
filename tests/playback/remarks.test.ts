import { expect, test } from 'vitest';
import { createSession, type Session } from '../../src/playback/session.ts';
import type { Scenario, Stop } from '../../src/simulation/scenarios/types.ts';
import { tokenScenario, tokenWorld } from '../support/tokenWorld.ts';

const CRASH = { do: 'crash', target: 'node-1' };
const at = (atMs: number): Stop => ({ when: { atMs }, why: `It is ${atMs}.`, at: ['node-1'] });

const sessionOf = (change: Partial<Scenario> = {}, preset?: Scenario): Session =>
  createSession({
    world: tokenWorld,
    scenario: tokenScenario(change),
    presetOf: () => preset,
    now: () => 0,
    hash: true,
  });

const heldIn = (session: Session) => session.getState().stops.map(({ why }) => why);
const staleIn = ({ getState }: Session) => getState().scenario.stops!.flatMap(({ why, stale }) => (stale ? [why] : []));

function write(session: Session, atMs: number): void {
  session.getState().seek(atMs * 1_000);
  session.getState().write({ stops: [...(session.getState().scenario.stops ?? []), at(atMs)] });
}

test('words never touch the run, and can be undone', () => {
  const session = sessionOf();
  session.getState().seek(200_000);
  const before = session.getState();
  const hash = session.history().frontier.hash();
  session.getState().write({ title: 'Mine', stops: [at(200)] });
  const after = session.getState();
  expect([after.scenario.title, after.edited, after.runA]).toEqual(['Mine', true, undefined]);
  expect([after.viewMicros, after.frontierMicros]).toEqual([before.viewMicros, before.frontierMicros]);
  expect(after.opened).toBe(before.opened);
  expect(session.history().frontier.hash()).toBe(hash);
  session.getState().undo();
  expect(session.getState().scenario).toEqual(before.scenario);
});

test('a remark is silent after a change of what came before it, until that is taken back', () => {
  const session = sessionOf();
  session.getState().seek(50_000);
  session.getState().perform(CRASH);
  write(session, 100);
  write(session, 250);
  expect(heldIn(session)).toEqual(['It is 100.', 'It is 250.']);
  session.getState().seek(200_000);
  session.getState().perform({ do: 'restart', target: 'node-1' });
  expect([heldIn(session), staleIn(session)]).toEqual([['It is 100.'], ['It is 250.']]);
  const { marks, removeEntry } = session.getState();
  removeEntry(marks.at(-1)!.index);
  expect([heldIn(session), staleIn(session)]).toEqual([['It is 100.', 'It is 250.'], []]);
});

test('whoever opens the run hears no remark that its author has not looked at since', () => {
  const author = sessionOf();
  write(author, 100);
  author.getState().setSeed(99);
  expect(heldIn(author)).toEqual([]);
  const reader = sessionOf(author.getState().scenario);
  expect(heldIn(reader)).toEqual([]);
  // The reader doesn't know for which run it was written.
  reader.getState().perform(CRASH);
  expect(staleIn(reader)).toEqual(['It is 100.']);
});

test('a remark beside those of the library leaves them as they were', () => {
  const preset = tokenScenario({ stops: [at(150)] });
  const session = sessionOf({ stops: [at(150)] }, preset);
  write(session, 300);
  expect(heldIn(session)).toEqual(['It is 150.', 'It is 300.']);
  session.getState().seek(120_000);
  session.getState().perform(CRASH);
  expect(heldIn(session)).toEqual([]);
  session.getState().undo();
  expect(heldIn(session)).toEqual(['It is 150.', 'It is 300.']);
});

test('what is said at a moment goes when somebody acts there, or takes something back', () => {
  const session = sessionOf();
  write(session, 100);
  const stands = () => [session.getState().stoppedBecause, session.getState().meant];
  for (const go of [() => session.getState().perform(CRASH), () => session.getState().undo()]) {
    session.getState().lookAt(100_000, 'It is 100.', ['node-1']);
    expect(stands()).toEqual(['It is 100.', ['node-1']]);
    go();
    expect(stands()).toEqual([undefined, []]);
  }
});

test('another code makes another run: what was said of the one before is silent', () => {
  const session = sessionOf({ code: 'a', rule: { name: 'rule', decisions: [] } });
  write(session, 100);
  session.getState().setRule({ name: 'rule', decisions: [1] }, 'a');
  expect(heldIn(session)).toEqual(['It is 100.']);
  session.getState().setRule({ name: 'rule', decisions: [2] }, 'b');
  expect([heldIn(session), staleIn(session)]).toEqual([[], ['It is 100.']]);
});
