import { act, fireEvent, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import Messages from '../../../src/features/panels/Messages/Messages.tsx';
import { SessionContext } from '../../../src/features/panels/useSession.ts';
import { getVisibleRange } from '../../../src/features/panels/visibleRangeStore.ts';
import { askWhy, useWhyQuery, type WhyQuery } from '../../../src/features/panels/whyStore.ts';
import type { Answer } from '../../../src/narration/why.ts';
import type { Session } from '../../../src/playback/session.ts';
import type { TraceEntry } from '../../../src/simulation/kernel/types.ts';
import { giveRoom } from './Stage/support.ts';
import { renderIn, sessionOf } from './withSession.tsx';

vi.mock('../../../src/features/panels/whyStore.ts');

const INSETS = { top: 52, bottom: 48 };

/** Opens all messages of a run at an instant, and waits until they were told. */
async function show(preset: string, atMs: number) {
  const session = sessionOf(preset);
  session.getState().seek(atMs * 1_000);
  const panel = () => (
    <SessionContext value={session}>
      <Messages insets={{ ...INSETS }} />
    </SessionContext>
  );
  const { rerender } = render(panel());
  const picture = await screen.findByRole('region', { name: 'Who said what to whom, and when?' });
  await vi.waitFor(() => expect(getVisibleRange()).toBeDefined());
  await act(() => new Promise((done) => setTimeout(done, 100)));
  return { session, picture, again: () => rerender(panel()) };
}

function entriesFrom(session: Session, fromMicros: number): readonly TraceEntry[] {
  const entries: TraceEntry[] = [];
  session.history().replay(0, Number.POSITIVE_INFINITY, (entry) => entries.push(entry));
  return entries.filter(({ atMicros }) => atMicros >= fromMicros);
}

/** Answers whoever asks why. */
function answer(one: Answer | undefined): void {
  const now = { about: { kind: 'noLeader' }, answer: one, isLoading: false } as WhyQuery;
  vi.mocked(useWhyQuery).mockReturnValue(one && now);
}

describe('all messages of a run', () => {
  beforeEach(() => {
    giveRoom();
    answer(undefined);
    return () => vi.restoreAllMocks();
  });

  it('explains as a line what it draws as a line, without a sign', async () => {
    const { picture } = await show('kill-the-leader-scripted', 900);
    const linesOf = (words: string) => [
      ...within(picture).getByText(words, { selector: 'li' }).querySelectorAll('path[style*="stroke"]'),
    ];
    expect(linesOf('heartbeat').map((line) => line.getAttribute('stroke-dasharray'))).toEqual([null]);
    expect(linesOf('“could I win?”').map((line) => line.getAttribute('stroke-dasharray'))).toEqual(['5 4']);
    expect(linesOf('request for a vote')).toEqual([]);
  });

  it('can be walked by keys, and the moment in view goes along', async () => {
    const user = userEvent.setup();
    const { session, picture } = await show('kill-the-leader-scripted', 900);
    picture.focus();
    await user.keyboard('{ArrowDown}');
    const said = () => within(picture).getByRole('status').textContent;
    await vi.waitFor(() => expect(said()).not.toBe(''));
    const first = { words: said(), micros: session.getState().viewMicros };
    await user.keyboard('{ArrowRight}');
    await vi.waitFor(() => expect(said()).not.toBe(first.words));
    expect(session.getState().viewMicros).toBeGreaterThanOrEqual(first.micros);
    await user.keyboard('{ArrowLeft}');
    await vi.waitFor(() => expect(said()).toBe(first.words));
    expect(session.getState().viewMicros).toBe(first.micros);
  });

  it('runs on to the next event from the latest moment of the run', async () => {
    const user = userEvent.setup();
    const { session, picture } = await show('kill-the-leader-scripted', 900);
    const { eventCount } = session.history().frontier;
    picture.focus();
    await user.keyboard('{ArrowRight}');
    expect(session.history().frontier.eventCount).toBe(eventCount + 1);
  });

  it('opens where nobody led, and a press there asks why', async () => {
    const { session, picture } = await show('kill-the-leader-scripted', 1_100);
    const entries = entriesFrom(session, 650_000);
    const [crash, elected] = ['crashed', 'leaderElected'].map((kind) => entries.find((one) => one.kind === kind)!);
    const { fromMicros, toMicros } = getVisibleRange()!.window;
    expect(fromMicros).toBeLessThan(crash!.atMicros);
    expect(toMicros).toBeGreaterThan(elected!.atMicros);
    const middle = { clientX: picture.clientWidth / 2, clientY: picture.clientHeight / 2, pointerId: 1, button: 0 };
    fireEvent.pointerDown(picture, middle);
    fireEvent.pointerUp(picture, middle);
    expect(vi.mocked(askWhy).mock.lastCall).toEqual([session, { kind: 'noLeader' }, crash!.atMicros]);
  });

  it('comes closer, and shows everything', async () => {
    const user = userEvent.setup();
    vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener() {}, removeEventListener() {} }));
    const { session, picture } = await show('kill-the-leader-scripted', 900);
    picture.focus();
    const width = () => getVisibleRange()!.window.toMicros - getVisibleRange()!.window.fromMicros;
    const before = width();
    await user.keyboard('+');
    expect(width()).toBeLessThan(before);
    await user.keyboard('0');
    expect(getVisibleRange()!.window).toEqual({ fromMicros: 0, toMicros: session.getState().untilMicros });
    vi.unstubAllGlobals();
  });

  it('asks why about the entry on which one stands, and lists what led to it', async () => {
    const user = userEvent.setup();
    const { session, picture, again } = await show('kill-the-leader-scripted', 900);
    picture.focus();
    await user.keyboard('{ArrowDown}w');
    expect(vi.mocked(askWhy).mock.lastCall).toEqual([session, { kind: 'entry', id: expect.any(Number) }]);
    const entries = entriesFrom(session, 650_000);
    const [crash, asking] = ['crashed', 'electionStarted'].map((kind) => entries.find((one) => one.kind === kind)!);
    answer({
      question: 'Why does nobody lead?',
      steps: [
        { text: 'Server 1 crashed.', entryIds: [crash!.id] },
        { text: 'Server 4 asked for votes.', entryIds: [asking!.id] },
      ],
    });
    again();
    const list = await within(picture).findByRole('list', { name: 'What led to it' });
    const things = within(list).getAllByRole('button');
    expect(things.length).toBeGreaterThanOrEqual(2);
    expect(things[0]).toHaveTextContent('Server 1 crashes');
    fireEvent.click(things[0]!);
    expect(session.getState().viewMicros).toBe(crash!.atMicros);
  });

  it('lets the timeline go when it is closed', async () => {
    const session = sessionOf('naive');
    const { unmount } = renderIn(session, <Messages insets={INSETS} />);
    await vi.waitFor(() => expect(getVisibleRange()).toBeDefined());
    unmount();
    expect(getVisibleRange()).toBeUndefined();
  });
});
