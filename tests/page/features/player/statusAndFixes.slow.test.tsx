import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeWhy, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { doEachJobOnce } from '#worlds/raft/teaching/choices.ts';
import { preset } from '../session/testSession.tsx';
import {
  betAndRun,
  emulatePhone,
  expectPrimary,
  finishSeek,
  getPanel,
  getRun,
  heading,
  open,
  panel,
  playOn,
  press,
  pressPrimary,
  reload,
  setUpPlayer,
  skipToResult,
} from './player.tsx';

beforeAll(() => Promise.all(['work-queue', 'replicated-queue', 'leader-election'].map(loadCatalogue)));
beforeAll(() => import('#page/features/player/lessonComponents.ts'));
setUpPlayer();

const findReadout = () => screen.findByRole('region', { name: 'How it is doing' });
const findWhy = async () => within(await findReadout()).findByRole('button', { name: 'Why?' });
const getStatus = () => document.querySelector('[data-status]');
const expectStatus = (text: string | RegExp) => waitFor(() => expect(getStatus()).toHaveTextContent(text));

async function expectOnlyHint(hint = ''): Promise<void> {
  expect(within(await findReadout()).queryByRole('button')).toBeNull();
  expect(getStatus()).toHaveAttribute('data-status', 'undecided');
  expect(getStatus()?.textContent).toBe(hint);
}

const seekTo = (ms: number) =>
  act(() => {
    getRun().pause();
    getRun().seek(ms * 1_000);
    // On a busy machine, a seek outlasts its time budget.
    getRun().advance(0, Number.POSITIVE_INFINITY);
  });

/** Three of the five servers crash at 1 s. */
async function loseQuorum(): Promise<void> {
  open('s=kill-the-leader');
  await expectPrimary('Run it');
  seekTo(1_000);
  for (const number of [1, 2, 3]) act(() => getRun().perform({ do: 'crash', target: `server-${number}` }));
  seekTo(1_600);
}

describe('the status line', () => {
  it('names a harm while it lasts, and follows rewinding', async () => {
    await loseQuorum();
    await expectStatus(/no leader|no quorum/i);
    seekTo(900);
    await expectStatus(/^$/);
    expect(document.querySelector('[data-tone="calm"]')).toBeNull();
  });

  it.each(['', '&p=desk'])('reads the same as a scenario and as a playground (%s)', async (key) => {
    open(`s=kill-the-coordinator&do=crash:broker@3000&t=20000${key}`);
    await findReadout();
    await finishSeek();
    await expectStatus('The job board is not running.');
  });

  it.each([
    ['alarm', 's=kill-the-coordinator&do=crash:broker@3000&t=20000'],
    ['violation', 's=naive&t=20000'],
  ])('asks the same with Why? and W (%s), and W asks about a selected job', async (kind, link) => {
    open(link);
    await findReadout();
    await finishSeek();
    await userEvent.click(await findWhy());
    expect(getStatus()).toHaveAttribute('data-status', kind);
    const { about, knownMicros } = useSidePanel.getState().why!;
    act(closeWhy);
    await userEvent.keyboard('w');
    expect(useSidePanel.getState().why).toMatchObject({ about, knownMicros });
    act(closeWhy);
    act(() => getRun().select({ kind: 'item', id: 1 }));
    await userEvent.keyboard('w');
    expect(useSidePanel.getState().why?.about).toEqual({ kind: 'job', id: 1 });
  });

  it('is beside a phone’s timeline', async () => {
    emulatePhone();
    await loseQuorum();
    await findWhy();
    screen.getByRole('slider', { name: 'Moment of the run' });
  });

  it('follows a comparison’s selected side', async () => {
    open('s=naive');
    await findReadout();
    const compare = {
      first: { label: 'Flaky', parameters: {} },
      second: { label: 'Reliable', parameters: { failureProbability: 0 } },
    };
    act(() => getRun().open({ ...preset('naive'), compare }));
    seekTo(20_000);
    await expectStatus(/lost/);
    act(() => getRun().selectSide('second'));
    await expectStatus(/^$/);
  });

  it('has only the hint during a bet, and only with the picture', async () => {
    const { watch, question } = preset('naive');
    open('s=naive');
    expect((await findReadout()).textContent).toBe(watch);
    await betAndRun();
    await playOn(() => Number(getRun().frame.metrics.get('lost')?.value) > 0);
    act(() => getRun().pause());
    await heading(question!);
    await expectOnlyHint(watch);
    expect(getPanel()).not.toHaveTextContent(watch!);
    act(() => getRun().setStageView('messages'));
    await expectOnlyHint();
    act(() => getRun().perform({ do: 'crash', target: 'worker-1' }));
    await expectStatus(/lost/);
  });

  it('leaves out the hint beside a step that only borrows the scenario’s picture', async () => {
    open('lesson=04-consensus&step=log');
    await expectPrimary('Next');
    await expectOnlyHint();
  });

  it('waits for a goal’s verdict, and again after a reload and Start again', async () => {
    open('lesson=04-consensus&step=retries');
    await pressPrimary('Start');
    await playOn(() => getRun().viewMicros >= 700_000);
    await press(/^Lose a reply/);
    await expectOnlyHint();
    await skipToResult();
    await panel().findByText('Goal met');
    reload();
    await panel().findByText('Goal met');
    await findWhy();
    await userEvent.click(screen.getByRole('button', { name: 'Start again' }));
    await expectPrimary('Start');
    await heading(/^Your goal/);
    expect(getRun().scenario.script.map((entry) => entry.do)).not.toContain('drop');
    await expectOnlyHint();
    act(() => getRun().undo());
    await finishSeek();
    await panel().findByText('Goal met');
  });

  it.each([doEachJobOnce.say, doEachJobOnce.wrong[0]!.say])(
    'is left out of a choice, before and after “%s”',
    async (option) => {
      open('lesson=04-consensus&step=idempotency-key');
      await heading(doEachJobOnce.question);
      expect(getStatus()).toBeNull();
      await press(option);
      await pressPrimary('Run it');
      expect(getStatus()).toBeNull();
      await skipToResult();
      await panel().findByText(/The cost|Not enough here/);
      expect(getStatus()).toBeNull();
    },
  );
});

it('names a comparison’s sides before the run if its step has no bet', async () => {
  await loadCatalogue('distribution');
  open('lesson=02-sharing-work&step=videos');
  await expectPrimary('Run it');
  expect(await screen.findByRole('tab', { name: preset('every-fourth-a-video').compare!.second.label })).toBeVisible();
});
