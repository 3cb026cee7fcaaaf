import { expect, onTestFinished, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { acceptsParticipantActions, performParticipantAction } from '#page/features/live/participantActions.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { usePollStore } from '#page/state/pollStore.ts';
import { setShownPlace } from '#page/state/positionStore.ts';
import { createTestSession } from '../session/testSession.tsx';
import { createWorkQueueSession } from '../stage/support.ts';

await loadCatalogue('work-queue');

const crash: Command = { do: 'crash', target: 'worker-1' };

function createPlayingSession() {
  const session = createWorkQueueSession();
  session.getState().play();
  return session;
}

test.each<[Command, string]>([
  [crash, 'killed worker 1'],
  [{ do: 'cut', from: 'broker', to: 'worker-2' }, 'cut the link from the queue to worker 2'],
  [{ do: 'partition', sides: [['worker-1'], ['rest']] }, 'caused a network partition'],
])('applies a participant’s command that the stage offers: %j', (command, description) => {
  const session = createPlayingSession();
  expect(performParticipantAction(session, command, 'Otter')).toBe(description);
  expect(session.getState().scenario.script).toMatchObject([command]);
});

test.each<Command>([
  { ...crash, words: 'Pair 3 was here' },
  { do: 'crash', target: 'Pair 3 was here' },
  { do: 'partition', sides: [['worker-1'], ['rest']], id: 'Pair 3 was here' },
  { do: 'heal', id: 'Pair 3 was here' },
  { do: 'drop', kind: 'Pair 3 was here' },
  { do: 'set', parameter: 'seed', value: 1 },
])('rejects %j, so that no participant text gets into a link', (command) => {
  const session = createPlayingSession();
  const { scenario } = session.getState();
  expect(performParticipantAction(session, command, 'Otter')).toBeUndefined();
  expect(session.getState().scenario).toBe(scenario);
  // The presenter shows no notice for a rejected command.
  expect(session.getState().notice).toBeUndefined();
});

test('rejects commands while the presenter is paused or rewound', () => {
  const session = createWorkQueueSession({ atMs: 500 });
  expect(performParticipantAction(session, crash, 'Otter')).toBeUndefined();
  session.getState().seek(100_000);
  session.getState().play();
  expect(acceptsParticipantActions(session)).toBe(false);
  expect(performParticipantAction(session, crash, 'Otter')).toBeUndefined();
  expect(session.getState().scenario.script).toEqual([]);
});

test.each(['goal', 'choice'] as const)('neither offers nor performs actions while the run of a %s plays', (kind) => {
  usePollStore.setState({ poll: { kind, key: kind, question: '', options: [] } });
  onTestFinished(() => usePollStore.setState({ poll: undefined }));
  const session = createPlayingSession();
  expect(acceptsParticipantActions(session)).toBe(false);
  expect(performParticipantAction(session, crash, 'Otter')).toBeUndefined();
});

test.each([
  { kind: 'goal', preset: 'worker-dies' },
  { kind: 'choice', preset: 'exponential' },
] as const)('takes actions from the verdict of a $kind’s run on, although they withdraw it', ({ kind, preset }) => {
  const showPhase = (phase: 'run' | 'verdict') =>
    setShownPlace({ lesson: '01-work-queues', stage: 'context', step: preset, phase });
  usePollStore.setState({ poll: { kind, key: kind, question: '', options: [] } });
  onTestFinished(() => {
    usePollStore.setState({ poll: undefined });
    setShownPlace(undefined);
  });
  const session = createTestSession(preset);
  session.getState().play();
  showPhase('run');
  expect(acceptsParticipantActions(session)).toBe(false);
  showPhase('verdict');
  expect(performParticipantAction(session, { do: 'cut', from: 'broker', to: 'worker-2' }, 'Otter')).toBeDefined();
  showPhase('run');
  expect(acceptsParticipantActions(session)).toBe(true);
});
