import { assign, setup } from 'xstate';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

/** The run that a verdict is about. The verdict stays when the user plays on, but not when they change the run. */
export type FinishedRun = {
  readonly scenario: Scenario;
  /** False if it ended without an answer, or without meeting its rule. */
  readonly isRevealed: boolean;
  /** How the user got to the verdict: by playing or skipping, by opening the run there, or by a jump on the timeline. */
  readonly arrival: 'played' | 'opened' | 'jumped';
};

export type RunPhaseEvent =
  | { readonly type: 'openBet' }
  /** The playhead has left the start, and is before the verdict. */
  | { readonly type: 'advance' }
  | ({ readonly type: 'finish'; readonly wasPlaying: boolean } & Omit<FinishedRun, 'arrival'>)
  /** The run has changed, so its verdict no longer holds. */
  | { readonly type: 'withdraw' }
  /** The projector has started the step again. */
  | { readonly type: 'restart'; readonly phase: 'read' | 'bet' };

type Context = {
  readonly hasAdvanced: boolean;
  readonly finished: FinishedRun | undefined;
};

const START: Context = { hasAdvanced: false, finished: undefined };

/** The phases of an open run. Any start of playback ends the reading and the bet. */
export const runPhaseMachine = setup({
  types: { context: {} as Context, events: {} as RunPhaseEvent },
  actions: {
    reset: assign(START),
    recordAdvance: assign({ hasAdvanced: true, finished: undefined }),
    recordFinish: assign(({ context, event }) => {
      if (event.type !== 'finish') return {};
      const { scenario, isRevealed, wasPlaying } = event;
      const arrival = wasPlaying ? 'played' : context.hasAdvanced ? 'jumped' : 'opened';
      return { finished: { scenario, isRevealed, arrival } };
    }),
  },
}).createMachine({
  id: 'runPhase',
  context: START,
  initial: 'read',
  on: {
    restart: [
      { guard: ({ event }) => event.phase === 'read', target: '.read', actions: 'reset' },
      { target: '.bet', actions: 'reset' },
    ],
  },
  states: {
    read: { on: { openBet: 'bet', advance: { target: 'run', actions: 'recordAdvance' }, finish: 'verdict' } },
    bet: { on: { advance: { target: 'run', actions: 'recordAdvance' }, finish: 'verdict' } },
    run: {
      on: {
        advance: { guard: ({ context }) => !context.hasAdvanced, actions: 'recordAdvance' },
        finish: 'verdict',
      },
    },
    verdict: { entry: 'recordFinish', on: { withdraw: { target: 'run', actions: 'recordAdvance' } } },
  },
});

/** The machine's snapshot in a first phase. */
export const startInPhase = (phase: 'read' | 'bet' | 'run') =>
  runPhaseMachine.resolveState({ value: phase, context: START });
