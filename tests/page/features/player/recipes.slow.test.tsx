import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { verdicts } from '#worlds/leader-election/teaching/verdicts.ts';
import { preset } from '../session/testSession.tsx';
import { getPrimary, open, panel, press, pressPrimary, reload, setUpPlayer } from './player.tsx';

beforeAll(() => Promise.all(['work-queue', 'shared-state', 'leader-election'].map(loadCatalogue)));
setUpPlayer();

const store = (key: string, value: unknown) => localStorage.setItem(`lockstep.${key}`, JSON.stringify(value));

async function skipToVerdict(query: string): Promise<void> {
  open(query);
  await userEvent.click(await panel().findByRole('button', { name: /^(Run it without a bet|Show me|Hint)/ }));
  await pressPrimary('Skip to the result');
}

it('asks for the stack at the first recipe, remembers it, and lets the user switch', async () => {
  const user = userEvent.setup();
  await skipToVerdict('s=outbox');
  await user.click(await panel().findByText('The code for your stack'));
  expect(await panel().findByRole('group', { name: /^Which stack/ })).toBeVisible();
  expect(panel().queryByText('The trap')).toBeNull();
  await press('Java on AWS');
  await press('Copy');
  expect(await navigator.clipboard.readText()).toMatch(/^BEGIN;\nINSERT INTO photos/);

  await skipToVerdict('s=repeatable-read');
  await panel().findByText('We have no code for Java on AWS here.');
  await user.click(panel().getByRole('radio', { name: '.NET on Azure' }));
  expect(panel().getByText('The trap').parentElement).toHaveTextContent('You must retry the whole transaction.');
});

it('folds a lesson verdict’s code until a stack is chosen, and then previews it', async () => {
  open('lesson=01-work-queues&step=poison-with-limit');
  await press(/Nothing, until a person acts/);
  await pressPrimary('Run it');
  await pressPrimary('Skip to the result');
  await press('Show the code');
  const dialog = await screen.findByRole('dialog');
  expect(document.querySelector('pre')).toBeNull();
  await userEvent.click(within(dialog).getByRole('button', { name: '.NET on Azure' }));
  expect(dialog).toHaveTextContent('maxDeliveryCount');
  await userEvent.click(within(dialog).getByRole('button', { name: 'Close' }));
  expect(document.querySelector('pre')).toHaveTextContent('maxDeliveryCount');
});

it.each([
  { stack: undefined, showsCSharp: false },
  { stack: 'java', showsCSharp: false },
  { stack: 'aws', showsCSharp: true },
])('with the stack $stack, a verdict’s fact about C# is shown: $showsCSharp', async ({ stack, showsCSharp }) => {
  if (stack) store('stack', stack);
  const [id] = Object.entries(verdicts).find(([, { code }]) => code?.vendor === 'C#')!;
  open(`s=${id}&t=${preset(id).untilMs}`);
  const fact = (await panel().findByText('In C#')).parentElement!;
  expect(fact.querySelector('code') !== null).toBe(showsCSharp);
});

it('the C# tab doesn’t lead on until the learner’s rule passes', async () => {
  open('lesson=01-work-queues&step=rule');
  await userEvent.click(await panel().findByRole('radio', { name: 'C#' }));
  const passes = await panel().findByRole('checkbox', { name: 'My C# rule passes all checks' });
  await waitFor(() => expect(getPrimary()).toHaveTextContent('Copy the command'));
  await userEvent.click(passes);
  expect(getPrimary()).toHaveTextContent('Back to the step');
});

describe('a workshop’s last page', () => {
  const NOTE = '```\n# <img src=x> [a](https://example.org)';
  const getSection = async (name: string) => within(await panel().findByRole('region', { name }));

  it('has the wrong bets and choices and the notes, also those that 1.3.0 stored, and after a reload', async () => {
    // Version 1.3.0 had a bet on `worker-dies`, and a text field in the step `never-retry`.
    store('bet.worker-dies', 0);
    store('bet.naive', 1);
    store('guess.never-retry', NOTE);
    store('choice.exponential', [0, 1]);
    open('lesson=01-work-queues&step=recap');
    await getSection('The fixes');
    reload();
    const mistakes = (await panel().findByRole('region', { name: 'Where you were wrong' })).textContent;
    expect(mistakes).toContain('You The worker, with its last message.Answer Nobody.');
    expect(mistakes).toMatch(/You Give each job ten attempts [^.]*10 attempts/);
    expect(mistakes).toContain('Answer Wait longer after each failure');
    expect((await getSection('Your notes')).getByRole('blockquote').textContent).toBe(NOTE);
    expect(screen.queryByRole('img', { name: '' })).toBeNull();
    expect(getPrimary()).toHaveTextContent('Save my take-home');
  });

  it('leaves out a bet on a question that has changed its meaning, and has one on the new question', async () => {
    const getMistakes = async () => {
      await getSection('The fixes');
      return (await panel().findByRole('region', { name: 'Where you were wrong' })).textContent;
    };
    store('bet.worker-dies', 0);
    // In 1.3.0, this was “After about 5 seconds.”
    store('bet.herd', 0);
    open('lesson=01-work-queues&step=recap');
    expect(await getMistakes()).not.toContain('How do their retries arrive?');

    store('bet.herd.2', 1);
    reload();
    expect(await getMistakes()).toContain('How do their retries arrive?You More spread out with each retry.');
  });

  it('copies as Markdown, with the stack’s code, and the notes in a block that they can’t leave', async () => {
    userEvent.setup();
    store('stack', 'aws');
    store('guess.check-this-week', NOTE);
    open('lesson=01-work-queues&step=recap');
    await press('Copy as Markdown');
    const markdown = await navigator.clipboard.readText();
    expect(markdown).toContain('### Exponential backoff with jitter');
    expect(markdown).toMatch(
      /The cost: .*\n\nSQS, in CloudFormation\. Run only against Moto, an AWS emulator\.\n\n```yaml\nJobs:/,
    );
    const [notes] = markdown.split('\n## Our complete worker');
    expect(notes).not.toMatch(/ServiceBus|Where you were wrong|\{\w+\}(?!["`])/);
    expect(notes!.endsWith(`\n\n\`\`\`\`text\n${NOTE}\n\`\`\`\`\n`)).toBe(true);
  });
});
