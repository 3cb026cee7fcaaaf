import { Blob, File } from 'node:buffer';
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { reportPendingWork, type WorkKind } from '#common/utils/pendingWork.ts';
import type { CardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import { listElections } from '#page/features/cards/election/readElection.ts';
import { askAboutScore } from '#page/features/player/readout/askAboutScore.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { readQuestion } from '#page/features/session/score/scoreQuestion.ts';
import { openFile } from '#page/features/share/openFile.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { tabRuns } from '#page/state/playgroundTabs.ts';
import { saveFile } from '#page/state/saveFile.ts';
import { closeWhy, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { getPlayground } from '#page/state/worldModules.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { IS_FULL_SWEEP } from '../../../support/fullSweep.ts';
import { PlaygroundDriver, SETUP_IDS } from '../../../support/playground/driver.ts';
import { actAtRandom, createRandom } from '../../../support/playground/randomAction.ts';
import { betAndRun, finishSeek, follow, getRun, getSession, open, press, setUpPlayer } from '../player/player.tsx';

/* A link, a saved picture and a file open the meters, the card, the answer and the verdict that their sender saw. */

vi.mock('#page/state/saveFile.ts');
// jsdom can't draw, so the picture is a PNG's signature and header.
vi.mock('#page/features/share/clip/clipRenderer.ts', () => {
  URL.createObjectURL = () => 'blob:picture';
  const header = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 13, ...Array(21).fill(0)];
  const toBlob = (done: (png: Blob) => void) => done(new Blob([Uint8Array.from(header)]));
  return { createClipRenderer: async () => ({ canvas: { toBlob }, lookAt() {}, draw() {}, end() {} }) };
});

let pendingWork: readonly WorkKind[] = [];
beforeAll(() => {
  reportPendingWork((kinds) => {
    pendingWork = kinds.filter((kind) => kind !== 'save');
  });
  return Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id)));
});
afterAll(() => reportPendingWork(undefined));
setUpPlayer();

const readAll = (selector: string, attribute?: string) =>
  [...document.querySelectorAll(selector)].map((element) =>
    attribute ? element.getAttribute(attribute) : element.textContent,
  );

const readScreen = () => ({
  viewMicros: getRun().viewMicros,
  meters: readAll('[data-meter]', 'aria-label'),
  status: readAll('[aria-label="How it is doing"] :is([data-status], [data-counterfactual])'),
  fixes: readAll('[data-fix]', 'data-fix'),
  card: readAll('[data-card]'),
  answer: readAll('[data-why]'),
  verdict: readAll('[data-verdict]'),
});

type Screen = ReturnType<typeof readScreen>;

/** Waits until the page has nothing left to do, shows the same as at the previous look, and passes `check`. */
async function readSettledScreen(check?: (shown: Screen) => void): Promise<Screen> {
  let shown: Screen | undefined;
  await waitFor(() => {
    while (getRun().pendingSeekMicros !== undefined) getRun().advance(100);
    const before = shown;
    const { why } = useSidePanel.getState();
    const isBusy = pendingWork.length > 0 || (why?.isLoading === true && why.answer === undefined);
    shown = isBusy ? undefined : readScreen();
    expect(before).toBeDefined();
    expect(shown).toEqual(before);
    check?.(shown!);
  });
  return shown!;
}

async function save(dialog: HTMLElement, label: string): Promise<File> {
  const button = await within(dialog).findByText(label);
  await waitFor(() => expect(button.closest('button')).toBeEnabled());
  vi.mocked(saveFile).mockClear();
  fireEvent.click(button);
  await waitFor(() => expect(saveFile).toHaveBeenCalled());
  const [name, content] = vi.mocked(saveFile).mock.lastCall!;
  return new File([content as string], name);
}

async function openAsReceiver(sent: File | string): Promise<void> {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
  tabRuns.clear();
  open('s=naive');
  if (typeof sent === 'string') await follow(sent.slice(sent.indexOf('?') + 1));
  else expect(await act(() => openFile(sent))).toBeUndefined();
}

/** Returns what the sender saw. */
async function expectSameForReceiver() {
  const seen = await readSettledScreen();
  fireEvent.click(screen.getByText('Share'));
  if (getRun().isPlayground) fireEvent.click(await screen.findByLabelText('The exact moment'));
  const field = await screen.findByLabelText<HTMLInputElement>(/^The link replays/);
  const dialog = field.closest('dialog')!;
  const link = field.value;
  const sent = { link, picture: await save(dialog, 'Save'), file: await save(dialog, 'Download scenario (.json)') };
  for (const [way, content] of Object.entries(sent)) {
    await openAsReceiver(content);
    await readSettledScreen((shown) => expect(shown, `the ${way} of ${link}`).toEqual(seen));
  }
  return seen;
}

async function change(action: () => unknown): Promise<void> {
  await act(async () => void action());
  await finishSeek();
}

async function keepPlaying(preset: string): Promise<void> {
  open(`s=${preset}`);
  await betAndRun();
  await change(() => getRun().seek(getRun().untilMicros));
  await press('Keep playing');
  await finishSeek();
}

type Random = ReturnType<typeof createRandom>;

const pick = <T,>(items: readonly T[], random: Random): T | undefined => items[Math.floor(random() * items.length)];

async function tryOffer(random: Random): Promise<void> {
  await change(() => askAboutScore(getSession()));
  await readSettledScreen();
  const offer = pick([...document.querySelectorAll('[data-offer] button')], random);
  await change(() => (offer ? fireEvent.click(offer) : closeWhy()));
}

async function playAtRandom(random: Random): Promise<void> {
  const player = await act(async () => new PlaygroundDriver(getRun().scenario, undefined, { session: getSession() }));
  for (let count = 2 + Math.floor(random() * 5); count > 0; count--) {
    if (random() < 0.15) await tryOffer(random);
    else await change(() => actAtRandom(player, random));
    await change(() => {
      player.state.play();
      player.wait(0.5 + 4 * random());
    });
  }
  await change(() => getRun().pause());
}

/** Any that the user can open, also in Messages, which reaches beyond the playhead. */
function pickCard(random: Random): CardSubject {
  const { view, entryCount } = getRun().frame;
  const { harmRules } = getPlayground(getRun().scenario);
  const past = getSession()
    .history()
    .eventLog.entries.filter(({ id }) => id <= entryCount);
  const cards: (readonly CardSubject[])[] = [
    view.addresses().map((address) => ({ kind: 'process', address })),
    view.inFlight().map(({ id }) => ({ kind: 'message', id })),
    past.flatMap((entry) => harmRules.getJobId(entry) ?? []).map((id) => ({ kind: 'job', id })),
    listElections(getSession()).map(({ id }) => ({ kind: 'election', id })),
  ];
  return pick(
    pick(
      cards.filter(({ length }) => length > 0),
      random,
    )!,
    random,
  )!;
}

const LOOKS = {
  meters: () => {},
  card: (random: Random) => openCard(getSession(), pickCard(random)),
  answer(random: Random) {
    const { isPlayground, scenario, frame } = getRun();
    if (isPlayground && random() < 0.7)
      askAboutScore(getSession(), random() < 0.5 ? undefined : pick(getPlayground(scenario).outcomes, random));
    else askWhy(getSession(), { kind: 'address', id: pick(frame.view.addresses(), random)! });
  },
};

const rewind = (random: Random) => change(() => getRun().seek(Math.round(getRun().viewMicros * (0.5 + random() / 2))));

async function lookAndShare(look: keyof typeof LOOKS, random: Random): Promise<void> {
  if (random() < 0.3) await rewind(random);
  await change(() => LOOKS[look](random));
  await readSettledScreen();
  if (random() < 0.4) await rewind(random);
  expect((await expectSameForReceiver())[look]).not.toEqual([]);
}

const LOOK_NAMES = ['meters', 'card', 'answer'] as const;

/** The sample has one look for each run, and they take turns. */
const listCases = (presets: readonly string[]) =>
  presets.flatMap((preset, index) =>
    LOOK_NAMES.filter((_, place) => IS_FULL_SWEEP || place === index % LOOK_NAMES.length).map((look) => ({
      preset,
      look,
    })),
  );

describe('after random actions', () => {
  it.each(listCases(SETUP_IDS))('$preset keeps its $look', async ({ preset, look }) => {
    const random = createRandom(`${preset} ${look}`);
    open(`s=${preset}`);
    await finishSeek();
    await playAtRandom(random);
    await lookAndShare(look, random);
  });

  it.each(listCases(['visibility-too-short', 'poison', 'worker-dies']))(
    '$preset keeps its $look after Keep playing',
    async ({ preset, look }) => {
      const random = createRandom(`${preset} ${look}`);
      await keepPlaying(preset);
      await playAtRandom(random);
      await lookAndShare(look, random);
    },
  );
});

it.each([false, true])('a scenario keeps its verdict (rewound: %s)', async (isRewound) => {
  open('s=worker-dies');
  await betAndRun();
  await change(() => getRun().seek(getRun().untilMicros));
  await readSettledScreen();
  if (isRewound) await change(() => getRun().seek(1_000_000));
  expect((await expectSameForReceiver()).verdict).not.toEqual([]);
});

it('a run that is too long for a link keeps its meters and its card in its file', async () => {
  await keepPlaying('visibility-too-short');
  const drags = Array.from({ length: 1_200 }, (_, index) => ({
    do: 'set',
    parameter: 'workers',
    value: 3 + (index % 2),
  }));
  await change(() => getRun().performAll(drags));
  await change(() => getRun().pause());
  await change(() => openCard(getSession(), { kind: 'job', id: 2 }));
  const seen = await readSettledScreen();
  fireEvent.click(screen.getByText('Share'));
  const notice = await screen.findByText(/The file contains the whole run/);
  await openAsReceiver(await save(notice.closest('dialog')!, 'Download the file'));
  await readSettledScreen((shown) => expect(shown).toEqual(seen));
  expect(seen.meters).not.toEqual([]);
});

it.each([
  ['the status line', () => askAboutScore(getSession())],
  ['a lost job', () => askWhy(getSession(), readQuestion(getSession(), getPlayground(getRun().scenario)).about!)],
])('an answer about %s keeps its actions and its offers after a rewind', async (_, ask) => {
  open('s=sandbox-retries&r=3&do=set:failureProbability=0.8@7000&t=16000&e=7');
  await finishSeek();
  await change(ask);
  await readSettledScreen();
  await change(() => getRun().seek(4_000_000));
  expect((await expectSameForReceiver()).answer).toEqual([expect.stringContaining('Try it')]);
});

it('an election’s card keeps its result after a click on a voter’s line', async () => {
  open('s=sandbox-raft&r=7&do=crash:leader@1069.987&t=1889.951&e=7');
  await finishSeek();
  await change(() => openCard(getSession(), { kind: 'election', id: listElections(getSession()).at(-1)!.id }));
  const [firstVote] = await screen.findAllByTitle('Go to this moment');
  await change(() => fireEvent.click(firstVote!));
  expect((await expectSameForReceiver()).card).toEqual([expect.stringContaining('Won term')]);
});

it('a message’s card keeps a message that is ahead of the playhead', async () => {
  open('s=sandbox-raft&r=7&t=1889.951&e=7');
  await finishSeek();
  while (getRun().frame.view.inFlight().length === 0) await change(() => getRun().stepEvent(1));
  await change(() => openCard(getSession(), { kind: 'message', id: getRun().frame.view.inFlight()[0]!.id }));
  await change(() => getRun().seek(900_000));
  expect((await expectSameForReceiver()).card).toEqual([expect.stringContaining('Not sent yet')]);
});
