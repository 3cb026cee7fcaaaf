import { waitFor } from '@testing-library/react';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { doEachJobOnce } from '#worlds/raft/teaching/choices.ts';
import { preset } from '../session/testSession.tsx';
import {
  betAndRun,
  emulatePhone,
  expectPrimary,
  getAnswer,
  getPanel,
  heading,
  open,
  panel,
  press,
  pressPrimary,
  setUpPlayer,
  skipToResult,
} from './player.tsx';

beforeAll(() =>
  Promise.all([
    loadCatalogue('replicated-queue'),
    loadCatalogue('work-queue'),
    loadCatalogue('streams'),
    import('#page/features/player/lessonComponents.ts'),
  ]),
);
setUpPlayer();

const queryButton = (name: string | RegExp) => panel().queryByRole('button', { name });

async function playBet(step: string, isRight: boolean, lesson = '01-work-queues'): Promise<void> {
  open(`lesson=${lesson}&step=${step}`);
  await pressPrimary('Place your bet');
  await betAndRun(isRight);
  await skipToResult();
}

async function playOption(query: string, option: string): Promise<void> {
  open(query);
  await press(option);
  await pressPrimary('Run it');
  await skipToResult();
}

describe('a lesson’s verdict on a phone', () => {
  it('gives the answer after a wrong bet, and the fix that the primary button tries', async () => {
    emulatePhone();
    await playBet('poison-message', false, '05-streams');
    await expectPrimary('Try the fix');
    panel().getByText('Wrong');
    expect(panel().getByText('The answer').parentElement).toHaveTextContent(getAnswer(true));
    expect(getPanel()).toHaveTextContent(/The fix .*retry topic/);
    expect(getPanel()).not.toHaveTextContent(preset('poison-record').question!);
    expect(queryButton(/^Why/)).toBeNull();
  });

  it('gives no answer after a right bet, and a real setting if no fix follows', async () => {
    emulatePhone();
    await playBet('two-grab-one', true);
    await heading('Race condition');
    panel().getByText('Right');
    expect(panel().queryByText('The answer')).toBeNull();
    expect(getPanel()).toHaveTextContent(/VisibilityTimeout \(default: 30\ss\)/);
    expect(getPanel()).not.toHaveTextContent('The fix');
  });

  it('shows the whole verdict under More, and closes it for the next step', async () => {
    emulatePhone();
    await playBet('naive', false);
    await press('More');
    expect(panel().getByText(preset('naive').question!)).toBeVisible();
    expect(panel().getByText('Wrong')).not.toBeVisible();
    expect(queryButton(/^Why/)).toBeVisible();
    await press('Less');
    expect(panel().getByText('Wrong')).toBeVisible();

    await press('More');
    await pressPrimary('Next');
    await waitFor(() => expect(queryButton(/^(More|Less)$/)).toBeNull());
    expect(getPanel().querySelector('[data-panel-content]')).toBeVisible();
  });

  it.for([
    ['a wrong option', doEachJobOnce.wrong[0].say, 'This change helps when'],
    ['the right option', doEachJobOnce.say, 'The cost'],
  ] as const)('keeps the three options under More after %s', async ([, option, text]) => {
    emulatePhone();
    await playOption('lesson=04-consensus&step=idempotency-key', option);
    await waitFor(() => expect(getPanel()).toHaveTextContent(text));
    const otherOption = new RegExp(`^${doEachJobOnce.wrong[1].say}`);
    expect(queryButton(otherOption)).toBeNull();
    await press('More');
    expect(queryButton(otherOption)).toBeVisible();
  });
});

describe('the full verdict', () => {
  it('stays on a phone outside a lesson', async () => {
    emulatePhone();
    open('s=naive');
    await betAndRun();
    await skipToResult();
    await heading('At-most-once delivery');
    expect(queryButton(/^Why/)).toBeVisible();
    expect(queryButton('More')).toBeNull();
  });

  it('stays on a laptop in a lesson, without the guarantees that a fix leaves violated', async () => {
    open('lesson=05-streams&step=storage-checks-offsets');
    await betAndRun();
    await skipToResult();
    await heading('Fencing at the storage');
    expect(panel().getByText(preset('storage-checks-offsets').question!)).toBeVisible();
    expect(getPanel()).not.toHaveTextContent('Violated:');
    expect(queryButton('More')).toBeNull();
  });
});
