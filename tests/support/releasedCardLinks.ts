import { readFileSync } from 'node:fs';
import { waitFor } from '@testing-library/react';
import { expect, onTestFinished, vi } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { CardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import { listElections, readElection } from '#page/features/cards/election/readElection.ts';
import { createBrowserStore } from '#page/features/programs/browserStore.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import { findStepInView } from '#page/features/session/steps/stepActions.ts';
import { getLoadedWorld } from '#page/state/catalogues.ts';
import { readProgramLink } from '#page/state/programLink.ts';
import { parseRoute } from '#page/state/route.ts';
import { closeWhy, discardCard, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { findMessage } from '#runs/playback/messageHistory.ts';
import type { Session } from '#runs/playback/session.ts';
import { findNearestEntry } from '#worlds/raft/picture/entryFate.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';
import { finishSeek, open } from '../page/features/player/player.tsx';

async function openProgramLink(id: string, query: URLSearchParams): Promise<void> {
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
  const program = await programModules.get(id)!.load();
  const opened = readProgramLink(getLoadedWorld(program.world)!, program, query);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const store = createBrowserStore(program, null, opened.value);
  onTestFinished(store.start());
  await expect.poll(() => store.getState().session).toBeDefined();
  const { getState } = store.getState().session!;
  while (getState().pendingSeekMicros !== undefined) getState().advance(100);
}

const identifyEntry = ({ atMicros, address, kind }: TraceEntry): string => `${atMicros} ${address} ${kind}`;

function findContent(session: Session, subject: CardSubject) {
  const { world, frame, viewMicros, queryEventLog } = session.getState();
  switch (subject.kind) {
    case 'job':
      return queryEventLog({ itemId: subject.id, untilMicros: viewMicros }).map(({ entry }) => identifyEntry(entry));
    case 'message': {
      const { from, to, sentMicros, message, status } = findMessage(session, subject.id) ?? {};
      return { from, to, sentMicros, message, status };
    }
    case 'logEntry':
      return findNearestEntry(getRaftView(world, frame.view)!, subject);
    case 'election': {
      const start = listElections(session).find(({ id }) => id === subject.id);
      const eventCount = Math.max(frame.eventCount, subject.shownEvent ?? 0);
      const { candidate, term, isPreVote, tally } = (start && readElection(session, start, eventCount)) ?? {};
      return { candidate, term, isPreVote, tally };
    }
    case 'step':
      return findStepInView(session)?.entries.map(identifyEntry);
  }
}

/** Opens a link in the player or in Build, and returns what its card is about, without any wording. Needs `setUpPlayer`. */
export async function readLinkedCard(link: string) {
  discardCard();
  const route = parseRoute(link);
  if (route.page === 'build') await openProgramLink(route.id!, route.query);
  else {
    open(link.split('?')[1]!);
    await finishSeek();
  }
  await expect.poll(() => useSidePanel.getState().card).toBeDefined();
  const { session, ...subject } = useSidePanel.getState().card!;
  const { world, viewMicros } = session.getState();
  await loadWorldCards(world.id);
  return { subject, viewMicros, content: findContent(session, subject) };
}

/** Opens a link in the player, and returns what its *Why?* is about, without any wording. Needs `setUpPlayer`. */
export async function readLinkedQuestion(link: string) {
  closeWhy();
  open(link.split('?')[1]!);
  await waitFor(async () => {
    await finishSeek();
    expect(useSidePanel.getState().why).toBeDefined();
  });
  const { about, askedMicros, knownMicros } = useSidePanel.getState().why!;
  return { about, askedMicros, knownMicros };
}
