import { act, cleanup, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { scoreboardParts } from '#page/features/player/readout/lazyScoreboard.ts';
import { Readout } from '#page/features/player/readout/Readout.tsx';
import { readCounterfactual } from '#page/features/session/counterfactual/useCounterfactual.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { openLink } from '../../../runs/forks/support.ts';
import type { PlaygroundDriver } from '../../../support/playground/driver.ts';
import { emulatePhone } from './player.tsx';

const FAILURES = 'set:failureProbability=0.5@9000';
const RETRIES = `${FAILURES},set:maxAttempts=5@20000`;
/** Its meter shows 8, and 17 without the fix. */
const WIN = 'Backoff has prevented 9 lost jobs.';

beforeAll(() => Promise.all([loadCatalogue('work-queue'), scoreboardParts.load()]));
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const getText = (selector: string) => document.querySelector(selector)?.textContent;
const getStatus = () => getText('[data-status]');
const getSentence = () => getText('[data-counterfactual]');
const hasTick = () => document.querySelector('[data-tone="calm"]') !== null;
const getLostMeter = () => screen.getByRole('button', { name: /^Lost/ });
const getChangedRowId = ({ session }: PlaygroundDriver) => readCounterfactual(session)?.change.gestures.at(-1)?.row?.id;
const waitForCounterfactual = () => waitFor(() => expect(getSentence()).toBeDefined());

function show(actions: string, seconds: number) {
  const player = openLink(`#/play?s=sandbox-queue&r=3&until=1800000&do=${actions}&t=${seconds * 1_000}&e=6`);
  render(
    <SessionContext value={player.session}>
      <Readout hasStatus figure="meters" />
    </SessionContext>,
  );
  return player;
}

it('counts the win from the fix, and compares the totals on its meter', async () => {
  show(RETRIES, 31);
  await waitForCounterfactual();
  expect([getSentence(), getLostMeter().dataset.gain]).toEqual([WIN, '1']);
  expect(getLostMeter()).toHaveAccessibleName('Lost 8, 17 without backoff');
});

it('shows a win in place of an old harm, with a tick', async () => {
  show('set:failureProbability=0.5@9000,set:failureProbability=0@20000', 35);
  await waitForCounterfactual();
  expect([getStatus(), hasTick()]).toEqual([expect.stringMatching(/ prevented \d+ lost jobs/), true]);
});

it('describes the system, and not a fix that changes nothing', async () => {
  const player = show('set:idempotent=true@9000', 15);
  await waitFor(() => expect(readCounterfactual(player.session)).toBeDefined());
  expect(getText('p')).toBe(`${getText('[data-meter="completions"] b')} jobs done.`);
});

it('leads with the harm of a fix that went off, and draws no gain for it', async () => {
  show(`${FAILURES},set:maxAttempts=5@12000,set:maxAttempts=1@20000`, 35);
  await waitForCounterfactual();
  expect(getStatus()).toMatch(/^Not retrying has made things worse: 12 (more )?lost jobs/);
  expect(getText('p')).toMatch(/\d+ jobs lost/);
  expect(getLostMeter()).toHaveAttribute('data-gain', '-1');
  expect(getLostMeter()).toHaveTextContent(/\d otherwise$/);
});

it('doesn’t hide a harm that came after the counterfactual ended', async () => {
  const later = 'set:failureProbability=1@15000';
  const { session } = show(`set:workers=8@8000,crash:worker-7@12000,${later}`, 25);
  await waitFor(() => expect(readCounterfactual(session)?.end).toBeDefined());
  expect(getStatus()).toMatch(/^\d+ jobs lost/);
});

it('on a phone, gives way to an alarm, but not to the fix’s intended effect', async () => {
  emulatePhone();
  const player = show(`${FAILURES},set:maxReceiveCount=5@20000`, 31);
  await waitForCounterfactual();
  screen.getByRole('button', { name: /^Dead letters \d+, 0 without the dead-letter queue/ });
  expect(getStatus()).toMatch(/^The dead-letter queue has prevented \d+ lost jobs/);
  act(() => player.state.seek(21_000_000));
  expect(getStatus()).toMatch(/^\d+ jobs lost/);
});

it('never shows the sentence of another moment or change', async () => {
  const player = show(RETRIES, 31);
  await waitForCounterfactual();
  for (const micros of [60_000_000, 19_000_000]) {
    act(() => player.state.seek(micros));
    expect(getSentence()).toBeUndefined();
    act(() => player.state.seek(31_000_000));
    await waitFor(() => expect(getSentence()).toBe(WIN));
  }
  act(() => void player.flip('idempotent'));
  expect(getSentence()).toBeUndefined();
  await waitFor(() => expect(getChangedRowId(player)).toBe('idempotent'));
  expect(getSentence()).toBeUndefined();
  act(() => player.state.undo());
  await waitFor(() => expect(getSentence()).toBe(WIN));
});

it.each([1, 10])('keeps its sentence through a later fault at speed %d, and announces the win once', async (speed) => {
  const player = show(RETRIES, 31);
  await waitForCounterfactual();
  const announcement = getText('[aria-live]');
  expect(announcement).toContain(WIN);
  act(() => player.session.setState({ speed, isAutoSpeed: false }));
  for (let frame = 0; frame < 6; frame++) {
    act(() => void player.wait(0.25).perform({ do: 'slow', target: 'worker-1', factor: 2 + frame }));
    expect(getSentence()).toBeDefined();
  }
  await waitFor(() => expect(getSentence()).not.toBe(WIN));
  expect(getText('[aria-live]')).toBe(announcement);
});

it('keeps its sentence on a following phone that hears of a fault late', async () => {
  const { session } = show(RETRIES, 31);
  await waitForCounterfactual();
  const presenter = openLink(`#/play?s=sandbox-queue&r=3&until=1800000&do=${RETRIES},crash:worker-1@30400&t=31100&e=6`);
  const leader = { ...presenter.session, getTargetEventCount: () => undefined };
  act(() => session.follow(leader, Number.POSITIVE_INFINITY, 100));
  expect(session.getState().scenario.script).toHaveLength(3);
  expect(getSentence()).toMatch(/^Backoff/);
});

it('announces a harm and its end, and keeps Why? once the user has acted', async () => {
  const player = show('crash:broker@9000', 10);
  await waitFor(() => expect(screen.getByRole('status')).toHaveTextContent('Warning. The queue is not running.'));
  await userEvent.tab();
  act(() => player.state.seek(8_000_000));
  expect(screen.getByRole('button', { name: 'Why?' })).toHaveFocus();
  await waitFor(() => expect(screen.getByRole('status')).toHaveTextContent(/^The warning has ended/));
  await userEvent.tab();
  expect(screen.getByRole('button', { name: 'Why?' })).not.toHaveFocus();
});

it('has no counterfactual after the restart, until the next change', async () => {
  const player = show('set:maxAttempts=5@1790000', 1_798);
  await waitFor(() => expect(readCounterfactual(player.session)).toBeDefined());
  act(() => void player.waitFor(() => player.state.viewMicros < 60_000_000, 120));
  expect(player.state.viewMicros).toBeLessThan(60_000_000);
  expect(readCounterfactual(player.session)).toBeUndefined();
  act(() => void player.choose('retry', 'none'));
  await waitFor(() => expect(getChangedRowId(player)).toBe('retry'));
});
