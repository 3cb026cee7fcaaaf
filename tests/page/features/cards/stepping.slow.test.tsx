import { act, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import Card from '#page/features/cards/Card.tsx';
import { showLinkedCard } from '#page/features/cards/linkedCard.ts';
import { MessageFields } from '#page/features/cards/MessageFields.tsx';
import { StepAnnouncer } from '#page/features/cards/StepAnnouncer.tsx';
import { readJobTrace } from '#page/features/session/cards/jobTraces.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import { getSideSession } from '#page/features/session/sides.ts';
import { findStepInView, stepToArrival } from '#page/features/session/steps/stepActions.ts';
import { takeStep } from '#page/features/session/steps/stepping.ts';
import { useStepStore } from '#page/features/session/steps/stepStore.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { getCardKeys } from '#page/state/sidePanel/cardKeys.ts';
import { discardCard, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { followPresenter } from '#runs/playback/followPresenter.ts';
import { findMessage } from '#runs/playback/messageHistory.ts';
import type { Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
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

function openComparison(side: SideName): Session {
  const first = openSession(catalogue.presets.find(({ compare }) => compare)!);
  getComparison(first);
  first.getState().selectSide(side);
  return first;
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
  it('follows an open job to its end, and then goes on with the rest of the run', async () => {
    const session = openSession('exponential');
    session.getState().seek(1_000_000);
    openCard(session, { kind: 'job', id: 1 });
    for (let left = 20; left > 0 && useSidePanel.getState().card?.kind === 'job'; left--) await walk(session, 1);
    expect(readJobTrace(session, 1).ending?.kind).toBe('done');
    // Job 1 is acknowledged at 2.3 s, and job 4 is created at 2.7 s.
    expect(session.getState().viewMicros).toBeLessThan(3_000_000);
  });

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
    expect(useSidePanel.getState().card).toBeUndefined();
  });

  it('follows the selected side of a comparison', async () => {
    const first = openSession(catalogue.presets.find(({ compare }) => compare)!);
    const second = getSideSession(first, 'second');
    first.getState().selectSide('second');
    await walk(first, 3);
    expect(useSidePanel.getState().card?.session).toBe(second);
    expect(findStepInView(second)).toMatchObject({ isNotable: true, atMicros: first.getState().viewMicros });
  });

  it.each(['first', 'second'] as const)('counts every rapid press on a slow device, on the %s side', async (side) => {
    const [patient, hasty] = [openComparison(side), openComparison(side)];
    const expected = (await walk(patient, 12)).at(5)!;
    discardCard();
    await walk(hasty, 12);
    const session = getSideSession(hasty, side);
    const history = session.history();
    const atEvent = history.atEvent.bind(history);
    // Every seek to an event runs out of time, until the next frame.
    const slow = vi
      .spyOn(history, 'atEvent')
      .mockImplementation((event, withinMs) => atEvent(withinMs === undefined ? event : 1));
    await Promise.all(Array.from({ length: 6 }, () => takeStep(hasty, -1)));
    slow.mockRestore();
    for (let frame = 0; frame < 20; frame++)
      await act(async () => getComparison(hasty).playable.getState().advance(16));
    expect(session.getState().viewMicros).toBe(expected.viewMicros);
    expect(useStepStore.getState().shown?.text).toBe(expected.caption);
  });

  it('shows a step of the second side to a link’s reader and to a room', async () => {
    const [trainer, phone] = [openComparison('second'), openComparison('second')];
    const follower = followPresenter(phone, getComparison(phone), () => 0);
    const readSecond = (first: Session) => findStepInView(getSideSession(first, 'second'));
    for (const direction of [1, 1, 1, 1, -1] as const) {
      await takeStep(trainer, direction);
      const { viewMicros } = trainer.getState();
      const keys = getCardKeys(trainer.getState());
      expect(readSecond(trainer)).toBeDefined();
      const reader = openComparison('second');
      reader.getState().seek(viewMicros);
      showLinkedCard(reader, keys);
      expect(readSecond(reader)).toEqual(readSecond(trainer));
      follower.update(trainer.getEditableScenario(), {
        viewMicros,
        atMs: 0,
        speed: 0,
        speedSetting: 'auto',
        secondEvent: keys.event,
      });
      expect(readSecond(phone)).toEqual(readSecond(trainer));
      discardCard();
    }
  });

  it('goes on from a kill while paused, and back to it', async () => {
    const session = openAfterCrash('sandbox-balancer', 'worker-2');
    await walk(session, 1);
    expect((await walk(session, 1, -1))[0]!.kinds).toContain('crashed');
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

  it.each([/^Drop/, /^Delay/])('takes %s back with Step back and with Undo', async (name) => {
    const session = openAfterCrash('sandbox-raft', 'leader');
    while (!(await walk(session, 1))[0]!.kinds.includes('leaderElected'));
    const { id } = session.getState().frame.view.inFlight().at(-1)!;
    const getStatus = () => findMessage(session, id)!.status;
    const untouched = getStatus();
    openCard(session, { kind: 'message', id });
    render(<Card />);
    await userEvent.click(screen.getByRole('button', { name }));
    const changed = getStatus();
    expect(changed).not.toEqual(untouched);
    await act(() => walk(session, 1, -1));
    expect(getStatus()).toEqual(untouched);
    await act(() => walk(session, 1));
    expect(getStatus()).toEqual(changed);
    act(() => session.getState().undo());
    expect(getStatus()).toEqual(untouched);
    expect(useStepStore.getState().shown?.text ?? '').not.toMatch(/dropped|delayed/);
  });

  it('doesn’t offer to drop a message that arrives in this very instant', async () => {
    await loadWorldCards('work-queue');
    const session = openSession('exponential');
    // The photo store's refusals reach two workers at the same time.
    session.getState().seek(4_050_000);
    session.rewindToEvent(session.getState().frame.eventCount - 1);
    const { id } = session
      .getState()
      .frame.view.inFlight()
      .find(({ dueMicros }) => dueMicros === 4_050_000)!;
    openCard(session, { kind: 'message', id });
    render(<Card />);
    expect(screen.getByRole('button', { name: 'Deliver' })).toBeEnabled();
    expect(screen.queryByRole('button', { name: 'Drop' })).toBeNull();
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

it('tells apart a step’s messages to the same recipient', async () => {
  const session = openAfterCrash('sandbox-leader', 'leader');
  const countWrites = () =>
    findStepInView(session)!.entries.filter((entry) => isKind(entry, 'messageSent') && entry.data.to === 'storage')
      .length;
  do await takeStep(session, 1);
  while (countWrites() < 2);
  render(<Card />);
  const names = (await screen.findAllByRole('button', { name: /storage/ })).map(({ textContent }) => textContent);
  expect(new Set(names).size).toBe(countWrites());
});
