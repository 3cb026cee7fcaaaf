import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { handleShortcut } from '../../../src/app/playground/keyboard.ts';
import { Question } from '../../../src/app/playground/overlay/Question.tsx';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { findOutage } from '../../../src/worlds/outages.ts';
import { createTestSession, renderWithSession } from '../../features/panels/testSession.tsx';

beforeAll(() => loadCatalogue('replicated-queue'));
beforeEach(() => localStorage.clear());

const SHOWN_WHEN = { after: 'crash', figure: 'leadersNow', min: 1 } as const;
const QUESTION = { question: 'How long?', opensAtMs: 600, stops: [], shownWhen: SHOWN_WHEN } as const;
const ANSWERS = [{ text: 'Not long.', right: true, because: 'They wait.' }, { text: 'For ever.' }] as const;

/** Creates a session with a custom question, in which nothing happens without a user action. */
function createQuestionSession() {
  const script = [{ atMs: 20, do: 'elect', target: 'server-1' }];
  const offers = [{ do: 'crash', target: 'leader' }];
  return createTestSession('kill-the-leader', { ...QUESTION, preset: undefined, answers: ANSWERS, script, offers });
}
const button = (name: string | RegExp) => screen.getByRole('button', { name });
const heading = () => screen.queryByRole('heading', { name: 'How long?' });

it('choosing an answer places the bet, starts the run and collapses the card', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  expect(heading()).not.toBeNull();
  expect(screen.queryByText('They wait.')).toBeNull();
  await userEvent.click(button('For ever.'));
  expect(session.getState().playing).toBe(true);
  expect(heading()).toBeNull();
  button('How long? You bet “For ever”');
});

it.each([
  ['Play', (session: ReturnType<typeof createQuestionSession>) => session.getState().play()],
  [
    'an action',
    (session: ReturnType<typeof createQuestionSession>) =>
      session.getState().perform({ do: 'crash', target: 'leader' }),
  ],
])('%s also closes betting', async (_, action) => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  act(() => action(session));
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? The question'));
  expect(heading()).not.toBeNull();
  expect(screen.queryByRole('button', { name: 'For ever.' })).toBeNull();
});

it('reopens with the explanation once the run has shown the answer, and can replay it', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  await userEvent.click(button('For ever.'));
  act(() => session.getState().seek(800_000));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  expect(heading()).toBeNull();
  act(() => session.getState().seek(1_500_000));
  // The card stays collapsed during playback.
  await screen.findByRole('button', { name: 'How long? You were wrong. Read it' });
  expect(heading()).toBeNull();
  act(() => session.getState().pause());
  await screen.findByRole('heading', { name: 'How long?' });
  screen.getByText('You were wrong.');
  screen.getByText('They wait.');
  expect(screen.getByRole('status')).toHaveTextContent('The answer: Not long. You were wrong.');
  await userEvent.click(button('Watch it again'));
  expect(heading()).toBeNull();
  expect(session.getState().playing).toBe(true);
  expect(session.getState().viewMicros).toBeGreaterThan(700_000);
  expect(session.getState().viewMicros).toBeLessThan(800_000);
  button('How long? You were wrong. Read it');
});

it('stays collapsed on a phone, with a button that shows the outcome and opens the explanation', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question isPhone />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  const outcome = await screen.findByRole('button', { name: 'How long? You were right. Read it' });
  expect(heading()).toBeNull();
  await userEvent.click(outcome);
  screen.getByText('They wait.');
});

it('collapses again on a user action, and can be reopened', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  await screen.findByText('You were right.');
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? You were right. Read it'));
  screen.getByText('They wait.');
});

it('reports a correct bet', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  await screen.findByText('You were right.');
});

it('can be closed and reopened without closing betting', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  await userEvent.keyboard('{Escape}');
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? Place your bet'));
  await userEvent.click(button('Not long.'));
  expect(session.getState().playing).toBe(true);
});

it('gives no answer if the run was changed in another way', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'server-3' }));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  await screen.findByRole('button', { name: 'How long? You changed this run' });
});

it('is hidden if the run was changed before the bet, until the change is undone', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question />);
  act(() => session.getState().setSeed(9));
  expect(heading()).toBeNull();
  expect(screen.queryByRole('button')).toBeNull();
  act(() => session.getState().undo());
  expect(heading()).not.toBeNull();
});

it('numbers its answers, and the digit keys choose them', async () => {
  const session = createQuestionSession();
  const { container } = renderWithSession(session, <Question />);
  expect([...container.querySelectorAll('[data-answers] > button')].map((one) => one.textContent)).toEqual([
    '1Not long.',
    '2For ever.',
  ]);
  const room = { share() {}, qr() {}, drawer() {}, fullscreen() {}, nextView() {}, isTimed: false, isGame: false };
  act(() => handleShortcut(new KeyboardEvent('keydown', { code: 'Digit2', key: '2' }), session, room, true));
  button('How long? You bet “For ever”');
  expect(session.getState().playing).toBe(true);
});

it('starts collapsed while the lesson is about something else', async () => {
  const session = createQuestionSession();
  renderWithSession(session, <Question startsCollapsed />);
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? Place your bet'));
  expect(heading()).not.toBeNull();
});

it('shows how a real outage differed, and links to its report', async () => {
  const session = createTestSession('cloudflare-2020');
  renderWithSession(session, <Question />);
  expect(screen.queryByText('What was different')).toBeNull();
  act(() => session.getState().seek(1_500_000));
  await userEvent.click(await screen.findByText('What was different'));
  const { report, differences: different } = findOutage('cloudflare-2020')!;
  expect(screen.getByText(different)).toBeVisible();
  expect(screen.getByRole('link', { name: report.title })).toHaveAttribute('href', report.url);
});
