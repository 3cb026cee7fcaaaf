import { act, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { beforeAll, expect, it } from 'vitest';
import { listElections, readElection } from '#page/features/cards/election/readElection.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { finishSeek, getRun, getSession, open, setUpPlayer } from './player.tsx';

beforeAll(() => loadCatalogue('replicated-queue'));
setUpPlayer();

const LOSSY = 's=sandbox-raft&r=7&do=set:messageLossProbability=0.4@916.661,crash:leader@1069.987&t=1889.951&e=7';

/** Returns server 2's election of term 2. */
async function visit(query: string) {
  open(query);
  await finishSeek();
  const start = listElections(getSession(), 'server-2').find(({ data }) => data.term === 2 && !data.isPreVote)!;
  return readElection(getSession(), start, getRun().frame.eventCount)!;
}

const findLines = async () => within(await screen.findByLabelText('Election')).findAllByTitle('Go to this moment');

it('opens from the candidate’s card, and from the link that it writes', async () => {
  const election = await visit(`${LOSSY}&card=process-server-2`);
  expect(election).toMatchObject({ tally: { votes: 2, needed: 3 }, lines: { length: 5 } });
  expect(election.ending?.kind).toBeOneOf(['timedOut', 'heardLeader', 'sawLaterTerm']);
  fireEvent.click((await screen.findAllByTitle('See each server’s vote'))[0]!);
  await waitFor(() => expect(location.hash).toContain(`card=election-${election.start.id}`));
  await visit(location.hash.split('?')[1]!);
  expect(await findLines()).toHaveLength(6);
});

it('goes to each line’s moment, and keeps the later facts', async () => {
  const { start, lines, ending } = await visit(LOSSY);
  act(() => openCard(getSession(), { kind: 'election', id: start.id }));
  const getTexts = async () => (await findLines()).map(({ textContent }) => textContent);
  const texts = await getTexts();
  for (const [index, { moment }] of [...lines, ending!].entries()) {
    fireEvent.click((await findLines())[index]!);
    await finishSeek();
    expect(getRun()).toMatchObject({ viewMicros: moment.atMicros, frame: { eventCount: moment.event } });
    expect(await getTexts()).toEqual(texts);
  }
});

it('shows an election as open until its end, and opens from one of its votes', async () => {
  const { start, lines, ending } = await visit(LOSSY);
  const entry = listElections(getSession()).find(({ id }) => id === start.id)!;
  expect(readElection(getSession(), entry, ending!.moment.event - 1)!.ending).toBeUndefined();
  const { moment } = lines.find(({ kind }) => kind === 'answered')!;
  let id = 0;
  getSession()
    .history()
    .replay(moment.event - 1, moment.event, (other) => {
      if (other.id === moment.id) id = other.causeId;
    });
  act(() => openCard(getSession(), { kind: 'message', id }));
  fireEvent.click(await screen.findByText('Open this election'));
  expect(useSidePanel.getState().card).toMatchObject({ kind: 'election', id: start.id });
});
