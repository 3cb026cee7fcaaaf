import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Answer } from '#engine/narration/why.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { getVisibleRange } from '#page/features/session/visibleRangeStore.ts';
import Messages from '#page/features/views/Messages/Messages.tsx';
import { discardCard, useSidePanel, useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import type { WhyQuery } from '#page/state/sidePanel/whyQuery.ts';
import { findMessage } from '#runs/playback/messageHistory.ts';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';
import { mockStageSize } from '../stage/support.ts';

vi.mock('#page/features/session/askWhy.ts');
vi.mock('#page/state/sidePanel/sidePanel.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  useWhyQuery: vi.fn(),
}));

/** Renders the Messages view at a given time, and waits for its narration. */
async function renderMessages(preset: string, atMs: number) {
  const session = createTestSession(preset);
  session.getState().seek(atMs * 1_000);
  const panel = () => (
    <SessionContext value={session}>
      <Messages />
    </SessionContext>
  );
  const { rerender } = render(panel());
  const picture = await screen.findByRole('region', { name: 'Who said what to whom, and when?' });
  await waitFor(() => expect(getVisibleRange()).toBeDefined());
  await act(() => new Promise((done) => setTimeout(done, 100)));
  return { session, picture, again: () => rerender(panel()) };
}

function entriesFrom(session: Session, fromMicros: number): readonly TraceEntry[] {
  const entries: TraceEntry[] = [];
  session.history().replay(0, Number.POSITIVE_INFINITY, (entry) => entries.push(entry));
  return entries.filter(({ atMicros }) => atMicros >= fromMicros);
}

/** Mocks the current “Why?” answer. */
function mockAnswer(one: Answer | undefined): void {
  const now = { about: { kind: 'noLeader' }, answer: one, isLoading: false } as WhyQuery;
  vi.mocked(useWhyQuery).mockReturnValue(one && now);
}

describe('the Messages view', () => {
  beforeEach(() => {
    mockStageSize();
    mockAnswer(undefined);
    return () => vi.restoreAllMocks();
  });

  it('the legend shows a line only for messages drawn without a symbol', async () => {
    const { picture } = await renderMessages('kill-the-leader-scripted', 900);
    const getLegendLines = (words: string) => [
      ...within(picture).getByText(words, { selector: 'li' }).querySelectorAll('path[style*="stroke"]'),
    ];
    expect(getLegendLines('heartbeat').map((line) => line.getAttribute('stroke-dasharray'))).toEqual([null]);
    expect(getLegendLines('poll before an election').map((line) => line.getAttribute('stroke-dasharray'))).toEqual([
      '5 4',
    ]);
    expect(getLegendLines('vote request')).toEqual([]);
  });

  it('can be navigated by keyboard, and the playback time follows', async () => {
    const user = userEvent.setup();
    const { session, picture } = await renderMessages('kill-the-leader-scripted', 900);
    picture.focus();
    await user.keyboard('{ArrowDown}');
    const getStatus = () => within(picture).getByRole('status').textContent;
    await waitFor(() => expect(getStatus()).not.toBe(''));
    const first = { words: getStatus(), micros: session.getState().viewMicros };
    await user.keyboard('{ArrowRight}');
    await waitFor(() => expect(getStatus()).not.toBe(first.words));
    expect(session.getState().viewMicros).toBeGreaterThanOrEqual(first.micros);
    await user.keyboard('{ArrowLeft}');
    await waitFor(() => expect(getStatus()).toBe(first.words));
    expect(session.getState().viewMicros).toBe(first.micros);
  });

  it('stepping past the frontier simulates the next event', async () => {
    const user = userEvent.setup();
    const { session, picture } = await renderMessages('kill-the-leader-scripted', 900);
    const { eventCount } = session.history().frontier;
    picture.focus();
    await user.keyboard('{ArrowRight}');
    expect(session.history().frontier.eventCount).toBe(eventCount + 1);
  });

  it('opens at the leaderless period, and a click there asks why', async () => {
    const { session, picture } = await renderMessages('kill-the-leader-scripted', 1_100);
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

  it('opens a message’s card with a click on its arrow', async () => {
    onTestFinished(discardCard);
    const { session, picture } = await renderMessages('kill-the-leader-scripted', 600);
    for (let clientX = 0; clientX < picture.clientWidth && !useSidePanel.getState().card; clientX += 8) {
      const point = { clientX, clientY: picture.clientHeight / 2, pointerId: 1, button: 0 };
      fireEvent.pointerDown(picture, point);
      fireEvent.pointerUp(picture, point);
    }
    const { card } = useSidePanel.getState();
    expect(card?.kind === 'message' && findMessage(session, card.id)?.status.kind).toBe('delivered');
  });

  describe('a candidate’s band', () => {
    const isOpen = () => useSidePanel.getState().card?.kind === 'election';

    /** Clicks around until an election opens. The clock stands still, so that drawing and each lookup take a single slice. */
    async function findBand() {
      onTestFinished(discardCard);
      const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
      const { session, picture } = await renderMessages('kill-the-leader-scripted', 1_100);
      const click = (point: { clientX: number; clientY: number }) => {
        fireEvent.pointerDown(picture, { ...point, pointerId: 1, button: 0 });
        fireEvent.pointerUp(picture, { ...point, pointerId: 1, button: 0 });
      };
      for (let clientX = picture.clientWidth / 2; clientX < picture.clientWidth; clientX += 12)
        for (let clientY = 0; clientY < picture.clientHeight; clientY += 8) {
          click({ clientX, clientY });
          if (isOpen()) return { session, clock, click, band: { clientX, clientY } };
        }
      throw new Error('No click opened an election.');
    }

    it('opens its election', async () => {
      const { session } = await findBand();
      const starts = entriesFrom(session, 650_000).filter(({ kind }) => kind === 'electionStarted');
      expect(useSidePanel.getState().card).toMatchObject({ id: expect.toBeOneOf(starts.map(({ id }) => id)) });
    });

    it('opens nothing after a later click, on a device that needs several frames to find it', async () => {
      const { clock, click, band } = await findBand();
      act(discardCard);
      let nowMs = 0;
      clock.mockImplementation(() => (nowMs += 1_000));
      click(band);
      click({ clientX: -100, clientY: -100 });
      clock.mockReturnValue(nowMs);
      await act(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      expect(isOpen()).toBe(false);
    });
  });

  it('zooms in, and zooms out to the whole run', async () => {
    const user = userEvent.setup();
    vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener() {}, removeEventListener() {} }));
    const { session, picture } = await renderMessages('kill-the-leader-scripted', 900);
    picture.focus();
    const width = () => getVisibleRange()!.window.toMicros - getVisibleRange()!.window.fromMicros;
    const before = width();
    await user.keyboard('+');
    expect(width()).toBeLessThan(before);
    await user.keyboard('0');
    expect(getVisibleRange()!.window).toEqual({ fromMicros: 0, toMicros: session.getState().untilMicros });
    vi.unstubAllGlobals();
  });

  it('asks why about the focused entry, and lists its causes', async () => {
    const user = userEvent.setup();
    const { session, picture, again } = await renderMessages('kill-the-leader-scripted', 900);
    picture.focus();
    await user.keyboard('{ArrowDown}w');
    expect(vi.mocked(askWhy).mock.lastCall).toEqual([session, { kind: 'entry', id: expect.any(Number) }]);
    const entries = entriesFrom(session, 650_000);
    const [crash, asking] = ['crashed', 'electionStarted'].map((kind) => entries.find((one) => one.kind === kind)!);
    mockAnswer({
      kind: 'trouble',
      question: 'Why is there no leader?',
      steps: [
        { text: 'Server 1 crashed.', entryIds: [crash!.id] },
        { text: 'Server 4 asked for votes.', entryIds: [asking!.id] },
      ],
    });
    again();
    const list = await within(picture).findByRole('list', { name: 'What led to it' });
    const causes = within(list).getAllByRole('button');
    expect(causes.length).toBeGreaterThanOrEqual(2);
    expect(causes[0]).toHaveTextContent('Server 1 crashes');
    fireEvent.click(causes[0]!);
    expect(session.getState().viewMicros).toBe(crash!.atMicros);
  });

  it('clears the timeline’s visible range on unmount', async () => {
    const session = createTestSession('naive');
    const { unmount } = renderWithSession(session, <Messages />);
    await waitFor(() => expect(getVisibleRange()).toBeDefined());
    unmount();
    expect(getVisibleRange()).toBeUndefined();
  });
});
