import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it } from 'vitest';
import Card from '../../../../src/features/panels/Cards/Card.tsx';
import { discardCard, openCard, useCardStore } from '../../../../src/features/panels/Cards/cardStore.ts';
import { readJobTrace } from '../../../../src/features/panels/Cards/jobTraces.ts';
import { MessageFields } from '../../../../src/features/panels/Cards/MessageFields.tsx';
import { StepAnnouncer } from '../../../../src/features/panels/Cards/StepAnnouncer.tsx';
import { findStepInView, stepToArrival } from '../../../../src/features/panels/Cards/stepActions.ts';
import { takeStep } from '../../../../src/features/panels/Cards/stepping.ts';
import { useStepStore } from '../../../../src/features/panels/Cards/stepStore.ts';
import { loadWorldCards } from '../../../../src/features/panels/Cards/worldCards.ts';
import { getSideSession } from '../../../../src/features/panels/sides.ts';
import { SessionContext } from '../../../../src/features/panels/useSession.ts';
import { findMessage } from '../../../../src/playback/messageHistory.ts';
import type { Session } from '../../../../src/playback/session.ts';
import { catalogue } from '../../../../src/worlds/registry/library.ts';
import { getPreset, openSession } from '../../../support/librarySession.ts';

afterEach(() => {
  act(discardCard);
  useStepStore.setState({}, true);
});

async function walk(session: Session, count: number, direction: 1 | -1 = 1) {
  const places = [];
  while (places.length < count) {
    await takeStep(session, direction);
    const { viewMicros, stoppedBecause } = session.getState();
    const kinds = findStepInView(session)?.entries.map(({ kind }) => kind) ?? [];
    const caption = useStepStore.getState().shown?.text;
    places.push({ viewMicros, event: session.getViewEventCount(), stoppedBecause, caption, kinds });
  }
  return places;
}

async function expectRetraced(session: Session, count: number) {
  const places = await walk(session, count);
  expect(await walk(session, count - 1, -1)).toEqual(places.slice(0, -1).reverse());
  return places;
}

function openAfterCrash(preset: string, target: string): Session {
  const session = openSession(preset);
  session.getState().stepMicros(1_000_000);
  session.getState().perform({ do: 'crash', target });
  return session;
}

function readRunAt(session: Session, micros: number) {
  session.getState().seek(micros);
  const { frame, scenario, queryEventLog } = session.getState();
  const { view, entryCount, metrics } = frame;
  const data = view.addresses().map((address) => view.process(address)!.data);
  return { script: scenario.script, entryCount, metrics, data, inFlight: view.inFlight(), log: queryEventLog({}) };
}

describe.each([
  { preset: 'sandbox-retries', target: 'worker-1' },
  { preset: 'sandbox-balancer', target: 'worker-1' },
  { preset: 'sandbox-leader', target: 'leader' },
  { preset: 'sandbox-raft', target: 'leader' },
  { preset: 'sandbox-stream', target: 'consumer-1' },
  { preset: 'sandbox-outbox', target: 'worker' },
])('in $preset', ({ preset, target }) => {
  it('every step has a new caption, and Step back retraces them', async () => {
    const captions = (await expectRetraced(openAfterCrash(preset, target), 20)).map(({ caption }) => caption);
    expect(captions.filter((caption, index) => !caption || caption === captions[index - 1])).toEqual([]);
  });

  it('opening and stepping never change the run', async () => {
    const session = openAfterCrash(preset, target);
    do await walk(session, 5);
    while (session.getState().frame.view.inFlight().length === 0);
    const { id } = session.getState().frame.view.inFlight()[0]!;
    openCard(session, { kind: 'message', id });
    expect(findMessage(session, id)?.status.kind).toBe('inFlight');
    stepToArrival(session, id);
    expect(findMessage(session, id)?.status).toMatchObject({ atMicros: session.getState().viewMicros });
    openCard(session, { kind: 'job', id: 1 });
    readJobTrace(session, 1);
    await walk(session, 3, -1);
    const endMicros = session.getState().frontierMicros + 1_000_000;
    expect(readRunAt(session, endMicros)).toEqual(readRunAt(openAfterCrash(preset, target), endMicros));
  });
});

describe('Step', () => {
  it('gets through an election in a dozen steps, without the client’s retries', async () => {
    const kinds = (await walk(openAfterCrash('sandbox-raft', 'leader'), 12)).flatMap((place) => place.kinds);
    expect(kinds).toContain('leaderElected');
    expect(kinds).not.toContain('operationRetried');
  });

  it('says why a candidate refuses its vote', async () => {
    const places = await walk(openSession('split-vote'), 15);
    expect(places.map(({ caption }) => caption).join()).toMatch(/refuses.*already voted for itself/);
  });

  it('takes a race of two transactions one statement at a time', async () => {
    const places = await walk(openSession('lose-a-like-scripted'), 8);
    for (const { kinds } of places) expect(kinds).toContain('statementExecuted');
    expect(places.filter(({ kinds }) => kinds.includes('rowCommitted'))).toHaveLength(2);
  });

  it('moves on through a stretch of nothing but heartbeats', async () => {
    const session = openAfterCrash('sandbox-raft', 'client-1');
    session.getState().stepMicros(200_000);
    const places = await expectRetraced(session, 3);
    expect(new Set(places.map(({ caption }) => caption)).size).toBe(3);
  });

  it('changes the caption when the same thing happens again', async () => {
    const captions = (await walk(openSession('deploy-mid-job'), 25)).flatMap(({ caption }) => caption ?? []);
    expect(captions.filter((caption, index) => caption === captions[index - 1])).toEqual([]);
  });

  it('stops at a scenario’s stop in both directions', async () => {
    const stops = [{ when: { atMs: 900 }, why: 'Both have begun.' }];
    const places = await expectRetraced(openSession({ ...getPreset('lose-a-like-scripted')!, stops }), 5);
    expect(places[2]).toMatchObject({ viewMicros: 900_000, stoppedBecause: 'Both have begun.' });
  });

  it('waits for an unanswered bet', async () => {
    const session = openSession('naive');
    const { viewMicros } = session.getState();
    useStepStore.setState({ isBetUnanswered: true });
    await takeStep(session, 1);
    expect(session.getState()).toMatchObject({ viewMicros, notice: expect.any(String) });
    expect(useCardStore.getState().card).toBeUndefined();
  });

  it('follows the selected side of a comparison', async () => {
    const first = openSession(catalogue.presets.find(({ compare }) => compare)!);
    const second = getSideSession(first, 'second');
    first.getState().selectSide('second');
    await walk(first, 3);
    expect(useCardStore.getState().card?.session).toBe(second);
    expect(findStepInView(second)).toMatchObject({ isNotable: true, atMicros: first.getState().viewMicros });
  });

  it('is announced every time', async () => {
    const session = openSession('sandbox-counter');
    const { container } = render(<StepAnnouncer />);
    for (const direction of [1, 1, -1] as const) {
      await act(() => takeStep(session, direction));
      expect(container.querySelector('[aria-live]')).toHaveTextContent(findStepInView(session)!.sentences[0]!);
    }
  });
});

describe('a message’s card', () => {
  it('opens from a step and drops a vote that waits for the disk', async () => {
    const session = openAfterCrash('sandbox-raft', 'leader');
    while (!(await walk(session, 1))[0]!.kinds.includes('voteGranted'));
    const voter = findStepInView(session)!.address;
    render(<Card />);
    await userEvent.click(screen.getByRole('button', { name: 'RequestVoteReply' }));
    await userEvent.click(await screen.findByRole('button', { name: 'Drop' }));
    const id = Number(session.getState().scenario.script.at(-1)!.message);
    expect(findMessage(session, id)).toMatchObject({
      from: voter,
      message: { granted: true },
      status: { kind: 'dropped' },
    });
    act(() => session.getState().stepMicros(-50_000));
    expect(findMessage(session, id)?.status.kind).toBe('unsent');
  });

  it.each([0, 1, 1e9])('finds no message with the id %d', (id) => {
    expect(findMessage(openSession('sandbox-raft'), id)).toBeUndefined();
  });

  it('shows a learner’s own fields as text of a limited length', async () => {
    await loadWorldCards('replicated-queue');
    const deep = JSON.parse(`${'['.repeat(500)}${']'.repeat(500)}`);
    const body = { kind: '<img src=x>', key: null, long: 'x'.repeat(1e5), many: Array(1e4).fill(1), deep };
    const { container } = render(
      <SessionContext value={openSession('sandbox-raft')}>
        <MessageFields message={{ kind: 'requestVote', callKey: '0:1', body }} />
      </SessionContext>,
    );
    expect(container).toHaveTextContent('kind: "<img src=x>"key: null');
    expect(container).not.toHaveTextContent('callKey');
    expect(container.textContent.length).toBeLessThan(2_000);
  });
});
