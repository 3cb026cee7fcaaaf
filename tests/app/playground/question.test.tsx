import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { hearKey } from '../../../src/app/playground/keyboard.ts';
import { Question } from '../../../src/app/playground/overlay/Question.tsx';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { outageOf } from '../../../src/worlds/outages.ts';
import { renderIn, sessionOf } from '../../features/panels/withSession.tsx';

beforeAll(() => loadCatalogue('replicated-queue'));
beforeEach(() => localStorage.clear());

const SHOWN = { after: 'crash', figure: 'leadersNow', min: 1 } as const;
const ASKED = { question: 'How long?', opensAtMs: 600, stops: [], shownWhen: SHOWN } as const;
const ANSWERS = [{ text: 'Not long.', right: true, because: 'They wait.' }, { text: 'For ever.' }] as const;

/** A question of its own, on a run in which nothing happens by itself. */
function asked() {
  const script = [{ atMs: 20, do: 'elect', target: 'server-1' }];
  const offers = [{ do: 'crash', target: 'leader' }];
  return sessionOf('kill-the-leader', { ...ASKED, preset: undefined, answers: ANSWERS, script, offers });
}
const button = (name: string | RegExp) => screen.getByRole('button', { name });
const heading = () => screen.queryByRole('heading', { name: 'How long?' });

it('an answer is the bet and starts the run; the card makes room for the picture', async () => {
  const session = asked();
  renderIn(session, <Question />);
  expect(heading()).not.toBeNull();
  expect(screen.queryByText('They wait.')).toBeNull();
  await userEvent.click(button('For ever.'));
  expect(session.getState().playing).toBe(true);
  expect(heading()).toBeNull();
  button('How long? You bet “For ever”');
});

it.each([
  ['Play', (session: ReturnType<typeof asked>) => session.getState().play()],
  ['an action', (session: ReturnType<typeof asked>) => session.getState().perform({ do: 'crash', target: 'leader' })],
])('%s closes the bet, too', async (_, act_) => {
  const session = asked();
  renderIn(session, <Question />);
  act(() => act_(session));
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? The question'));
  expect(heading()).not.toBeNull();
  expect(screen.queryByRole('button', { name: 'For ever.' })).toBeNull();
});

it('comes back when the run has shown the answer, with the reason, and shows it again', async () => {
  const session = asked();
  renderIn(session, <Question />);
  await userEvent.click(button('For ever.'));
  act(() => session.getState().seek(800_000));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  expect(heading()).toBeNull();
  act(() => session.getState().seek(1_500_000));
  // While the run goes on, the picture is free.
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

it('leaves the picture free on a phone: a line says the outcome, and opens the reason', async () => {
  const session = asked();
  renderIn(session, <Question isPhone />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  const outcome = await screen.findByRole('button', { name: 'How long? You were right. Read it' });
  expect(heading()).toBeNull();
  await userEvent.click(outcome);
  screen.getByText('They wait.');
});

it('makes room again when one acts, with the answer still at hand', async () => {
  const session = asked();
  renderIn(session, <Question />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  await screen.findByText('You were right.');
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? You were right. Read it'));
  screen.getByText('They wait.');
});

it('says so when the bet was right', async () => {
  const session = asked();
  renderIn(session, <Question />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  await screen.findByText('You were right.');
});

it('can be closed and opened again, and the bet is open still', async () => {
  const session = asked();
  renderIn(session, <Question />);
  await userEvent.keyboard('{Escape}');
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? Place your bet'));
  await userEvent.click(button('Not long.'));
  expect(session.getState().playing).toBe(true);
});

it('a run that was changed in another way answers nothing', async () => {
  const session = asked();
  renderIn(session, <Question />);
  await userEvent.click(button('Not long.'));
  act(() => session.getState().perform({ do: 'crash', target: 'server-3' }));
  act(() => session.getState().perform({ do: 'crash', target: 'leader' }));
  act(() => session.getState().seek(1_500_000));
  await screen.findByRole('button', { name: 'How long? You changed this run' });
});

it('a run that was changed before anyone bet asks nothing, until the change is undone', async () => {
  const session = asked();
  renderIn(session, <Question />);
  act(() => session.getState().setSeed(9));
  expect(heading()).toBeNull();
  expect(screen.queryByRole('button')).toBeNull();
  act(() => session.getState().undo());
  expect(heading()).not.toBeNull();
});

it('numbers its answers as people hold up fingers, and the keys 1 to 3 press them', async () => {
  const session = asked();
  const { container } = renderIn(session, <Question />);
  expect([...container.querySelectorAll('[data-answers] > button')].map((one) => one.textContent)).toEqual([
    '1Not long.',
    '2For ever.',
  ]);
  const room = { share() {}, qr() {}, drawer() {}, fullscreen() {}, nextView() {}, isTimed: false, isGame: false };
  act(() => hearKey(new KeyboardEvent('keydown', { code: 'Digit2', key: '2' }), session, room, true));
  button('How long? You bet “For ever”');
  expect(session.getState().playing).toBe(true);
});

it('waits as a chip where somebody reads about something else', async () => {
  const session = asked();
  renderIn(session, <Question isLater />);
  expect(heading()).toBeNull();
  await userEvent.click(button('How long? Place your bet'));
  expect(heading()).not.toBeNull();
});

it('says beside the answer what was different in a real outage, and where its report is', async () => {
  const session = sessionOf('cloudflare-2020');
  renderIn(session, <Question />);
  expect(screen.queryByText('What was different')).toBeNull();
  act(() => session.getState().seek(1_500_000));
  await userEvent.click(await screen.findByText('What was different'));
  const { report, different } = outageOf('cloudflare-2020')!;
  expect(screen.getByText(different)).toBeVisible();
  expect(screen.getByRole('link', { name: report.title })).toHaveAttribute('href', report.url);
});
