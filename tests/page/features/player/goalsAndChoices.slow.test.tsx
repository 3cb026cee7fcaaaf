import { act, cleanup, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { readChoice } from '#page/state/choices.ts';
import { tuneTheTimeout } from '#worlds/leader-election/teaching/goals.ts';
import { doEachJobOnce } from '#worlds/raft/teaching/choices.ts';
import { duplicateAJob, electTwoLeaders, failOverInOneElection } from '#worlds/raft/teaching/goals.ts';
import { runEachSlotOnce } from '#worlds/shared-state/teaching/choices.ts';
import { preset } from '../session/testSession.tsx';
import {
  betAndRun,
  expectPrimary,
  finishSeek,
  follow,
  getPanel,
  getPrimary,
  getRun,
  go,
  heading,
  open,
  panel,
  playOn,
  press,
  pressPrimary,
  reload,
  setUpPlayer,
  skipToResult,
  stubStageSize,
} from './player.tsx';

beforeAll(() =>
  Promise.all([
    loadCatalogue('replicated-queue'),
    loadCatalogue('leader-election'),
    loadCatalogue('shared-state'),
    import('#page/features/player/lessonComponents.ts'),
  ]),
);
setUpPlayer();

const openStep = (id: string, more = '') => open(`lesson=04-consensus&step=${id}${more}`);
const findGoal = (say: string) => heading(`Your goal ${say}`);
const findResult = () => screen.findByRole('region', { name: 'Result' });

describe('a goal', () => {
  async function startRetries(): Promise<void> {
    openStep('retries');
    await findGoal(duplicateAJob.say);
    await pressPrimary('Start');
    await playOn(() => getRun().viewMicros >= 700_000);
  }

  it('stands still with its controls, without the preset’s fault or its bet', async () => {
    openStep('partition');
    await findGoal(electTwoLeaders.say);
    expect(getRun().playing).toBe(false);
    expect(getRun().scenario.script.map((entry) => entry.do)).toEqual(['elect']);
    const controls = screen.getByRole('group', { name: 'What you can do' });
    expect(getPanel()).toContainElement(controls);
    within(controls).getByRole('button', { name: /^Kill the leader/ });
    const partition = within(controls).getByRole('group', { name: 'Network partition' });
    within(partition).getByRole('button', { name: 'none', pressed: true });
    expect(within(partition).getAllByRole('button')).toHaveLength(5);
    expect(getPanel().querySelector('[data-answers]')).toBeNull();
    expect(document.body).not.toHaveTextContent(/\(changed\)|Not written by|Three servers here/);
  });

  it('is met in the learner’s own run, which a reload keeps, and leads to the choice without naming the fix', async () => {
    await startRetries();
    await press(/^Lose a reply/);
    await skipToResult();
    await panel().findByText('Goal met');
    await heading('At-least-once delivery');
    expect(getRun().scenario.script.filter((entry) => entry.do === 'drop')).toHaveLength(1);
    expect(getRun().frame.metrics.get('jobsDoneTwice')?.value).toBe(1);
    expect(getPanel()).not.toHaveTextContent(/The fix|The cost/);

    reload();
    await panel().findByText('Goal met');
    await pressPrimary('Choose a fix');
    await heading(doEachJobOnce.question);
  });

  it('is missed with the decoy, and keeps the hint for the next attempt', async () => {
    stubStageSize();
    await startRetries();
    await press(/^Lose a request/);
    await skipToResult();
    await panel().findByText('Not yet');
    await within(await findResult()).findByRole('heading', { name: duplicateAJob.missTitle });
    panel().getByText(/^A lost request never reaches the queue/);
    expect(getPanel()).toHaveTextContent(duplicateAJob.hint);
    expect(getPanel()).not.toHaveTextContent('At-least-once');
    await pressPrimary('Try again');
    await expectPrimary('Start');
    expect(getRun().scenario.script.some((entry) => entry.do === 'drop')).toBe(false);
    expect(getPanel()).toHaveTextContent(duplicateAJob.hint);
  });

  it('says why a press has missed while the run goes on, and shows a later win in the picture first', async () => {
    stubStageSize();
    open('lesson=03-leader-election&step=cut-off');
    await press(/^Kill the leader/);
    await playOn(() => getRun().viewMicros >= 6_000_000);
    await panel().findByText(/A crashed leader assigns nothing/);
    expect(getRun().playing).toBe(true);
    await press(/^Cut its links/);
    await waitFor(() => expect(getPanel()).not.toHaveTextContent('Not yet'));
    await skipToResult();
    expect(getRun()).toMatchObject({ playing: false, stageView: 'picture' });
    await panel().findByText('Goal met');
    await findResult();
  });

  it('gives no reason while a right press has yet to take effect', async () => {
    open('lesson=03-leader-election&step=pause');
    await pressPrimary('Start');
    act(() => getRun().seek(4_400_000));
    await finishSeek();
    await press(/^Freeze the leader/);
    await playOn(() => getRun().viewMicros >= 8_000_000);
    act(() => getRun().pause());
    await expectPrimary('Resume');
    expect(getPanel()).not.toHaveTextContent('Not yet');
  });

  it('offers a hint and then the preset, and never performs the action itself', async () => {
    await startRetries();
    expect(getPanel()).not.toHaveTextContent(duplicateAJob.hint);
    await pressPrimary('Hint');
    expect(getPanel()).toHaveTextContent(duplicateAJob.hint);
    expect(getRun().edited).toBe(false);
    await pressPrimary('Show me');
    expect(getRun().scenario).toEqual(preset('at-least-once'));
    await skipToResult();
    await heading('At-least-once delivery');
    expect(getPanel()).not.toHaveTextContent(/Goal met|Your bet|The fix/);
    await press(/^Try it yourself/);
    await findGoal(duplicateAJob.say);
  });

  it('doesn’t count a run with other changes, until they are undone', async () => {
    await startRetries();
    await press(/^Lose a reply/);
    act(() => getRun().setParameter('clientTimeoutMs', 250));
    await heading('A changed run');
    await playOn();
    expect(getRun().frame.metrics.get('jobsDoneTwice')?.value).toBeGreaterThan(0);
    expect(getPanel()).not.toHaveTextContent(/Goal met|At-least-once/);
    act(() => getRun().undo());
    await waitFor(() => expect(getPanel()).toHaveTextContent(/Your goal|Goal met/));
  });

  it.each(['&t=300', '&s=partition-3-2'])('gives way to the preset in a link with %s', async (keys) => {
    openStep('partition', keys);
    await heading(preset('partition-3-2').question!);
    expect(getRun().scenario.script).toEqual(preset('partition-3-2').script);
  });
});

describe('a link to the run of a replaced step', () => {
  it('plays that step with its text, and leads to the goal that replaced it', async () => {
    openStep('split-vote', '&stage=context&s=split-vote&r=7&e=4');
    await heading('Equal timeouts');
    expect(getPanel()).toHaveTextContent('per term');
    await pressPrimary('Place your bet');
    await betAndRun();
    await skipToResult();
    await expectPrimary('Next');
    expect(document.body).not.toHaveTextContent('text is hidden');
    await pressPrimary('Next');
    await findGoal(failOverInOneElection.say);
  });

  it('does so too if a bet replaced it', async () => {
    openStep('cap', '&stage=test&s=cap-stale&r=7&e=4');
    await panel().findByText(/Now any server may answer a read from its own copy/);
    expect(getRun().opened.preset).toBe('cap-stale');
  });
});

describe('a row of values', () => {
  it('acts on the run, starts it, and marks the current value', async () => {
    openStep('partition');
    await press('2 vs 3');
    expect(getRun().playing).toBe(true);
    await panel().findByRole('button', { name: '2 vs 3', pressed: true });
    await skipToResult();
    await panel().findByText('Goal met');
  });
});

describe('a tuned goal', () => {
  const value = (seconds: number) => panel().getByRole('button', { name: new RegExp(`^${seconds}\\ss$`) });
  const getAttempts = () =>
    within(panel().getByRole('table', { name: 'Latest attempts' }))
      .getAllByRole('row')
      .map((row) => [...row.children].map((cell) => cell.textContent.replace(/\s/g, ' ')));

  async function openTuned(): Promise<void> {
    open('lesson=03-leader-election&step=tune-timeout');
    await findGoal(tuneTheTimeout.say);
  }

  async function tryValue(seconds: number): Promise<void> {
    await userEvent.click(value(seconds));
    await pressPrimary('Run it');
    await skipToResult();
  }

  it('waits for *Run it*, locks its values during the run, and is judged only at its end', async () => {
    await openTuned();
    await userEvent.click(value(2.5));
    expect(getRun().playing).toBe(false);
    await pressPrimary('Run it');
    // Both conditions hold from the failover on.
    await playOn(() => getRun().viewMicros >= 22_000_000);
    await userEvent.click(value(4));
    expect(value(2.5)).toHaveAttribute('aria-pressed', 'true');
    expect(getRun().playing).toBe(true);
    await skipToResult();
    await panel().findByText('Goal met');
    await heading('The timeout trade-off');
  });

  it('keeps its attempts across a reload, which counts as none, until another step opens', async () => {
    const expectTried = (...values: string[]) =>
      waitFor(() => expect(getAttempts().map(([tried]) => tried)).toEqual(values));
    async function reloadToVerdict(): Promise<void> {
      reload();
      await findGoal(tuneTheTimeout.say);
      await finishSeek();
      // The verdict's announcement. The card gives the reason earlier, while the values are still locked.
      await panel().findByText('This attempt is over.');
      const statuses = panel().getAllByRole('status');
      expect(statuses.filter(({ textContent }) => /too (short|long)/i.test(textContent))).toHaveLength(1);
    }
    await openTuned();
    await tryValue(1.5);
    await expectTried('1.5 s');
    await reloadToVerdict();
    expect(getPanel()).not.toHaveTextContent(/Hint \w/);
    await tryValue(4);
    await expectTried('1.5 s', '4 s');
    await reloadToVerdict();
    await expectTried('1.5 s', '4 s');
    expect(getPanel()).toHaveTextContent(tuneTheTimeout.hint);

    await follow('lesson=03-leader-election&step=recap');
    await openTuned();
    expect(getPanel()).not.toHaveTextContent(/Hint \w|Missed:/);
  });

  it('keeps its values after a miss, lists the last two attempts, and helps after the second', async () => {
    await openTuned();
    await tryValue(1.5);
    await waitFor(() => expect(getAttempts()).toEqual([['1.5 s', 'Missed: 3 false alarms', 'Met: 1.3 s failover']]));
    expect(value(1.5)).toHaveAttribute('aria-pressed', 'true');
    expect(getPanel()).not.toHaveTextContent(/Hint \w|plain heartbeats/);
    await tryValue(4);
    await expectPrimary('Show me');
    expect(getPanel()).toHaveTextContent(tuneTheTimeout.hint);
    await tryValue(2);
    await expectPrimary('Show me');
    expect(getAttempts()).toEqual([
      ['4 s', 'Met: 0 false alarms', 'Missed: 3.7 s failover'],
      ['2 s', 'Missed: 1 false alarm', 'Met: 1.9 s failover'],
    ]);
    await tryValue(2.5);
    await panel().findByText('Goal met');
    reload();
    await panel().findByText('Goal met');
  });

  it('lists repeated values once, and still helps after the second miss', async () => {
    await openTuned();
    await tryValue(1.5);
    await tryValue(1.5);
    await expectPrimary('Show me');
    expect(getAttempts().map(([values]) => values)).toEqual(['1.5 s']);
    await tryValue(4);
    await tryValue(1.5);
    await waitFor(() => expect(getAttempts().map(([values]) => values)).toEqual(['4 s', '1.5 s']));
  });

  it('doesn’t count a value that is set during the run', async () => {
    await openTuned();
    await pressPrimary('Run it');
    await playOn(() => getRun().viewMicros >= 14_000_000);
    act(() => getRun().setParameter('failureTimeoutMs', 1_500));
    await heading('A changed run');
  });
});

it('a step whose question is about a comparison’s second side opens on it', async () => {
  await loadCatalogue('distribution');
  open('lesson=02-sharing-work&step=retries');
  await screen.findByRole('tab', { name: /Three attempts/, selected: true });
});

describe('a choice', () => {
  const { say, wrong } = doEachJobOnce;
  const option = (text: string) => panel().getByRole('button', { name: new RegExp(`^${text}`) });

  async function runOption(text: string): Promise<void> {
    await press(text);
    await pressPrimary('Run it');
    await skipToResult();
  }

  async function openChoice(): Promise<void> {
    openStep('idempotency-key');
    await heading(doEachJobOnce.question);
  }

  it('opens on the problem’s evidence, and runs nothing until an option is picked', async () => {
    await openChoice();
    expect(getRun().opened.preset).toBe('at-least-once');
    await findResult();
    expect(getPrimary()).toHaveAttribute('aria-disabled', 'true');
    expect(getPanel()).not.toHaveTextContent(/fails:|works:/);
  });

  it.each([
    ['retry-budget', 'Allow one retry per ten answers', 'Retry budget'],
    ['retry-budget', 'Add a fifth worker', 'After'],
    ['circuit-breaker', 'Skip a worker after three errors', 'Circuit breaker'],
  ])('in the comparison of %s, shows the side that tries “%s”', async (step, fix, side) => {
    await loadCatalogue('distribution');
    open(`lesson=02-sharing-work&step=${step}`);
    await press(fix);
    await pressPrimary('Run it');
    await heading(`Trying: ${fix}`);
    await screen.findByRole('tab', { name: new RegExp(side), selected: true });
  });

  it('runs a wrong fix, and says why it fails and when it is right, also after a reload', async () => {
    await openChoice();
    await runOption(wrong[0].say);
    const expectFailure = async () => {
      await heading('At-most-once delivery');
      panel().getByText('Not enough here');
      expect(getRun().scenario.parameters.delivery).toBe('atMostOnce');
      expect(option(wrong[0].say)).toHaveTextContent(/4 of 6|2\sjobs lost/);
      expect(getPanel()).toHaveTextContent(wrong[0].rightWhen!);
      expect(option(say)).not.toHaveTextContent('works:');
      await expectPrimary('Try another fix');
    };
    await expectFailure();
    reload();
    await expectFailure();
    await pressPrimary('Try another fix');
    await heading(doEachJobOnce.question);
    expect(option(wrong[0].say)).toHaveTextContent('fails:');
    await go(-2);
    await waitFor(() => expect(getPanel()).not.toHaveTextContent('fails:'));
  });

  it('doesn’t call the setting of a wrong option ignored, as a link to the same run does', async () => {
    const run = 's=cron-times-three&set=isolation:repeatableRead&e=7';
    open(run);
    await screen.findByText(/has no effect with this scenario’s other settings/);
    cleanup();

    open('lesson=06-shared-state&step=unique-key');
    await heading(runEachSlotOnce.question);
    await press(runEachSlotOnce.wrong[0].say);
    await pressPrimary('Run it');
    await waitFor(() => expect(getRun().scenario.parameters.isolation).toBe('repeatableRead'));
    expect(document.body).not.toHaveTextContent('has no effect');
    await skipToResult();
    reload();
    await heading('Isolation level');
    expect(document.body).not.toHaveTextContent('has no effect');
  });

  it('shows all three results and the price once it is solved, and opens each', async () => {
    await openChoice();
    await runOption(wrong[1].say);
    await panel().findByText('Not enough here');
    await runOption(say);
    await expectPrimary('Next');
    await waitFor(() => expect(getPanel()).toHaveTextContent('The cost'));
    expect(option(say)).toHaveTextContent(/works: 6/);
    expect(option(wrong[1].say)).toHaveTextContent(/fails: 1\sduplicate/);

    await userEvent.click(option(wrong[0].say));
    await heading('At-most-once delivery');
    await expectPrimary('Next');
    expect(readChoice(getRun().opened.preset!)).toEqual([1, 2]);
  });

  it('is a plain bet in a link to its preset', async () => {
    const fix = preset('exactly-once');
    openStep('idempotency-key', `&s=${fix.preset}`);
    await heading(fix.question!);
    await betAndRun();
    await skipToResult();
    await press(/^Compare three fixes/);
    await heading(doEachJobOnce.question);
  });
});
