import { act, cleanup, screen, waitFor } from '@testing-library/react';
import { beforeAll, expect, it } from 'vitest';
import { askAboutScore } from '#page/features/player/readout/askAboutScore.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeWhy, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { getPlayground } from '#page/state/worldModules.ts';
import type { Session } from '#runs/playback/session.ts';
import { finishSeek, getRun, getSession, open, setUpPlayer } from './player.tsx';

beforeAll(() => Promise.all(['shared-state', 'work-queue'].map(loadCatalogue)));
setUpPlayer();

const RACE = 's=sandbox-database&r=7&do=set:apps=3@9000&t=25000&e=7';
const getMeter = () => getPlayground(getRun().scenario).outcomes[0];

async function readAnswer() {
  await waitFor(() => expect(useSidePanel.getState().why?.answer).toBeDefined());
  const { about, status, askedMicros, knownMicros, answer } = useSidePanel.getState().why!;
  return { about, fact: status?.kind === 'score' && status.fact, askedMicros, knownMicros, steps: answer!.steps };
}

it.each<[string, string, (session: Session) => void]>([
  ['a playground’s status line', RACE, (session) => askAboutScore(session)],
  ['a meter', RACE, (session) => askAboutScore(session, getMeter())],
  ['a playground’s job', RACE, (session) => askWhy(session, { kind: 'job', id: 5 })],
  ['a scenario’s process', 's=naive&t=5000', (session) => askWhy(session, { kind: 'address', id: 'worker-1' })],
  ['a scenario’s job', 's=naive&t=5000', (session) => askWhy(session, { kind: 'job', id: 2 })],
])('a link reopens Why? about %s, although the sender has scrubbed back', async (_, query, ask) => {
  open(query);
  await finishSeek();
  act(() => ask(getSession()));
  const sent = await readAnswer();
  act(() => getRun().seek(4_000_000));
  await finishSeek();
  await waitFor(() => expect(location.hash).toMatch(/t=4000&.*why=/));
  const link = location.hash.split('?')[1]!;
  act(closeWhy);
  await waitFor(() => expect(location.hash).not.toContain('why='));
  cleanup();
  sessionStorage.clear();

  open(link);
  await waitFor(async () => {
    await finishSeek();
    expect(useSidePanel.getState().why).toBeDefined();
  });
  await finishSeek();
  expect(await readAnswer()).toEqual(sent);
  expect(getRun().viewMicros).toBe(4_000_000);
  act(closeWhy);
});

it.each(['nonsense', 'meter;lost@5000', 'address;nobody@5000'])(
  'opens the run with a notice for why=%s',
  async (why) => {
    open(`s=naive&t=5000&why=${why}`);
    await finishSeek();
    await screen.findByText(/question that this run doesn’t have/);
  },
);
