import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { getPanelButton } from '#page/features/lessons/panelStore.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { doEachJobOnce } from '#worlds/raft/teaching/choices.ts';
import {
  expectPrimary,
  follow,
  getRun,
  open,
  panel,
  press,
  pressPrimary,
  reload,
  setUpPlayer,
  skipToResult,
} from '../player/player.tsx';
import { preset } from '../session/testSession.tsx';

beforeAll(() =>
  Promise.all([
    loadCatalogue('work-queue'),
    loadCatalogue('replicated-queue'),
    import('#page/features/player/lessonComponents.ts'),
    import('#page/features/presenter/projectorComponents.ts'),
  ]),
);
setUpPlayer();
beforeEach(() => {
  document.documentElement.dataset.theme = 'projector';
});
afterEach(() => document.documentElement.removeAttribute('data-theme'));

const BET = 'lesson=01-work-queues&step=two-grab-one';

const findField = (answer: number) => panel().findByRole('textbox', { name: `People for answer ${answer}` });
const findResult = () => panel().findByRole('region', { name: 'The room’s answers' });
const readNumbers = (element: Element) => element.textContent!.match(/\d+/g)!.map(Number);

async function openBet(): Promise<void> {
  open(BET);
  await pressPrimary('Place your bet');
  await findField(1);
}

async function chooseFromMenu(name: RegExp): Promise<void> {
  await userEvent.click(await screen.findByRole('button', { name: /^Facilitator/ }));
  await userEvent.click(await screen.findByRole('menuitem', { name }));
}

/** The page that *Keep this workshop* saves. */
async function keep(pressKeep = () => chooseFromMenu(/^Keep this workshop/)): Promise<HTMLElement> {
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:kept');
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  await pressKeep();
  const reader = new FileReader();
  reader.readAsText(createUrl.mock.lastCall![0] as Blob);
  await new Promise((resolve) => reader.addEventListener('load', resolve));
  const html = String(reader.result);
  return new DOMParser().parseFromString(html, 'text/html').body;
}

test('a show of hands needs only the keyboard, stands beside the verdict, and is kept after a reload', async () => {
  await openBet();
  const { answers, question } = getRun().opened;
  await userEvent.keyboard('h12{Enter}3{Tab}4{ArrowUp}');
  const counts = [12, 3, 5];
  expect(
    panel()
      .getAllByRole('listitem')
      .map((bar) => readNumbers(bar).at(-1)),
  ).toEqual(counts);
  expect(getRun().scenario.script).toEqual(getRun().opened.script);
  await userEvent.keyboard('{PageDown}');
  await skipToResult();
  const right = counts[answers!.findIndex((answer) => answer.right)];
  expect(readNumbers((await findResult()).firstElementChild!)).toEqual([right, 20]);

  reload();
  await findResult();
  await press('Restart this step');
  await pressPrimary('Place your bet');
  expect(await findField(1)).toHaveValue('12');
  await follow('lesson=01-work-queues&step=recap');
  const page = await keep(() => press('Keep this workshop'));
  expect(page.textContent).toContain(question);
  expect(page.textContent!.match(/\d+(?= bet on it)/g)!.map(Number)).toEqual(counts);
});

test.each(['60%', '1000', '-1', '2.5', '1e2', 'k'])('refuses %s, and keeps the earlier number', async (text) => {
  await openBet();
  await userEvent.keyboard('h7{Enter}');
  await userEvent.tripleClick(await findField(1));
  await userEvent.keyboard(`${text}{Enter}`);
  expect(await findField(1)).toBeInvalid();
  expect(await findField(1)).toHaveFocus();
  panel().getByRole('alert');
  await userEvent.keyboard('{Escape}');
  expect(await findField(1)).toHaveValue('7');
  expect(getRun().playing).toBe(false);
});

test('without a show of hands, the verdict has no numbers, and the record has the question', async () => {
  await openBet();
  await pressPrimary('Run it');
  await skipToResult();
  await panel().findByText('The answer');
  expect(panel().queryByRole('region', { name: 'The room’s answers' })).toBeNull();
  expect((await keep()).textContent).toContain(getRun().opened.question);
});

test('a choice runs its options by the votes, and a wrong one doesn’t give the right one away', async () => {
  open('lesson=04-consensus&step=idempotency-key');
  await findField(1);
  await userEvent.keyboard('h2{Enter}9{Enter}4');
  await pressPrimary('Run the most popular');
  await panel().findByRole('heading', { name: new RegExp(doEachJobOnce.wrong[1].say) });
  await skipToResult();
  const wrong = await findResult();
  expect(readNumbers(wrong.firstElementChild!)).toEqual([9, 15]);
  expect(wrong.querySelector('svg')).toBeNull();
  await pressPrimary('Run the next one');
  await skipToResult();
  await expectPrimary('Next');
  expect(readNumbers((await findResult()).firstElementChild!)).toEqual([4, 15]);
  const page = (await keep()).textContent!;
  expect(page.match(/\d+(?= voted for it)/g)).toEqual(['2', '9', '4']);
  expect(page).not.toContain(getRun().opened.question);
});

test('the record has a goal’s solution, but not its preset’s question', async () => {
  open('lesson=04-consensus&step=retries');
  await screen.findByRole('button', { name: /^Facilitator/ });
  await pressPrimary('Show a solution');
  await skipToResult();
  const { title, question } = preset(getRun().opened.preset!);
  const page = (await keep()).textContent;
  expect(page).toContain(title);
  expect(page).not.toContain(question);
});

test('a new workshop starts at the first step without the numbers, and is offered after a long break', async () => {
  await openBet();
  await userEvent.keyboard('h7');
  await chooseFromMenu(/^Start a new workshop/);
  await userEvent.click(screen.getByRole('button', { name: 'Go on with this one' }));
  expect(await findField(1)).toHaveValue('7');

  vi.mocked(Date.now).mockReturnValue(Date.now() + 24 * 60 * 60_000);
  reload();
  await userEvent.click(
    within(await screen.findByRole('dialog')).getByRole('button', { name: 'Start a new workshop' }),
  );
  await waitFor(() => expect(screen.getByRole('navigation', { name: 'Steps' })).toHaveTextContent('· 1 of'));
  expect((await keep()).textContent).not.toContain('bet on it');
});

test('what the room answers on the projector never becomes the trainer’s own answer', async () => {
  await openBet();
  await userEvent.click(panel().getByText(getRun().opened.answers![0]!.text));
  await follow('lesson=04-consensus&step=idempotency-key');
  await pressPrimary('Run it');
  await skipToResult();
  await expectPrimary('Run the next one');
  expect(Object.keys(localStorage).filter((key) => /^lockstep\.(bet|choice)\./.test(key))).toEqual([]);
});

test('a text that is typed for the room is kept until a new workshop, apart from the trainer’s own', async () => {
  await loadCatalogue('streams');
  open('lesson=05-streams&step=your-consumer');
  await screen.findByRole('button', { name: /^Facilitator/ });
  await userEvent.type(await panel().findByRole('textbox'), 'A lost payment.');
  reload();
  await screen.findByDisplayValue('A lost payment.');
  expect((await keep()).textContent).toContain('A lost payment.');
  await chooseFromMenu(/^Start a new workshop/);
  await userEvent.click(screen.getByRole('button', { name: 'Start a new workshop' }));
  expect(Object.values(localStorage).join()).not.toContain('A lost payment.');
});

test('a damaged record counts as empty', async () => {
  localStorage.setItem('lockstep.hands.01-work-queues', '{"counts":{"a":["x"]}}');
  await openBet();
  await userEvent.keyboard('h7');
  expect(await findField(1)).toHaveValue('7');
});

test('a learner alone gets no fields', async () => {
  document.documentElement.dataset.theme = 'light';
  open(BET);
  await pressPrimary('Place your bet');
  await waitFor(() => expect(getPanelButton('primary')?.label).toBe('Run it'));
  expect(panel().queryByRole('textbox')).toBeNull();
});
