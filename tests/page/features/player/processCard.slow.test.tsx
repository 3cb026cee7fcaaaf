import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { beforeAll, describe, expect, it } from 'vitest';
import { resolveAlias } from '#page/app/routeAliases.ts';
import { performStageAction } from '#page/features/session/actions.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { findStepInView } from '#page/features/session/steps/stepActions.ts';
import { takeStep } from '#page/features/session/steps/stepping.ts';
import { closeCard, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { getPlayground, worldModules } from '#page/state/worldModules.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { emulatePhone, finishSeek, getRun, getSession, open, setUpPlayer } from './player.tsx';

beforeAll(() => Promise.all([...worldModules.values()].map((module) => module.load())));
setUpPlayer();

const getCard = () => useSidePanel.getState().card;

async function visit(query: string): Promise<void> {
  open(query);
  await finishSeek();
}

async function findCard() {
  const card = within(await screen.findByLabelText('Process'));
  await card.findByText('Now');
  return card;
}

describe('a link', () => {
  it.each([
    ['s=sandbox-raft&t=900&card=process-server-3', 'server-3'],
    ['s=sandbox-raft&t=900&sel=server-3', 'server-3'],
    ['s=naive&t=900&sel=worker-2', 'worker-2'],
    ['s=naive&t=900&sel=broker&p=inspector', 'broker'],
    ['s=naive&t=900&sel=worker-2&p=inspector&view=states', 'worker-2'],
    ['s=naive&t=900&sel=broker&p=log', 'broker'],
    ['s=naive&t=900&p=inspector', 'worker-1'],
    ['s=sandbox-database&r=7&do=set:apps=2@13733.101&t=26600&sel=app-1&card=step&event=223', 'app-1'],
  ])('%s opens the card of %s', async (query, address) => {
    await visit(query);
    await findCard();
    expect(getCard()).toMatchObject({ kind: 'process', address });
  });

  it('without a scenario opens the default playground, unless it has other keys of a run', () => {
    expect(resolveAlias('#/play')).toBe(resolveAlias('#/playground'));
    expect(resolveAlias('#/play?r=7&t=100')).toBeUndefined();
  });
});

it.each(Object.values(PLAYGROUNDS))('opening every process leaves the run as it is: $name', async ({ preset }) => {
  await visit(`s=${preset}`);
  const { scenario, frame } = getRun();
  for (const address of frame.view.addresses()) {
    act(() => openCard(getSession(), { kind: 'process', address }));
    await findCard();
    expect(getRun()).toMatchObject({ playing: true, canUndo: false, scenario: { script: scenario.script } });
  }
});

describe('a paused playground', () => {
  it('stays paused when the card’s first fault kills the process and closes the card', async () => {
    await visit('s=sandbox-raft&t=900&card=process-server-3');
    fireEvent.click(within((await findCard()).getByLabelText('Faults')).getAllByRole('button')[0]!);
    expect(getRun().frame.view.process('server-3')!.status).toBe('crashed');
    expect([getCard(), getRun().selection, getRun().playing]).toEqual([undefined, undefined, false]);
  });

  it.each(Object.values(PLAYGROUNDS).flatMap(({ setups }) => setups))(
    'stays paused after each button: $name',
    async ({ preset }) => {
      await visit(`s=${preset}`);
      act(() => getRun().pause());
      for (const button of getPlayground(getRun().scenario).buttons) {
        act(() => performStageAction(getSession(), button));
        expect(getRun().playing, button.id).toBe(false);
        if (getRun().armed.length > 0) await screen.findByText(/for Play/);
      }
    },
  );
});

it('shows a server’s own term and vote, and folds the raw data', async () => {
  await visit('s=kill-the-leader-scripted&t=1500');
  const { view } = getRun().frame;
  const address = view
    .addresses()
    .find((one) => view.process(one)!.status === 'up' && view.process(one)!.state.includes('leader'))!;
  act(() => openCard(getSession(), { kind: 'process', address }));
  const card = await findCard();
  expect(card.getByText('Term').nextElementSibling).toHaveTextContent('2');
  expect(card.getByText('Voted for').nextElementSibling).toHaveTextContent(new RegExp(`itself|${address.at(-1)}`));
  expect(card.queryByText('current term')).toBeNull();
  fireEvent.click(card.getByText('Raw data'));
  await card.findAllByText('current term');
});

it.each([
  [200, /200.ms ahead/],
  [-200, /200.ms behind/],
])('shows a clock offset of %i ms', async (offsetMs, text) => {
  await visit('s=sandbox-raft&t=900&sel=server-1');
  act(() => getRun().perform({ do: 'skew', target: 'server-1', offsetMs }));
  expect(await (await findCard()).findByText(text)).toBeVisible();
});

it.each(['s=sandbox-retries', 's=naive&vs=exponential'])(
  'leads to the state machine in one click: %s',
  async (query) => {
    await visit(`${query}&t=9000&sel=worker-2`);
    fireEvent.click((await findCard()).getByText('State machine'));
    expect(await screen.findByRole('region', { name: 'State machine' })).toBeVisible();
    expect(getRun().selection).toEqual({ kind: 'address', id: 'worker-2' });
  },
);

it.each(['process-server-5', 'step'])('shows a step’s sentence once: %s', async (card) => {
  await visit(`s=sandbox-raft&t=900&card=${card}`);
  const { kind } = getCard()!;
  await act(() => takeStep(getSession(), 1));
  await finishSeek();
  const text = findStepInView(getSession())!.sentences[0]!;
  await waitFor(() => expect(document.querySelector(`[data-card="${kind}"]`)).toHaveTextContent(text));
  expect(document.querySelector('[data-caption]')).not.toHaveTextContent(text);
});

describe('a card’s own actions', () => {
  const getButtons = () =>
    [...document.querySelectorAll('[data-card] fieldset button')].map((button) => button.textContent);
  const pressOwn = (name: string) => fireEvent.click(within(screen.getByLabelText('Actions')).getByText(name));

  it('come before its faults, and keep their places through a repair and a redrive', async () => {
    await visit('s=sandbox-retries&r=7&do=set:poisonItems=1~2@0&t=60000&card=process-dead-letter-queue');
    const card = await findCard();
    const buttons = getButtons();
    expect(buttons.slice(0, 4)).toEqual(['Fix the bug', 'Redrive all', 'Redrive one per second', 'Kill']);
    for (const name of ['Fix the bug', 'Fix the bug', 'Redrive all']) {
      pressOwn(name);
      act(() => getRun().seek(getRun().viewMicros + 5_000_000));
      await finishSeek();
      expect(getButtons()).toEqual(buttons);
    }
    expect(getRun().scenario.script.slice(-2)).toMatchObject([{ parameter: 'poisonMended' }, { do: 'redrive' }]);
    await waitFor(() => expect(card.queryAllByRole('listitem')).toEqual([]));
  });

  it('reach every dead letter, however many there are', async () => {
    await visit('s=sandbox-retries&do=set:failureProbability=1@0&t=60000&card=process-dead-letter-queue');
    const card = await findCard();
    const letterCount = getRun().frame.metrics.get('deadLetters')!.value!;
    expect(letterCount).toBeGreaterThan(24);
    fireEvent.click(card.getByText(/^Show \d+ more$/));
    const rows = card.getAllByRole('listitem');
    expect(rows).toHaveLength(letterCount);
    const [chip, redrive] = rows.at(-1)!.querySelectorAll('button');
    const id = Number(chip!.textContent);
    fireEvent.click(redrive!);
    expect(getRun().scenario.script.at(-1)).toMatchObject({ do: 'redrive', item: id });
    fireEvent.click(card.getAllByRole('listitem')[0]!.querySelector('button')!);
    await waitFor(() => expect(getCard()).toMatchObject({ kind: 'job' }));
  });

  it('stay while the process is frozen', async () => {
    await visit('s=sandbox-raft&t=900&card=process-client-1');
    const card = await findCard();
    fireEvent.click(card.getByText('Freeze'));
    await card.findByText('Wake');
    expect(getButtons().slice(0, 2)).toEqual(['Submit a job', 'Kill']);
  });
});

it('shows no figure while the bet is open', async () => {
  await visit('s=defaults-kubernetes&sel=coordinator-2');
  const card = (await screen.findByLabelText('Faults')).parentElement!;
  expect(card).not.toHaveTextContent(/\d/);
  act(() => getRun().play());
  await waitFor(() => expect(card).toHaveTextContent(/\d/));
});

it('removes a job’s route with its card', async () => {
  await visit('s=sandbox-retries&t=25000&card=job-23');
  expect(getRun().selection).toEqual({ kind: 'item', id: 23 });
  act(closeCard);
  expect(getRun().selection).toBeUndefined();
});

it.each([
  ['sandbox-raft', false],
  ['sandbox-reads', false],
  ['sandbox-counter', false],
  ['sandbox-exactly-once', true],
  ['sandbox-outbox', true],
])('has a Jobs tab only where processes work on jobs: %s', async (preset, hasTab) => {
  await visit(`s=${preset}&t=900&p=jobs`);
  await screen.findByRole('tab', { name: 'Events' });
  expect(screen.queryByRole('tab', { name: 'Jobs' }) !== null).toBe(hasTab);
});

it.each([
  { isPhone: false, isOnCard: true },
  { isPhone: true, isOnCard: false },
])('repeats a notice on the step’s card only on a laptop (phone: $isPhone)', async ({ isPhone, isOnCard }) => {
  if (isPhone) emulatePhone();
  await visit('s=sandbox-raft&t=900&card=step');
  const card = (await screen.findByLabelText('Stop at every message and timer')).closest('[data-card]')!;
  act(() => getSession().setState({ notice: 'A notice.' }));
  await waitFor(() => expect(document.querySelector('[data-notice]')).toHaveTextContent('A notice.'));
  expect(card.textContent!.includes('A notice.')).toBe(isOnCard);
});
