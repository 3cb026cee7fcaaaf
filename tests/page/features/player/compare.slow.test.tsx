import { act, renderHook, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { SIDES } from '#engine/simulation/scenarios/compare.ts';
import { sideBySide } from '#engine/simulation/scenarios/sideBySide.ts';
import { Announcer } from '#page/features/player/Announcer.tsx';
import { Caption } from '#page/features/player/caption/Caption.tsx';
import { loadNarration } from '#page/features/player/caption/captionTrack.ts';
import ComparisonView from '#page/features/player/compare/ComparisonView.tsx';
import { SideMenu } from '#page/features/player/compare/SideMenu.tsx';
import { OtherRun } from '#page/features/player/lesson/OtherRun.tsx';
import { NavigationContext } from '#page/features/player/navigationContext.ts';
import { performKeyAction } from '#page/features/session/actions.ts';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import { highlightStore } from '#page/features/session/highlightStore.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import { getWorldModule } from '#page/state/worldModules.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import type { Session } from '#runs/playback/session.ts';
import { withResolvedTargets } from '#runs/playback/targets.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { QUESTION_SIDES } from '#worlds/registry/scenarios/questionSides.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

beforeAll(async () => {
  await Promise.all(catalogue.worlds.flatMap(({ id }) => [loadCatalogue(id), getWorldModule(id).load()]));
  await loadNarration();
  setAnalysisWorkerFactory(() => ({ post() {}, listen() {}, stop() {} }));
});
beforeEach(() => localStorage.clear());

/** Advances like the player until both sides finish seeking. The second side uses the real clock. */
function finishSeek(session: Session): void {
  const { playable } = getComparison(session);
  while (playable.getState().pendingSeekMicros !== undefined) playable.getState().advance(16);
}

it('switches one side’s policy at the same playback time, which removes the bet', async () => {
  const session = createTestSession('one-slow-worker');
  const second = getComparison(session).getState().second!;
  session.getState().seek(10_000_000);
  renderWithSession(
    session,
    <>
      <SideMenu side="second" />
      <NavigationContext value={{} as never}>
        <OtherRun onLeave={() => {}} onPhase={() => {}} />
      </NavigationContext>
    </>,
  );
  screen.getByText(/Which policy notices/);
  await userEvent.click(screen.getByRole('button', { name: 'Options for “Least outstanding requests”' }));
  await userEvent.click(screen.getByRole('menuitemradio', { name: /^Random/ }));
  screen.getByRole('button', { name: 'Options for “Random”' });
  act(() => finishSeek(session));
  expect(session.getState().frame.view.parameters.dispatchPolicy).toBe('roundRobin');
  expect(second.getState().frame.view.parameters.dispatchPolicy).toBe('random');
  expect(second.getState().viewMicros).toBe(10_000_000);
  expect(screen.queryByText(/Which policy notices/)).toBeNull();
});

/** Renders a comparison of a preset and a changed copy. */
function renderComparison(id: string, atMicros: number, other: Parameters, seed?: number) {
  const session = createTestSession(id);
  session.getState().seek(atMicros);
  const { scenario } = session.getState();
  const changed = { ...scenario, parameters: { ...scenario.parameters, ...other }, seed: seed ?? scenario.seed };
  session.getState().open(sideBySide(scenario, changed, { first: 'As it was', second: 'Changed' }), {
    viewMicros: atMicros,
  });
  const second = getComparison(session).getState().second!;
  renderWithSession(session, <ComparisonView second={second} isPhone={false} />);
  act(() => finishSeek(session));
  return { session, scenario, changed, second };
}

const getCrashed = (session: Session) => {
  const { view } = session.getState().frame;
  return view.addresses().filter((address) => view.process(address)!.status === 'crashed');
};
const pressKill = (session: Session) =>
  act(() => {
    performKeyAction(session, 'K');
    session.getState().pause();
    finishSeek(session);
  });

it.each([
  ['“Changed”', ({ changed }: ReturnType<typeof renderComparison>) => changed],
  ['“As it was”', ({ scenario }: ReturnType<typeof renderComparison>) => scenario],
] as const)('%s continues alone at the same time, and Undo restores the comparison', async (name, left) => {
  const shown = renderComparison('naive', 5_000_000, { workers: 2 });
  const { session } = shown;
  await userEvent.click(screen.getByRole('button', { name: `Options for ${name}` }));
  await userEvent.click(screen.getByRole('menuitem', { name: 'Continue with this side only' }));
  const { scenario, viewMicros, undo } = session.getState();
  expect(scenario.compare).toBeUndefined();
  expect(scenario.parameters).toEqual(left(shown).parameters);
  expect(viewMicros).toBe(5_000_000);
  act(undo);
  expect(session.getState().scenario.compare).toBeDefined();
});

it('crashes the same worker in both runs, even if a different one is busy in the second', () => {
  const { session, second } = renderComparison('naive', 1_000_000, { processingMs: 700 });
  const busy = ({ getState }: Session) =>
    getState().world.kernel.resolveRole('busy-worker', getState().frame.view, () => 0);
  while ([session, second].some((one) => busy(one) === undefined) || busy(session) === busy(second))
    act(() => {
      session.getState().seek(session.getState().viewMicros + 100_000);
      finishSeek(session);
    });
  pressKill(session);
  expect(getCrashed(session)).toHaveLength(1);
  expect(getCrashed(second)).toEqual(getCrashed(session));
});

it('resolves the script’s role targets, so that a compared run loses the same worker', () => {
  const alone = createTestSession('worker-dies', { script: [{ atMs: 6_000, do: 'crash', target: 'any-worker' }] });
  alone.getState().seek(7_000_000);
  const { frontier, scenario } = alone.getState();
  expect(withResolvedTargets(frontier, scenario).script).toEqual([
    { atMs: 6_000, do: 'crash', target: getCrashed(alone)[0] },
  ]);
});

it('shows a notice if the runs have different leaders, or none', () => {
  const { session, second } = renderComparison('elect', 900_000, {}, 8);
  const leader = ({ getState }: Session) =>
    getState().world.kernel.resolveRole('leader', getState().frame.view, () => 0);
  const [here, there] = [leader(session), leader(second)].map((one) => one?.replace('-', ' '));
  expect(here).not.toBe(there);
  pressKill(session);
  expect(session.getState().notice).toBe(`Each run has its own leader: ${here} in “As it was”, ${there} in “Changed”.`);
  act(() => {
    session.getState().undo();
    session.getState().seek(0);
    session.getState().perform({ do: 'crash', target: 'leader' });
    finishSeek(session);
  });
  expect(session.getState().notice).toMatch(/^Nothing happened in “As it was”: /);
});

/** Renders a comparison of the library with its caption. */
function renderPreset(id: string, atMs: number, isPhone = false) {
  const session = createTestSession(id);
  const second = getComparison(session).getState().second!;
  renderWithSession(
    session,
    <>
      <ComparisonView second={second} isPhone={isPhone} />
      <Caption />
      <Announcer />
    </>,
  );
  const seek = (ms: number) =>
    act(() => {
      session.getState().seek(ms * 1_000);
      finishSeek(session);
    });
  seek(atMs);
  return { session, second, seek };
}

const getTab = (name: string) => screen.getByRole('tab', { name });
const getShownSides = () => [...screen.getByRole('tabpanel').children].map((side) => side.getAttribute('aria-label'));
const getCaption = () => screen.getByRole('status').querySelector('p')?.textContent ?? '';
const pressBoth = () => userEvent.click(screen.getByRole('button', { name: 'Both' }));
const comparisons = catalogue.presets.filter(({ compare }) => compare !== undefined);

it('shows one side below both sides’ numbers, and both on request, without a chart', async () => {
  renderPreset('claim-too-short', 17_000);
  expect(getShownSides()).toEqual(['Timeout 4 s']);
  expect(getTab('Timeout 4 s')).toHaveAccessibleDescription('1 duplicate');
  expect(getTab('Timeout 10 s')).toHaveAccessibleDescription('0 duplicates');
  await userEvent.click(getTab('Timeout 10 s'));
  expect(getShownSides()).toEqual(['Timeout 10 s']);
  await pressBoth();
  expect(getShownSides()).toEqual(['Timeout 4 s', 'Timeout 10 s']);
  expect(screen.queryByRole('figure')).toBeNull();
});

it('opens load balancing with both sides, and has the chart only while both are shown', async () => {
  renderPreset('broken-worker', 9_000);
  expect(getShownSides()).toHaveLength(2);
  screen.getByRole('figure');
  await pressBoth();
  expect(getShownSides()).toEqual(['Round robin']);
  expect(screen.queryByRole('figure')).toBeNull();
});

it.each([
  ['cosmos-session', /token|session/i, 'Token in the job'],
  ['noisy-tenant', /fair/i, 'Fair queue'],
  ['scale-in', /grace period/i, 'Grace period of 15 s'],
])('%s names its sides only once the run has begun', (id, giveaway, name) => {
  const { seek } = renderPreset(id, 0);
  expect(screen.queryAllByText(giveaway)).toEqual([]);
  expect(screen.queryAllByLabelText(giveaway)).toEqual([]);
  seek(9_000);
  getTab(name);
});

it('opens a phone on the side that the bet is about, and lets the user leave it', async () => {
  renderPreset('dead-worker', 0, true);
  expect(getShownSides()).toEqual(['Health checks']);
  await userEvent.click(getTab('No health checks'));
  expect(getShownSides()).toEqual(['No health checks']);
});

it('lists only comparisons as exceptions to a bet about the first side', () => {
  expect(comparisons.map(({ preset }) => preset)).toEqual(expect.arrayContaining(Object.keys(QUESTION_SIDES)));
});

it('presents the tabs as a switch above one picture, and as headings above two', async () => {
  renderPreset('dynamodb-read', 9_000);
  screen.getByText('Showing');
  await pressBoth();
  expect(screen.queryByText('Showing')).toBeNull();
});

it('shows one side on a phone, even if the link asks for both', () => {
  const { session } = renderPreset('broken-worker', 9_000, true);
  act(() => session.getState().setShowsBoth(true));
  expect(getShownSides()).toEqual(['Round robin']);
  expect(screen.queryByRole('button', { name: 'Both' })).toBeNull();
});

it.each([
  ['one-slow-worker', 'Longest wait so far'],
  ['broken-worker', 'Failed attempts'],
  ['more-than-they-can-do', 'Done in time'],
  ['full-house', 'Attempts rejected'],
  ['slow-spell', 'All requests'],
  ['dead-worker', 'Lost'],
  ['liveness-kills-busy', 'Restarts'],
])('charts the number on the tabs of %s', (id, label) => {
  renderPreset(id, 5_000);
  expect(screen.getByRole('figure').querySelector('strong')).toHaveTextContent(label);
});

it('moves the selection and the focus with the arrow keys, Home and End', async () => {
  renderPreset('claim-too-short', 6_000);
  await userEvent.tab();
  for (const [key, name] of [
    ['ArrowRight', 'Timeout 10 s'],
    ['ArrowRight', 'Timeout 4 s'],
    ['End', 'Timeout 10 s'],
    ['Home', 'Timeout 4 s'],
    ['ArrowLeft', 'Timeout 10 s'],
  ] as const) {
    await userEvent.keyboard(`{${key}}`);
    expect(screen.getByRole('tab', { name, selected: true })).toHaveFocus();
  }
});

it.each(comparisons.map((scenario) => [scenario.preset!, scenario] as const))(
  'with one side of %s shown, no caption names the other',
  (id, { compare, opensAtMs = 0, untilMs }) => {
    const { session, seek } = renderPreset(id, opensAtMs, true);
    const stepMs = Math.ceil((Math.min(untilMs, opensAtMs + 40_000) - opensAtMs) / 40);
    for (const side of SIDES) {
      act(() => session.getState().selectSide(side));
      const hidden = compare![side === 'first' ? 'second' : 'first'].label;
      const captions = new Set<string>();
      for (let step = 1; step < 40; step++) {
        seek(opensAtMs + step * stepMs);
        captions.add(getCaption());
      }
      expect(captions.size).toBeGreaterThan(1);
      expect([...captions].filter((text) => text.includes(`${hidden}:`) || text.includes(`“${hidden}”`))).toEqual([]);
    }
  },
);

it('drops the caption, its highlight and its “Why?” with the side that they are about', async () => {
  renderPreset('claim-too-short', 16_800);
  expect(getCaption()).toMatch(/^Job 1 is done a second time/);
  screen.getByRole('button', { name: 'Why?' });
  await userEvent.click(getTab('Timeout 10 s'));
  expect(getCaption()).toBe('');
  expect(highlightStore.getState().caption).toBeUndefined();
  expect(screen.queryByRole('button', { name: 'Why?' })).toBeNull();
});

it('asks “Why?” about the second side from its caption, and closes the answer with that side', async () => {
  const { session } = renderPreset('defaults-event-hubs', 60_400);
  await userEvent.click(getTab('Expiry 30 s'));
  const { result } = renderHook(useWhyQuery);
  await userEvent.click(screen.getByRole('button', { name: 'Why?' }));
  expect(result.current?.side).toBe('second');
  act(() => session.getState().selectSide('first'));
  expect(result.current).toBeUndefined();
});

it('turns to the hidden side when “Why?” asks about it', () => {
  const { second } = renderPreset('claim-too-short', 17_000);
  act(() => askWhy(second, { kind: 'run' }));
  expect(getShownSides()).toEqual(['Timeout 10 s']);
});

it('announces the side that is shown', async () => {
  const { seek } = renderPreset('claim-too-short', 6_000);
  await userEvent.click(getTab('Timeout 10 s'));
  seek(17_000);
  expect((await screen.findByText(/at 17 seconds\./)).textContent).toContain('Timeout 10 s');
});
