import { assign, emit, fromCallback, setup } from 'xstate';
import type { CardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { RunAnalysisQuery } from './runAnalysisQuery.ts';
import type { WhyQuery } from './whyQuery.ts';

/** A comparison has a session for each side. */
type OpenCard = CardSubject & { readonly session: Session };

export type DetailsTabId = 'what-if' | 'promises' | 'story' | 'charts' | 'jobs' | 'editor';

/** An open tab, and the panel to scroll to in it. */
export type OpenDetails = {
  readonly tab: DetailsTabId;
  readonly panel?: string | undefined;
  readonly takesFocus?: boolean;
};

export type SheetTab = 'breakIt' | 'fixIt' | 'dares';

/** Runs while a cover is open, and returns its cleanup. */
type Effect = () => () => void;

/** The covers come in order: each hides those after it, which return when it closes. */
export type SidePanelContext = {
  readonly why?: WhyQuery | undefined;
  readonly card?: OpenCard | undefined;
  readonly details?: OpenDetails | undefined;
  readonly analysis?: RunAnalysisQuery | undefined;
  /** What a workshop asks the learner to do. It stays above the cards until they close. */
  readonly task?: string | undefined;
  readonly sheetTab: SheetTab;
  /** The playground's run that *Why?* has paused, as it was opened. */
  readonly pausedRun?: Scenario | undefined;
};

/** `close` is the user's own action. `discard` is the page's, and affects nothing else. */
export type SidePanelEvent =
  | { type: 'why.open'; query: WhyQuery; pausedRun: Scenario | undefined; effect: Effect }
  | { type: 'why.update'; update: Partial<WhyQuery> }
  | { type: 'card.open'; card: OpenCard; pausesRun: boolean; effect: Effect }
  | { type: 'card.setTask'; task: string }
  | { type: 'details.open'; details: OpenDetails }
  | { type: 'analysis.open'; query: RunAnalysisQuery; effect: Effect }
  | { type: 'analysis.update'; update: Partial<RunAnalysisQuery> }
  | { type: 'sheet.open'; tab?: SheetTab | undefined }
  /** Opens the sheet under whatever covers it. */
  | { type: 'sheet.prepare'; tab: SheetTab }
  | { type: 'why.close' | 'card.close' | 'card.discard' | 'details.close' | 'details.discard' | 'analysis.close' }
  | { type: 'sheet.close' | 'sheet.reset' | 'uncover' | 'playhead.move' | 'answers.finish' };

const FIRST_TAB = 'breakIt';

const machineSetup = setup({
  types: {
    context: {} as SidePanelContext,
    events: {} as SidePanelEvent,
    emitted: {} as { type: 'resume'; session: Session },
  },
  actors: { effect: fromCallback(({ input }: { input: Effect }) => input()) },
  actions: {
    resume: emit(({ context }) => ({ type: 'resume' as const, session: context.card!.session })),
  },
});

/** An effect that throws closes only its own cover. */
const invokeEffect = {
  src: 'effect',
  input: ({ event }: { event: SidePanelEvent }) => (event as { effect: Effect }).effect,
  onError: { target: 'closed', actions: ({ event }: { event: { error: unknown } }) => console.error(event.error) },
} as const;

/** What covers the side panel, and who has paused the run. Each region lists the events that close it. */
export const sidePanelMachine = machineSetup.createMachine({
  id: 'sidePanel',
  type: 'parallel',
  context: { sheetTab: FIRST_TAB },
  states: {
    why: {
      initial: 'closed',
      on: { 'why.open': { target: '.open', actions: assign({ why: ({ event }) => event.query }) } },
      states: {
        closed: { entry: assign({ why: undefined }) },
        open: {
          invoke: invokeEffect,
          on: {
            'why.update': { actions: assign({ why: ({ context, event }) => ({ ...context.why!, ...event.update }) }) },
            'why.close': 'closed',
            'card.open': 'closed',
            'details.open': 'closed',
            'details.close': 'closed',
            'analysis.open': 'closed',
            'sheet.open': 'closed',
            uncover: 'closed',
          },
        },
      },
    },
    card: {
      initial: 'closed',
      on: { 'card.open': { target: '.open', actions: assign({ card: ({ event }) => event.card }) } },
      states: {
        closed: { entry: assign({ card: undefined, task: undefined }) },
        open: {
          invoke: invokeEffect,
          on: {
            'card.setTask': { actions: assign({ task: ({ event }) => event.task }) },
            'card.close': 'closed',
            'card.discard': 'closed',
            'details.open': 'closed',
            'sheet.open': 'closed',
            uncover: 'closed',
          },
        },
      },
    },
    details: {
      initial: 'closed',
      on: { 'details.open': { target: '.open', actions: assign({ details: ({ event }) => event.details }) } },
      states: {
        closed: { entry: assign({ details: undefined }) },
        open: {
          on: {
            'details.close': 'closed',
            'details.discard': 'closed',
            'sheet.open': 'closed',
            uncover: 'closed',
          },
        },
      },
    },
    analysis: {
      initial: 'closed',
      on: { 'analysis.open': { target: '.open', actions: assign({ analysis: ({ event }) => event.query }) } },
      states: {
        closed: { entry: assign({ analysis: undefined }) },
        open: {
          invoke: invokeEffect,
          on: {
            'analysis.update': {
              actions: assign({
                analysis: ({ context, event }) => ({ ...context.analysis!, ...event.update }),
              }),
            },
            'analysis.close': 'closed',
          },
        },
      },
    },
    sheet: {
      initial: 'closed',
      on: {
        'sheet.open': {
          target: '.open',
          actions: assign({ sheetTab: ({ context, event }) => event.tab ?? context.sheetTab }),
        },
        'sheet.prepare': { target: '.open', actions: assign({ sheetTab: ({ event }) => event.tab }) },
        'sheet.close': '.closed',
        'sheet.reset': { target: '.closed', actions: assign({ sheetTab: FIRST_TAB }) },
      },
      states: { closed: {}, open: {} },
    },
    pausedBy: {
      initial: 'nobody',
      on: {
        'card.open': { guard: ({ event }) => event.pausesRun, target: '.card' },
        'why.open': {
          guard: ({ event }) => event.pausedRun !== undefined,
          target: '.answer',
          actions: assign({ pausedRun: ({ event }) => event.pausedRun }),
        },
      },
      states: {
        nobody: {},
        card: {
          on: {
            'card.close': { target: 'nobody', actions: 'resume' },
            'sheet.open': { target: 'nobody', actions: 'resume' },
            uncover: { target: 'nobody', actions: 'resume' },
            // Once the user steps or seeks, the pause is theirs.
            'card.open': { guard: ({ event }) => event.card.kind === 'step', target: 'nobody' },
            'playhead.move': 'nobody',
          },
          always: { guard: ({ context }) => context.card === undefined, target: 'nobody' },
        },
        // The pause outlasts the answer, because another answer or a fault sweep may replace it.
        answer: {
          exit: assign({ pausedRun: undefined }),
          on: {
            'answers.finish': 'nobody',
            // Resuming now would close a card that is about one moment.
            'card.open': [
              { guard: ({ event }) => event.card.kind === 'step', target: 'nobody' },
              { guard: ({ event }) => !['job', 'process'].includes(event.card.kind), target: 'card' },
            ],
          },
        },
      },
    },
  },
});
