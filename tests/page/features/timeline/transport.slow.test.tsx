import { act, fireEvent, renderHook, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { getSettingCommands } from '#engine/simulation/scenarios/fixRows.ts';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { Bands } from '#page/features/timeline/Bands.tsx';
import { Transport } from '#page/features/timeline/index.ts';
import { runTransportShortcut } from '#page/features/timeline/transportKeys.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeWhy, useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import { openPlayground } from '../../../support/playground/driver.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const SECOND = 1_000_000;
const button = (name: string | RegExp) => screen.getByRole('button', { name });
/** Reopens the time and speed menu, and returns the item with this name, or null. */
async function openMenuItem(name: string | RegExp) {
  if (screen.queryByRole('menu') !== null) await userEvent.keyboard('{Escape}');
  await userEvent.click(button(/^Time and speed/));
  await screen.findByRole('menu');
  return screen.queryByRole('menuitem', { name });
}
/** Finds a button in a lazily loaded component. */
const findButton = (name: RegExp) => screen.findByRole('button', { name });

beforeAll(() => loadCatalogue('work-queue'));

/** Scrubbing waits for the next animation frame, so run those immediately. */
beforeEach(() => {
  vi.spyOn(window, 'requestAnimationFrame').mockImplementation((callback) => {
    queueMicrotask(() => callback(0));
    return 1;
  });
});

describe('Transport', () => {
  it('toggles playback with one button, labelled with its action', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    await userEvent.click(button('Play'));
    expect(session.getState().playing).toBe(true);
    await userEvent.click(button('Pause'));
    expect(session.getState().playing).toBe(false);
    button('Play');
  });

  it('Play during a long seek continues from its target', async () => {
    let clockMs = 0;
    const session = createTestSession('naive', {}, () => (clockMs += 8));
    renderWithSession(session, <Transport />);
    act(() => session.getState().seek(30 * SECOND));
    screen.getByText('Going to 0:30');
    act(() => session.getState().advance(16));
    await userEvent.click(button('Play'));
    act(() => session.getState().advance(0, Number.POSITIVE_INFINITY));
    expect(session.getState()).toMatchObject({ pendingSeekMicros: undefined, playing: true, viewMicros: 30 * SECOND });
  });

  it('steps forward, and back to the same moment', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    async function press(name: string) {
      const before = session.getViewEventCount();
      await userEvent.click(screen.getByRole('button', { name }));
      await waitFor(() => expect(session.getViewEventCount()).not.toBe(before));
      return session.getViewEventCount()!;
    }
    const first = await press('Step');
    expect(await press('Step')).toBeGreaterThan(first);
    expect(await press('Step back')).toBe(first);
  });

  it('scrubbing pauses and seeks without changing the scenario', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    act(() => session.getState().seek(12 * SECOND));
    act(() => session.getState().play());
    const before = session.getState().scenario;
    fireEvent.change(screen.getByRole('slider', { name: 'Moment of the run' }), {
      target: { value: String(5 * SECOND) },
    });
    await act(async () => {});
    const { viewMicros, frontierMicros, playing, scenario } = session.getState();
    expect({ viewMicros, frontierMicros, playing }).toEqual({
      viewMicros: 5 * SECOND,
      frontierMicros: 12 * SECOND,
      playing: false,
    });
    expect(scenario).toBe(before);
  });

  it('offers a jump to the frontier only when rewound', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    act(() => session.getState().seek(10 * SECOND));
    expect(await openMenuItem(/\(L\)$/)).toBeNull();
    act(() => session.getState().seek(2.5 * SECOND));
    await userEvent.click((await openMenuItem(/\(L\)$/))!);
    expect(session.getState().viewMicros).toBe(10 * SECOND);
  });

  it('offers to extend the run only at its end', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    expect(await openMenuItem('Run longer')).toBeNull();
    const { untilMicros } = session.getState();
    act(() => session.getState().seek(untilMicros));
    button('Replay');
    await userEvent.click((await openMenuItem('Run longer'))!);
    expect(session.getState().untilMicros).toBeGreaterThan(untilMicros);
  });

  it('changes the speed, and describes each option', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    await userEvent.click(button(/^Time and speed/));
    const slower = await screen.findByRole('menuitemradio', { name: '10× slower' });
    expect(slower).toHaveAccessibleDescription('1 s here = 100 ms');
    await userEvent.click(slower);
    expect(session.getState().speed).toBe(0.1);
    expect(button(/^Time and speed/)).toHaveTextContent('10× slower');
  });

  it('offers Auto and five speeds around the scenario’s own, and the keys reach those and the limits', async () => {
    const session = createTestSession('naive', { speed: 0.25 });
    renderWithSession(session, <Transport />);
    await userEvent.click(button(/^Time and speed/));
    const names = ['Auto', '40× slower', '8× slower', '4× slower', '2× slower', '2.5× faster'];
    expect(await screen.findAllByRole('menuitemradio')).toEqual(
      names.map((name) => screen.getByRole('menuitemradio', { name })),
    );
    act(() => session.getState().setSpeed(1_000));
    const reached = Array.from({ length: 20 }, () => {
      act(() => void runTransportShortcut(session, 'slower'));
      return session.getState().speed;
    });
    expect(reached).toEqual(expect.arrayContaining([500, 2.5, 0.5, 0.25, 0.125, 0.025, 0.01]));
  });

  it.each([
    ['a scenario, paused', () => createTestSession('naive'), false],
    ['a playground, playing', () => openPlayground('sandbox-queue', 0).session, true],
  ])('Start again reopens %s, and Undo brings the changes back', async (_, create, playing) => {
    const session = create();
    const { scenario, viewMicros, seek, perform } = session.getState();
    seek(viewMicros + SECOND);
    perform({ do: 'crash', target: 'worker-2' });
    const changed = session.getState().scenario;
    renderWithSession(session, <Transport />);
    await userEvent.click(button('Start again'));
    expect(session.getState()).toMatchObject({ viewMicros, playing, scenario: { script: scenario.script } });
    await userEvent.click(button('Undo'));
    expect(session.getState().scenario).toBe(changed);
  });

  it('names only the user’s latest action, and a fix by its label', () => {
    const player = openPlayground('sandbox-queue');
    const [slider] = player.playground.sliders;
    player.slide(slider!.id, 0.2).wait(1).slide(slider!.id, 0.5).wait(20);
    player.perform(
      ...getSettingCommands({ row: player.playground.fixes[0]!, option: player.playground.fixes[0]!.options[1]! }, {}),
    );
    renderWithSession(player.session, <Transport />);
    expect(screen.getAllByText(/^(Failure rate|Retries).*: /).map((label) => label.textContent)).toEqual([
      'Retries: Immediate',
    ]);
  });

  it('names a slider’s change as the slider is named', () => {
    const player = openPlayground('sandbox-retries').slide('job-time', 2_000).wait(1);
    renderWithSession(player.session, <Transport />);
    screen.getByText('Job time: 2 s');
    button(/^Set “Job time” to 2 seconds/);
  });

  it('omits a label while the playhead would cross it', () => {
    const player = openPlayground('sandbox-retries').slide('job-time', 2_000);
    const actionMicros = player.state.viewMicros;
    player.wait(20).state.pause();
    renderWithSession(player.session, <Bands />);
    screen.getByText(/^Job time/);
    // The label takes about an eighth of the track.
    act(() => player.state.seek(Math.round(actionMicros + player.state.untilMicros / 12)));
    expect(screen.queryByText(/^Job time/)).toBeNull();
  });

  it('starts with Auto, says when it slows down, and offers it again after another speed', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    const slowdowns = [{ fromMs: 100, toMs: 200, factor: 0.5 }];
    act(() => session.setState({ playing: true, slowMotion: { scenario: session.getState().scenario, slowdowns } }));
    expect(button(/^Time and speed/)).toHaveTextContent('Auto');
    act(() => session.getState().advance(120));
    expect(button(/^Time and speed/)).toHaveTextContent('Slow motion');
    act(() => session.getState().setSpeed(1));
    expect(button(/^Time and speed/)).toHaveTextContent('1×');
    await userEvent.click(button(/^Time and speed/));
    await userEvent.click(await screen.findByRole('menuitemradio', { name: 'Auto', checked: false }));
    expect(button(/^Time and speed/)).toHaveTextContent('Slow motion');
  });

  it('shows the effective speed if playback lags, and only while playing', () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    act(() => session.setState({ playing: true, speed: 100, effectiveSpeed: 40 }));
    expect(button(/^Time and speed/)).toHaveTextContent('only 40× faster');
    act(() => session.setState({ playing: false }));
    expect(button(/^Time and speed/)).not.toHaveTextContent('only');
  });

  it('blames the device if playback is slower than real time', () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    act(() => session.setState({ playing: true, speed: 1, effectiveSpeed: 0.5 }));
    expect(button(/^Time and speed/)).toHaveTextContent('Device is slow');
  });

  it('marks each action on the timeline, and removes it from the mark’s menu', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    act(() => session.getState().seek(3 * SECOND));
    act(() => session.getState().perform({ do: 'crash', target: 'worker-2' }));
    await userEvent.click(await findButton(/^Kill worker 2 at 3 seconds/));
    await userEvent.click(within(screen.getByRole('menu')).getByRole('menuitem', { name: /^Remove/ }));
    expect(session.getState().scenario.script).toEqual(session.getState().opened.script);
    expect(screen.queryByRole('button', { name: /^Kill worker 2/ })).toBeNull();
  });

  it('marks an invariant violation, and seeks to it', async () => {
    const session = createTestSession('naive');
    renderWithSession(session, <Transport />);
    act(() => session.getState().seek(20 * SECOND));
    const verdict = session.getState().frame.invariants.find(({ id }) => id === 'noJobLost')?.verdict;
    if (verdict?.kind !== 'broken') throw new Error('the naive distributor lost nothing in 20 seconds');
    await userEvent.click(await findButton(/“No job is lost” was violated$/));
    expect(session.getState().viewMicros).toBe(verdict.atMicros);
  });

  it('clicking a leaderless band asks why, and clicking another band seeks to its start', async () => {
    setAnalysisWorkerFactory(() => ({ post() {}, listen() {}, stop() {} }));
    const session = createTestSession('kill-the-leader-scripted');
    session.getState().seek(2 * SECOND);
    renderWithSession(session, <Transport />);
    await findButton(/^Kill/);
    // Lay out each band from its inline style, on a 1,000-pixel bar.
    vi.spyOn(HTMLElement.prototype, 'getBoundingClientRect').mockImplementation(function (this: HTMLElement) {
      const { insetInlineStart, width, top } = this.style;
      const left = 10 * Number.parseFloat(insetInlineStart);
      return { left, right: left + 10 * Number.parseFloat(width), top: top === 'auto' ? 18 : 0, bottom: 20 } as DOMRect;
    });
    const clickAt = async (micros: number, clientY: number) => {
      const clientX = (1_000 * micros) / session.getState().untilMicros;
      const range = screen.getByRole('slider');
      fireEvent.pointerDown(range, { clientX });
      fireEvent.pointerUp(range, { clientX, clientY });
      await act(() => new Promise((resolve) => requestAnimationFrame(resolve)));
    };
    const { result } = renderHook(useWhyQuery);
    await clickAt(750_000, 10);
    expect(result.current).toMatchObject({ about: { kind: 'noLeader' } });
    act(closeWhy);
    await clickAt(750_000, 19);
    expect(session.getState().viewMicros).toBe(700_000);
    expect(session.getState().stoppedBecause).toMatch(/^Server 1 is down for \d+ ms\.$/);
  });

  it('keeps a band’s label clear of the playhead', () => {
    const session = createTestSession('kill-the-leader');
    session.getState().seek(600_000);
    renderWithSession(session, <Bands />);
    const label = screen.getByText('term 1 · S1 leads');
    const bandStart = Number.parseFloat(label.parentElement!.style.insetInlineStart) / 100;
    act(() => session.getState().seek(Math.round((bandStart + 0.01) * session.getState().untilMicros)));
    expect(label).not.toBeInTheDocument();
  });

  it('shortens a band’s label at a larger font size', () => {
    vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(900);
    const session = createTestSession('kill-the-leader');
    session.getState().seek(600_000);
    const { unmount } = renderWithSession(session, <Bands />);
    screen.getByText('term 1 · S1 leads');
    unmount();
    document.documentElement.style.fontSize = '32px';
    renderWithSession(session, <Bands />);
    document.documentElement.style.fontSize = '';
    screen.getByText('term 1');
  });
});
