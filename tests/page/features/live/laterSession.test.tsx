import { afterEach, describe, expect, test } from 'vitest';
import { encodeBlob } from '#engine/simulation/scenarios/blob.ts';
import { browserStorage } from '#page/features/live/browserStorage.ts';
import { createRecorder } from '#page/features/live/recorder.ts';
import { NOTES_TAB_KEY, readTabKey, saveTabKey } from '#page/features/live/savedKeys.ts';
import { isStandaloneTab } from '#page/features/live/standaloneTab.ts';
import { createSubmitter } from '#page/features/live/submitter.ts';
import { getQuestionKey } from '#page/features/room/questionKey.ts';
import { EMPTY_SUBMISSION } from '#runs/live-protocol/submissions.ts';
import { preset } from '../session/testSession.tsx';

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

const naive = preset('naive');
const ask = getQuestionKey(naive);

/** Opens the page on the participant's phone. `sent` has the messages that the server gets. */
function join(workshop: string) {
  const sent: object[] = [];
  const submitter = createSubmitter({
    workshop,
    storage: browserStorage,
    async post(_, message) {
      sent.push(message);
      return { status: 200, reply: { id: 'phone', name: 'Ada', waitMs: 0 } };
    },
    onName() {},
  });
  return { ...submitter, sent };
}

describe('a phone that answered last week', () => {
  const answer = () =>
    join('last-week').submit({ name: 'Ada', bet: { ask, place: 1 }, sentences: { why: 'Retries.' } });

  test('sends its answers again when it returns to the same session', () => {
    answer();
    const phone = join('last-week');
    phone.resend();
    expect(phone.sent).toEqual([{ name: 'Ada', bets: { [ask]: 1 }, sentences: { why: 'Retries.' }, results: [] }]);
  });

  test('brings only its name into a new session', () => {
    answer();
    const phone = join('today');
    expect(phone.read()).toEqual({ name: 'Ada' });
    phone.resend();
    expect(phone.sent).toEqual([{ name: 'Ada', ...EMPTY_SUBMISSION }]);
  });

  test('takes no answers from a tab that is still open in the old session', () => {
    const phone = join('today');
    answer();
    phone.submit({ bet: { ask, place: 0 } });
    expect(phone.sent).toMatchObject([{ bets: { [ask]: 0 } }]);
    expect(phone.read().sentences).toEqual({});
  });
});

test('a tab’s key for the notes is valid only in its own session', () => {
  saveTabKey(NOTES_TAB_KEY, 'last-week', 'key');
  expect(readTabKey(NOTES_TAB_KEY, 'last-week')).toBe('key');
  expect(readTabKey(NOTES_TAB_KEY, 'today')).toBeUndefined();
});

test('a tab that joined an earlier session can read a page without joining the new one', () => {
  expect(isStandaloneTab('last-week', '')).toBe(false);
  expect(isStandaloneTab('last-week', '#/concepts')).toBe(false);
  expect(isStandaloneTab('today', '#/concepts')).toBe(true);
});

test('a shared story opens outside the room, which would lead its reader away', () => {
  expect(isStandaloneTab('with-a-story', '#/story?s=sandbox-raft&t=900&e=7')).toBe(true);
});

test('a resumed session records a run’s new question beside the one that an earlier release asked', () => {
  const post = async () => ({ status: 204 });
  const recorder = createRecorder({ workshop: 'resumed', storage: browserStorage, post, onWrite() {} });
  for (const run of [{ ...naive, question: 'Is a job lost?' }, naive, naive]) {
    recorder.recordRun(run, { opened: '#/play?s=naive' }, true);
  }
  const expected = [{ ask: 'naive Is a job lost?' }, { ask }];
  expect(recorder.read().runs).toMatchObject(expected);
});

describe.each([
  ['readable', (untilMs: number, engine: number) => `#/play?s=naive&r=3&until=${untilMs}&e=${engine}`],
  [
    'packed',
    (untilMs: number, engine: number) =>
      `#/play?s=naive&r=3&e=${engine}&d=${encodeBlob({ untilMs }, `${engine}|naive|3`)}`,
  ],
])('a session with %s links that resumes with a newer engine', (_, toLink) => {
  const openRecorder = () =>
    createRecorder({
      workshop: 'upgraded',
      storage: browserStorage,
      post: async () => ({ status: 204 }),
      onWrite() {},
    });

  test('lists each run once', () => {
    for (const opened of [toLink(1_000, 5), toLink(1_000, 6), toLink(2_000, 6)]) {
      openRecorder().recordRun(naive, { opened }, true);
    }
    const expected = [toLink(1_000, 5), toLink(2_000, 6)];
    expect(
      openRecorder()
        .read()
        .runs.map(({ opened }) => opened),
    ).toEqual(expected);
  });

  test('keeps a changed run in its entry, with its changes', () => {
    openRecorder().recordRun(naive, { opened: toLink(1_000, 5), now: toLink(2_000, 5) }, true);
    for (const opened of [toLink(2_000, 6), toLink(1_000, 6)]) openRecorder().recordRun(naive, { opened }, true);
    expect(openRecorder().read().runs).toMatchObject([{ opened: toLink(1_000, 5), now: toLink(2_000, 6) }]);
  });
});
