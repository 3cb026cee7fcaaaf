import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import {
  betAndRun,
  expectPrimary,
  finishSeek,
  follow,
  getPanel,
  getRun,
  heading,
  open,
  playOn,
  press,
  pressPrimary,
  setUpPlayer,
  skipToResult,
  stubStageSize,
} from './player.tsx';

beforeAll(() => Promise.all([loadCatalogue('work-queue'), import('#page/features/player/lessonComponents.ts')]));
setUpPlayer();

describe('a lesson step', () => {
  const queryTools = () => screen.queryByText(/^What a click does/);

  async function openWorkerCard(): Promise<HTMLElement> {
    act(() => getRun().setStageView('picture'));
    fireEvent.click(await screen.findByRole('button', { name: /^Worker 1,/ }));
    await screen.findByRole('heading', { name: /^Worker 1/ });
    return screen.getByRole('region', { name: 'Process' });
  }

  async function expectNoFaults(): Promise<void> {
    expect(await openWorkerCard()).not.toHaveTextContent(/Kill|Freeze|Slow|Cut/);
    expect(queryTools()).toBeNull();
    expect(screen.queryByRole('group', { name: 'What you can do' })).toBeNull();
    await userEvent.keyboard('{Escape}');
    expect(getRun().edited).toBe(false);
  }

  it('offers faults only from its verdict on, and keeps them when one withdraws that verdict', async () => {
    stubStageSize();
    open('lesson=01-work-queues&step=naive');
    await pressPrimary('Place your bet');
    await expectNoFaults();
    await betAndRun();
    await expectNoFaults();
    await skipToResult();
    await heading('At-most-once delivery');

    await userEvent.click(within(await openWorkerCard()).getByRole('button', { name: 'Kill' }));
    await waitFor(() => expect(getPanel()).not.toHaveTextContent('At-most-once delivery'));
    expect(queryTools()).toBeInTheDocument();
    await userEvent.click(within(await openWorkerCard()).getByRole('button', { name: /^Restart/ }));
    expect(getRun().frame.view.process('worker-1')?.status).not.toBe('crashed');
  });

  it('keeps its tools after the offered action is undone, although its bet then counts again', async () => {
    await loadCatalogue('replicated-queue');
    open('lesson=04-consensus&step=kill-the-leader');
    await pressPrimary('Place your bet');
    await betAndRun();
    await playOn(() => getRun().viewMicros > 1_000_000);
    await pressPrimary('Kill the leader');
    expect(queryTools()).toBeNull();
    await skipToResult();
    await heading('Leader election and terms');
    await userEvent.click(screen.getByRole('button', { name: 'Undo' }));
    await expectPrimary('Kill the leader');
    expect(queryTools()).toBeInTheDocument();
  });

  it.each([
    ['is restarted', () => press('Restart this step')],
    ['gives way to another', () => follow('lesson=01-work-queues&step=poison')],
  ])('hides the tools again when it %s', async (_, leave) => {
    open('lesson=01-work-queues&step=naive');
    await pressPrimary('Place your bet');
    await betAndRun();
    await skipToResult();
    await heading('At-most-once delivery');
    act(() => getRun().setStageView('picture'));
    expect(queryTools()).toBeInTheDocument();
    await leave();
    await expectPrimary('Place your bet');
    expect(getRun().stageView).toBe('picture');
    expect(queryTools()).toBeNull();
  });
});

describe('the tool’s instruction', () => {
  const KILLED = /^Worker 2 crashe[sd]\./;
  const getText = () => document.querySelector('[data-caption] p')?.textContent ?? '';
  const expectText = (text: RegExp) => waitFor(() => expect(getText()).toMatch(text));
  const pick = (name: string) => fireEvent.click(screen.getByRole('radio', { name }));
  const kill = () => act(() => getRun().perform({ do: 'crash', target: 'worker-2' }));
  const wait = (ms: number) => act(() => void vi.advanceTimersByTime(ms));
  const stopTimers = () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  afterEach(() => void vi.useRealTimers());

  it('stays until a playground’s first action, and then gives way to the caption', async () => {
    // A playground is narrated only in a worker.
    vi.stubGlobal('Worker', class {});
    setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
    open('s=sandbox-queue');
    await finishSeek();
    await expectText(/^Click a worker to kill it/);
    expect(getText()).toMatch(/job to open it/);
    stopTimers();
    pick('Kill');
    expect(getText()).toMatch(/even on the job it holds/);
    pick('Freeze');
    wait(5_000);
    expect(getText()).toMatch(/^Click a worker to freeze it/);
    vi.useRealTimers();
    pick('Kill');
    kill();
    expect(getText()).not.toMatch(/^Click/);
    await expectText(KILLED);
  });

  it('takes the caption’s place for four seconds after the latest pick', async () => {
    open('s=naive&t=6000');
    await finishSeek();
    await expectText(/job/i);
    const caption = getText();
    stopTimers();
    pick('Freeze');
    wait(3_000);
    pick('Slow');
    wait(3_999);
    expect(getText()).toMatch(/^Click a worker to slow it down/);
    wait(1);
    expect(getText()).toBe(caption);
  });
});
