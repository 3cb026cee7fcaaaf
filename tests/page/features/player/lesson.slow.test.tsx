import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { editRule } from '#page/features/exercises/savedRule.ts';
import { saveChallengeSetting } from '#page/features/lessons/challengeSettings.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { usePositionStore } from '#page/state/positionStore.ts';
import { workshop as consensus } from '#worlds/raft/teaching/workshop.ts';
import { worldIndex } from '#worlds/registry/worldIndex.ts';
import { challenge } from '#worlds/work-queue/teaching/challenge.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { workshop } from '#worlds/work-queue/teaching/workshop.ts';
import { preset } from '../session/testSession.tsx';
import { chooseFromMenu } from './controls.ts';
import {
  betAndRun,
  emulatePhone,
  expectPrimary,
  follow,
  getAnswer,
  getPanel,
  getPrimary,
  getRun,
  go,
  heading,
  open,
  panel,
  playOn,
  playToEnd,
  press,
  pressPrimary,
  reload,
  setUpPlayer,
} from './player.tsx';

// The page uses 100 runs per goal; 4 are enough here.
vi.mock('#worlds/work-queue/teaching/challenge.ts', async (original) => {
  const { challenge } = await original<typeof import('#worlds/work-queue/teaching/challenge.ts')>();
  return { challenge: { ...challenge, runCount: 4 } };
});

// Loading is tested in `worlds.slow.test.tsx`.
beforeAll(() =>
  Promise.all([
    ...worldIndex.map(({ world }) => loadCatalogue(world)),
    import('#page/features/player/lessonComponents.ts'),
    import('#page/features/exercises/Exercise.tsx'),
  ]),
);
setUpPlayer();

const WORKSHOP = 'lesson=01-work-queues';
const path = getLessonPath(workshop);
const titleOf = (id: string) => path.all.get(id)!.step.title;
const openStep = (id: string) => open(`${WORKSHOP}&step=${id}`);
const steps = () => screen.getByRole('navigation', { name: 'Steps' });
/** The results of one goal. */
const goal = (title: string) => within(panel().getByRole('heading', { name: title }).closest('section')!);

/** Waits for the step, with its own run. */
async function expectStep(id: string): Promise<void> {
  const { step } = path.all.get(id)!;
  // A goal's heading is the goal, or the question of its preset.
  if ('goal' in step) await waitFor(() => expect(usePositionStore.getState().shown?.step).toBe(id));
  else await heading(titleOf(id));
  await waitFor(() => expect(getRun().opened.preset).toBe(path.all.get(id)!.step.preset));
}

async function chooseInMenu(name: string | RegExp, role = 'menuitem'): Promise<void> {
  await userEvent.click(within(steps()).getByRole('button'));
  await userEvent.click(await screen.findByRole(role, { name }));
}

async function playStep(): Promise<void> {
  await pressPrimary('Place your bet');
  await betAndRun();
  await playToEnd();
}

describe('the primary button', () => {
  it('leads through reading, bet, run and verdict, and back from an optional fix', async () => {
    open(WORKSHOP);
    await expectStep('naive');
    expect(steps()).toHaveTextContent(`Context · 1 of ${path.main.length}`);
    expect(getRun().viewMicros).toBe(0);
    expect(panel().queryByRole('button', { name: getAnswer(true) })).toBeNull();
    await pressPrimary('Place your bet');
    await heading(preset('naive').question!);
    expect(getPrimary()).toHaveAttribute('aria-disabled', 'true');
    expect(getPanel()).not.toHaveTextContent('without a bet');
    await betAndRun();
    await expectPrimary('Skip to the result');
    expect(getPanel()).not.toHaveTextContent('At-most-once');
    await playToEnd();
    await heading('At-most-once delivery');
    await press(/^Try the fix/);

    await expectStep('delete-after');
    expect(steps()).toHaveTextContent('optional');
    await pressPrimary('Run it');
    await playToEnd();
    await heading('At-least-once delivery');
    await pressPrimary('Back to the step');
    await heading('At-most-once delivery');
    await pressPrimary('Next');
    await expectStep('two-grab-one');
  });

  it('starts a fix with its bet', async () => {
    open('lesson=03-leader-election&step=storage-restarts');
    await playStep();
    await pressPrimary('Try the fix');
    await heading(preset('fence-remembered').question!);
  });

  it('leads from a failed policy to the choice, without naming the fix', async () => {
    open(`${WORKSHOP}&step=retry-at-once&s=retry-at-once`);
    await heading(preset('retry-at-once').question!);
    await betAndRun();
    await playToEnd();
    await expectPrimary('Choose a fix');
    expect(getPanel()).not.toHaveTextContent('Wait longer');
  });

  it('shows a question’s answer before it leads on', async () => {
    openStep('where-is-the-job');
    await expectStep('where-is-the-job');
    const question = getPanel().textContent;
    await pressPrimary('Show an answer');
    expect(getPanel().textContent).not.toBe(question);
    await expectPrimary('Next');
    await press('Back to the question');
    expect(getPanel().textContent).toBe(question);
  });

  it('stays in the game if a link to its step arrives after the tap', async () => {
    open('lesson=02-sharing-work');
    await pressPrimary('Play the game');
    await follow('lesson=02-sharing-work&step=game');
    await expectPrimary('Start');
  });

  it('stays in a game that was asked for before its lesson had loaded', async () => {
    open('s=be-the-dispatcher');
    await userEvent.click(await screen.findByRole('button', { name: 'Not now' }));
    await pressPrimary('Play the game');
    await follow('s=be-the-dispatcher&lesson=02-sharing-work&step=game');
    await waitFor(() => expect(usePositionStore.getState().shown?.step).toBe('game'));
    await expectPrimary('Start');
  });

  it('starts the game after its text', async () => {
    open('lesson=02-sharing-work');
    await expectPrimary('Play the game');
    await heading('Be the load balancer');
    await pressPrimary('Play the game');
    await pressPrimary('Start');
    expect(getRun().playing).toBe(true);
  });

  it.each([
    ['01-work-queues', 'Next: Workshop 2', '#/learn/02-sharing-work'],
    ['04-consensus', 'Next: Workshop 5', '#/learn/05-streams'],
    ['05-streams', 'Next: Workshop 6', '#/learn/06-shared-state'],
    ['06-shared-state', 'Next: Workshop 7', '#/learn/07-web-app'],
    ['07-web-app', 'All scenarios', '#/scenarios'],
  ])('leads from the end of %s to %s', async (id, label, hash) => {
    open(`lesson=${id}&step=recap`);
    await press('Next');
    await userEvent.click(await screen.findByRole('button', { name: label }));
    expect(location.hash.split('?')[0]).toBe(hash);
  });

  it.each([
    ['partition', false],
    ['recap', true],
    ['shift', true],
  ])('at the step %s, counts the workshop as finished: %s', async (step, isFinished) => {
    const { main } = getLessonPath(consensus);
    open(`lesson=04-consensus&step=${main.find(({ next }) => next === step)!.step.id}`);
    await userEvent.click(await screen.findByRole('button', { name: /^Steps/ }));
    await userEvent.click(await screen.findByRole('menuitem', { name: 'Skip this step' }));
    const getPlace = () => JSON.parse(localStorage.getItem('lockstep.place.04-consensus') ?? '{}');
    await waitFor(() => expect(getPlace()).toMatchObject({ step, isFinished }));
  });
});

describe('going back', () => {
  it('restarts a step that has begun, and then goes to the previous one', async () => {
    openStep('two-grab-one');
    await playStep();
    await press('Restart this step');
    await expectStep('two-grab-one');
    expect(getRun().viewMicros).toBe(0);
    await press('Previous step');
    await expectStep('naive');
    expect(panel().queryByRole('button', { name: 'Previous step' })).toBeNull();
  });

  it('works with the browser’s buttons and after a reload, between steps that share a run', async () => {
    openStep('where-is-the-job');
    await expectStep('where-is-the-job');
    await chooseInMenu(/Where is wedding-1/, 'menuitemradio');
    await expectPrimary('Place your bet');
    await go(-1);
    await expectStep('where-is-the-job');
    await waitFor(() => expect(getRun().viewMicros).toBe(1_500_000));
    await go(1);
    await expectPrimary('Place your bet');
    expect(getRun().viewMicros).toBe(0);
    reload();
    await expectStep('naive');
  });
});

describe('an optional step', () => {
  it.each([
    ['the primary button', () => pressPrimary('Back to the step')],
    ['the back button', () => press('Previous step')],
    ['the step menu', () => chooseInMenu('Back to the step')],
  ])('returns to its step’s verdict by %s', async (_, leave) => {
    openStep('naive');
    await playStep();
    await heading('At-most-once delivery');
    const verdict = getPanel().textContent;
    await press(/^Trace the lost job/);
    await expectStep('lost-job');
    expect(steps()).toHaveTextContent('Context · optional');
    await leave();
    await waitFor(() => expect(getPanel().textContent).toBe(verdict));
  });

  it('returns to the verdict of a run that waited for an action', async () => {
    const { step, links } = getLessonPath(consensus).main.find(
      ({ step, links }) => step.kind === 'run' && step.preset.startsWith('kill-the-leader') && links.length > 0,
    )!;
    open(`lesson=04-consensus&step=${links[0]!.step}`);
    await press('Previous step');
    await heading('Leader election and terms');
    expect(getRun().opened.preset).toBe(step.preset);
  });

  it('returns to a phone’s verdict, and not to its timeline', async () => {
    emulatePhone();
    openStep('lost-job');
    await pressPrimary('Back to the step');
    await heading('At-most-once delivery');
  });

  it('plays a fix that the path leaves out', async () => {
    openStep('ack-first');
    await playStep();
    await press(/^Try the fix/);
    await heading(preset('worker-dies').question!);
    expect(steps()).toHaveTextContent('optional');
  });
});

describe('another run', () => {
  it('leads back to the step', async () => {
    openStep('naive');
    await expectStep('naive');
    await chooseFromMenu('Scenarios …');
    await userEvent.click(
      await screen.findByRole('menuitemradio', { name: new RegExp(`^${preset('broker-dies').title}`) }),
    );
    await heading(preset('broker-dies').question!);
    expect(steps()).toHaveTextContent('1 of');
    await betAndRun();
    await playToEnd();
    await pressPrimary('Back to the step');
    await expectStep('naive');
  });
});

describe('a link', () => {
  it.each([
    ['stage=observe', 'retry-at-once'],
    ['stage=implement', 'your-worker'],
    ['stage=discuss&s=poison', 'poison'],
    ['stage=context&s=poison', 'poison'],
    ['step=poison', 'poison'],
    ['stage=reflect&step=poison', 'poison'],
    ['step=work-queue', 'naive'],
    ['step=lost-job', 'lost-job'],
  ])('with %s opens the step %s', async (query, id) => {
    open(`${WORKSHOP}&${query}`);
    await expectStep(id);
    expect(getRun().playing).toBe(false);
  });

  it('with a changed run keeps the change', async () => {
    open(`${WORKSHOP}&stage=observe&s=poison&r=99`);
    await expectStep('poison');
    expect(getRun().scenario.seed).toBe(99);
    await expectPrimary('Run it');
  });

  it('with a stage and a seed opens the pinned run, and not the program', async () => {
    open(`${WORKSHOP}&stage=implement&r=99`);
    await expectPrimary('Back to the step');
    expect(getRun().scenario).toMatchObject({ preset: 'retry-at-once', seed: 99 });
  });

  it('with an unknown step says so, and opens its stage', async () => {
    open(`${WORKSHOP}&stage=observe&step=zebra`);
    await expectStep('retry-at-once');
    await screen.findByText(`This workshop has no step "zebra", so it opens at “${titleOf('retry-at-once')}”.`);
  });

  it.each([
    ['another run', 'step=poison', 'poison'],
    ['the same run', 'step=where-is-the-job', 'where-is-the-job'],
    ['the same step', 'stage=context&step=naive', 'naive'],
  ])('to %s starts afresh on a page whose run has been played', async (_, query, id) => {
    openStep('naive');
    await playStep();
    await follow(`${WORKSHOP}&${query}`);
    await expectStep(id);
    const { step } = path.all.get(id)!;
    const startMs = 'atMs' in step ? step.atMs! : (preset(step.preset).opensAtMs ?? 0);
    await waitFor(() => expect(getRun().viewMicros).toBe(startMs * 1_000));
    await expectPrimary(step.kind === 'run' ? 'Place your bet' : 'Show an answer');
  });

  it('to a run that the open step shows half-way starts with its reading', async () => {
    openStep('a-photo');
    await waitFor(() => expect(getRun().viewMicros).toBe(1_500_000));
    await follow(`${WORKSHOP}&step=naive`);
    await expectPrimary('Place your bet');
  });
});

describe('a learner alone', () => {
  it.each(['recap', 'naive', 'where-is-the-job'])('gets no trainers’ material at %s', async (id) => {
    const { step } = path.all.get(id)!;
    openStep(id);
    await expectStep(id);
    await userEvent.click(within(steps()).getByRole('button'));
    await screen.findByRole('menu');
    const secrets = [step.notes!, step.ifRunningLate, 'misconception' in step ? step.misconception : undefined];
    for (const text of secrets.filter((one) => one !== undefined))
      expect(document.body).not.toHaveTextContent(text.replaceAll('*', '').slice(0, 30));
    expect(document.body).not.toHaveTextContent(/\d\smin|Lesson editor|QR code|Run sheet|Notes/);
  });
});

describe('an exercise', () => {
  it('stops the primary button, and the step menu leaves it', async () => {
    openStep('rule');
    await expectStep('rule');
    await panel().findByRole('radio', { name: 'Sliders' });
    await pressPrimary('Run checks');
    await expectPrimary('Run checks');
    await heading(titleOf('rule'));
    await chooseInMenu('Back to the step');
    await expectStep('build');
    await chooseInMenu(new RegExp(`${titleOf('poison')}$`), 'menuitemradio');
    await expectStep('poison');
  });

  it('offers the stress test and Next once its checks pass', async () => {
    editRule(afterFailure, afterFailure.solution.code);
    openStep('rule');
    await expectPrimary('Stress-test with 100 runs');
    await userEvent.click(screen.getByRole('button', { name: 'Next' }));
    await expectStep('build');
  });

  it('opens from a link to its former stress test step', async () => {
    openStep('stress-test');
    await heading(titleOf('rule'));
    expect(await panel().findByRole('button', { name: 'Stress-test with 100 runs' })).toBeEnabled();
  });

  it('offers many seeds once the sliders meet every goal, and then leads on', async () => {
    const settings = { retryStrategy: 'exponential', maxAttempts: 7, backoffBaseMs: 500, maxReceiveCount: 7 };
    for (const [name, value] of Object.entries(settings)) saveChallengeSetting(challenge, name, value);
    openStep('rule');
    await userEvent.click(await panel().findByRole('radio', { name: 'Sliders' }));
    await pressPrimary('Run 4 seeds');
    await panel().findByText('8 runs finished.');
    await expectPrimary('Back to the step');
  });

  it('can be solved with sliders, whose settings are then tested over many seeds', async () => {
    openStep('rule');
    await userEvent.click(await panel().findByRole('radio', { name: 'Sliders' }));
    await panel().findByRole('heading', { name: 'The outage' });
    const noLoss = (title: string) => goal(title).getByText('No job is lost.').closest('li')!;
    await waitFor(() => expect(noLoss('The outage')).toHaveTextContent('No.'));
    await userEvent.selectOptions(panel().getByRole('combobox', { name: 'Retry strategy' }), 'exponential');
    await waitFor(() => expect(noLoss('The outage')).toHaveTextContent('Yes.'));

    await press('Run 4 seeds');
    await panel().findByText('8 runs finished.');
    // Without a receive limit, the poison job is lost in every run, starting with seed 1.
    const sweep = within(panel().getByRole('region', { name: '4 seeds' }));
    const poison = within(sweep.getByRole('heading', { name: 'The poison message' }).closest('section')!);
    const lost = poison.getByText('No job is lost.').closest('li')!;
    expect(lost).toHaveTextContent('0 of 4');
    await userEvent.click(within(lost).getByRole('button', { name: 'Watch seed 1, where it failed' }));
    expect(location.hash).toMatch(/[?&]r=1&/);
  });
});

describe('a step’s table', () => {
  it.each([
    ['02-sharing-work', 'policies', 'table', /Round robin/i],
    ['05-streams', 'other-names', 'term', /shard/i],
  ])('is shown in %s at %s', async (id, step, role, text) => {
    open(`lesson=${id}&step=${step}`);
    await waitFor(() =>
      expect(
        panel()
          .getAllByRole(role)
          .map(({ textContent }) => textContent)
          .join(),
      ).toMatch(text),
    );
  });
});

describe('the ladder', () => {
  it('shows what each rung loses, and each rung can be opened', async () => {
    openStep('strategies');
    const table = within((await panel().findByRole('rowheader', { name: 'Idempotent' })).closest('table')!);
    await waitFor(() => expect(table.queryByText('…')).toBeNull());
    const cellsOf = (rung: string) =>
      within(table.getByRole('rowheader', { name: rung }).parentElement!).getAllByRole('cell');
    const [lost, , deadLetters] = cellsOf('No retry');
    expect(Number.parseInt(lost!.textContent!, 10)).toBeGreaterThan(0);
    expect(deadLetters).toHaveTextContent(/^0$/);
    expect(cellsOf('Idempotent')[0]).toHaveTextContent(/^0$/);
    expect(table.getAllByRole('button', { name: 'Open' })).toHaveLength(7);
    expect(table.queryByRole('rowheader', { name: 'Your rule' })).toBeNull();
  });

  it('has a row for the user’s rule, on the same jobs', async () => {
    act(() => editRule(afterFailure, afterFailure.solution.code));
    openStep('strategies');
    const row = (await panel().findByRole('rowheader', { name: 'Your rule' })).parentElement!;
    await waitFor(() => expect(row.children[1]).toHaveTextContent('0'));
    // Job 5 can never succeed.
    expect(row.children[3]).toHaveTextContent('1');
    await userEvent.click(within(row.closest('tbody')!).getByRole('button', { name: 'Open' }));
    await screen.findByRole('heading', { level: 1, name: /: your rule/ });
  });

  it('gives way to a rung’s run on a phone, until the user returns', async () => {
    emulatePhone();
    openStep('strategies');
    const [rung] = await panel().findAllByRole('button', { name: 'Open' });
    await userEvent.click(rung!);
    expect(rung).not.toBeVisible();
    await playOn(() => true);
    await pressPrimary('Back to the step');
    expect(rung).toBeVisible();
    expect(getRun().playing).toBe(false);
  });
});

describe('a written answer', () => {
  it('is kept, and quoted by the step that recalls it', async () => {
    openStep('where-is-the-job');
    await userEvent.type(await panel().findByRole('textbox'), 'In the table');
    reload();
    expect(await panel().findByRole('textbox')).toHaveValue('In the table');
    openStep('this-week');
    expect(await panel().findByRole('blockquote')).toHaveTextContent('In the table');
  });
});

it('a preset’s stop is a caption in a workshop, and pauses again in the library', async () => {
  const { why } = preset('worker-dies').stops![0]!;
  const playToStop = async () => {
    act(() => getRun().play());
    await playOn(() => getRun().stoppedBecause === why);
    await screen.findByText(why);
  };
  open('lesson=01-work-queues&step=worker-dies&s=worker-dies');
  await expectStep('worker-dies');
  await playToStop();
  expect(getRun().playing).toBe(true);

  await follow('s=worker-dies');
  await waitFor(() => expect(screen.queryByRole('navigation', { name: 'Steps' })).toBeNull());
  act(() => getRun().restart());
  await playToStop();
  expect(getRun().playing).toBe(false);
});
