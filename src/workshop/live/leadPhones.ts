import { createStore, type StoreApi } from 'zustand';
import type {
  ClockOnWall,
  Led,
  News,
  OnBoard,
  PlaceOnWall,
  Pressed,
  RunOnWall,
  Sentences,
  ViewOnWall,
} from '../../gathering/messages.ts';
import type { Command as KernelCommand } from '../../kernel/types.ts';
import { comparisonOf } from '../../playback/comparison.ts';
import { createPlayer } from '../../playback/player.ts';
import type { Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { LINK_CHARACTERS_MOST } from '../../scenarios/linkForm.ts';
import { linkOf } from '../address.ts';
import { getLessonPosition, isOwnLessonId, subscribeToLessonPosition } from '../lesson/own/lessonPosition.ts';
import type { Command, Told as ToldNotes } from '../lesson/projected/notes.ts';
import type { LiveNotes } from '../lesson/projected/notesContext.ts';
import { subscribeToCardPosition } from '../lesson/projected/projectorStore.ts';
import { linkForRoom, obey, toldOf } from '../lesson/projected/remote.ts';
import { openChronicle } from './chronicle.ts';
import { leadVotes } from './leadVotes.ts';
import { canBeBroken, letAct } from './letAct.ts';
import { openLine } from './line.ts';
import { questionOf } from './questionOf.ts';
import { createLiveNotes } from './roomNotes.ts';
import { writeDigest } from './writeDigest.ts';

export type PresenterState = {
  readonly participantCount: number;
  readonly participantNames: readonly string[];
  /** The number of bets on each answer to the current question. */
  readonly bets: readonly number[];
  /** The question whose bets the presenter has revealed. */
  readonly revealedQuestion: string | undefined;
  /** What participants wrote, by text field. */
  readonly sentences: Sentences;
  /** The sentences that the presenter has chosen to project. */
  readonly shownSentences: readonly string[];
  readonly board: readonly OnBoard[];
  /** Participants may act on the presenter's run. */
  readonly areActionsAllowed: boolean;
  /** Descriptions of what participants did to the run, newest first. */
  readonly recentActions: readonly string[];
  /** The URLs at which participants can join, best first. */
  readonly joinUrls: readonly string[];
  readonly notesKey: string;
  readonly isConnected: boolean;
  /** Another window with the presenter's secret was opened later. */
  readonly isReplaced: boolean;
  /** The session has just started, so the join dialog opens by itself until it has been closed once. */
  readonly isNewSession: boolean;
};

export type PresenterClient = {
  readonly store: StoreApi<PresenterState>;
  readonly notes: LiveNotes;
  readonly attach: (session: Session) => () => void;
  readonly getBaseUrl: () => string;
  readonly getVoters: (server: string) => readonly string[];
  /** Makes this window the presenter again after another one has replaced it. */
  readonly takeOver: () => void;
};

/** As soon as the run stands so far from where phones believe it to be, in wall time, they hear of it. */
const OFF_MS = 40;
/** And at least this often, while it plays. */
const AGAIN_MS = 500;
const RETRY_MS = 500;

/** So many of the last deeds can be read on the wall. */
const DEEDS_SHOWN = 2;

const DONE = 204;
const TOO_LONG = 'The phones can’t follow this run, because it is too long for a link.';

const REPLACED = 409;
const REFUSED = [400, 413];

const INITIAL_STATE: PresenterState = {
  participantCount: 0,
  participantNames: [],
  bets: [],
  revealedQuestion: undefined,
  sentences: {},
  shownSentences: [],
  board: [],
  areActionsAllowed: false,
  recentActions: [],
  joinUrls: [],
  notesKey: '',
  isConnected: true,
  isReplaced: false,
  isNewSession: false,
};

/** Broadcasts this page's run and playback position to the participants, and applies the actions that they send. */
export function createPresenterClient(name: string, secret: string, isNewSession: boolean): PresenterClient {
  const store = createStore<PresenterState>(() => ({ ...INITIAL_STATE, isNewSession }));
  const chronicle = openChronicle(name);
  let sinceMs = Date.now();
  let session: Session | undefined;
  let boot = '';
  let saidClock: ClockOnWall | undefined;
  let saidRun: Pick<SessionState, 'opened' | 'scenario'> | undefined;
  let saidPlace: PlaceOnWall | undefined;
  let sentView: ViewOnWall | undefined;
  let links: RunOnWall | undefined;
  let canFollow = true;
  let saidOpen: boolean | undefined;
  let saidNotes: string | undefined;
  const votes = leadVotes();
  let saidVotes: string | undefined;
  /** Up to which number the presses of others are done. */
  let done = 0;
  let waiting: Omit<Led, 'sinceMs'> = {};
  let isSending = false;
  const getBaseUrl = () => `${store.getState().joinUrls[0] ?? location.origin}/`;
  const liveNotes: LiveNotes = {
    ...createLiveNotes(store, chronicle, () => session, { getBaseUrl }),
    publish: tellNotes,
  };

  /** One message at a time, with the latest of all that has changed meanwhile: so none overtakes another. */
  async function send(): Promise<void> {
    if (isSending) return;
    isSending = true;
    while (Object.keys(waiting).length > 0 && !store.getState().isReplaced) {
      const message = waiting;
      waiting = {};
      const { status } = await line.post('lead', { sinceMs, ...message } satisfies Led);
      if (status === REPLACED) store.setState({ isReplaced: true });
      // What the server can't take, it will not take the next time either.
      else if (!REFUSED.includes(status) && status !== DONE) {
        waiting = { ...message, ...waiting };
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
    isSending = false;
  }

  function look(): void {
    tellNotes();
    if (session === undefined) return;
    const state = session.getState();
    const place = placeOf(toldOf(session, liveNotes));
    if (JSON.stringify(saidPlace) !== JSON.stringify(place)) {
      saidPlace = place;
      waiting = { ...waiting, place };
      // The run may stand still for long.
      send();
    }
    if (saidRun?.opened !== state.opened || saidRun.scenario !== state.scenario) {
      links = linksOf(state);
      // What packs links is on its way.
      if (links === undefined) return;
      const isAnother = saidRun !== undefined && saidRun.opened !== state.opened;
      saidRun = { opened: state.opened, scenario: state.scenario };
      // What people did belongs to the run that they did it to.
      if (isAnother) tellDeeds([]);
      canFollow = Math.max(links.opened.length, links.now?.length ?? 0) <= LINK_CHARACTERS_MOST;
      if (canFollow) waiting = { ...waiting, run: links, ask: questionOf(state.opened) };
      else session.setState({ notice: TOO_LONG });
      saidClock = undefined;
    }
    // The phones wait where they are.
    if (!canFollow) return;
    if (state.playing && links !== undefined) chronicle.note(state.opened, links);
    const isOpen = store.getState().areActionsAllowed && canBeBroken(session);
    if (isOpen !== saidOpen) {
      saidOpen = isOpen;
      waiting = { ...waiting, isOpen };
    }
    tellVotes(session);
    sendView(state);
    const clock = clockOf(session);
    if (saidClock !== undefined && !isNews(clock, saidClock)) return;
    saidClock = clock;
    waiting = { ...waiting, clock };
    send();
  }

  function sendView({ stageView, selection }: SessionState): void {
    const selected = selection?.kind === 'address' ? selection.id : undefined;
    if (sentView?.stageView === stageView && sentView.selected === selected) return;
    sentView = { stageView, selected };
    waiting = { ...waiting, view: sentView };
    send();
  }

  function tellDeeds(deeds: readonly string[]): void {
    waiting = { ...waiting, deed: deeds[0] ?? '' };
    store.setState({ recentActions: deeds.slice(0, DEEDS_SHOWN) });
  }

  /** Says who answers for which server, and what one of them is asked. */
  function tellVotes(session: Session): void {
    const next = votes.look(session, store.getState().participantNames);
    const text = JSON.stringify(next);
    if (text === saidVotes) return;
    saidVotes = text;
    waiting = { ...waiting, votes: next };
    send();
  }

  /** Says what the trainer's phone shows, where that is new. */
  function tellNotes(): void {
    const notes = withoutLong(toldOf(session, liveNotes));
    const text = JSON.stringify(notes);
    if (text === saidNotes) return;
    saidNotes = text;
    waiting = { ...waiting, notes };
    send();
  }

  /** Does what others have pressed, each press once and in their order. */
  function doPresses(presses: readonly Pressed[]): void {
    const last = presses.at(-1)?.number;
    if (last === undefined) return;
    for (const { number, press, by } of presses) {
      if (number <= done) continue;
      done = number;
      if (by === undefined) obey(press as unknown as Command, session, liveNotes);
      else if (session !== undefined && press.do === 'vote') votes.hear(session, press);
      else if (session !== undefined) {
        const deed = letAct(session, press as KernelCommand);
        if (deed !== undefined) tellDeeds([`${by} ${deed}.`, ...store.getState().recentActions]);
      }
    }
    waiting = { ...waiting, done };
    look();
    send();
  }

  function sayAll(): void {
    saidRun = undefined;
    saidPlace = undefined;
    sentView = undefined;
    saidClock = undefined;
    saidOpen = undefined;
    saidNotes = undefined;
    saidVotes = undefined;
    look();
  }

  function hear({ heard, counts, people, sentences, board, ways, presses }: News): void {
    if (counts !== undefined) {
      chronicle.count(counts.ask, counts.bets);
      store.setState({ participantCount: counts.here, bets: counts.bets });
    }
    if (sentences !== undefined) store.setState({ sentences });
    if (board !== undefined) store.setState({ board });
    if (people !== undefined) store.setState({ participantNames: people });
    if (ways !== undefined) store.setState({ joinUrls: ways.addresses, notesKey: ways.notesKey });
    const [bootNow = ''] = heard.split('.');
    if (boot !== bootNow) {
      done = 0;
      // The server was started anew and has forgotten everything. The wall has not.
      if (boot !== '') sayAll();
    }
    boot = bootNow;
    doPresses(presses ?? []);
  }

  const line = openLine(
    { name, key: secret },
    hear,
    (isConnected) => isConnected !== store.getState().isConnected && store.setState({ isConnected }),
  );
  // Behind other windows the run stands still.
  document.addEventListener('visibilitychange', look);
  subscribeToCardPosition(look);
  subscribeToLessonPosition(look);
  store.subscribe(look);

  return {
    store,
    notes: liveNotes,
    getBaseUrl,
    getVoters: votes.votersOf,
    attach(next) {
      session = next;
      const player = createPlayer(comparisonOf(next).playable);
      const stops = [next.subscribe(look), writeDigest(next), player.destroy];
      look();
      return () => {
        // The phones stay where the wall has left.
        next.getState().pause();
        for (const stop of stops) stop();
        if (session === next) session = undefined;
      };
    },
    takeOver() {
      sinceMs = Date.now();
      store.setState({ isReplaced: false });
      sayAll();
    },
  };
}

/** The stage of the lesson that the wall shows, or the card of somebody's own. */
function placeOf(told: ToldNotes): PlaceOnWall {
  if (told.do !== 'follow' || told.place === undefined) return { lesson: '', stage: '' };
  const { lesson, stage } = told.place;
  if (!isOwnLessonId(lesson)) return { lesson, stage };
  const link = linkForRoom();
  const own = link && { id: lesson, link, card: getLessonPosition()?.card ?? 0 };
  return { lesson: '', stage: '', ...(own && { own }) };
}

/** What the server tells the trainer's phone itself, because it can be long. */
const withoutLong = (told: ToldNotes): ToldNotes =>
  told.do === 'follow' && told.room ? { ...told, room: { ...told.room, sentences: {}, board: [] } } : told;

/** The run as it was opened, and as it is now where something was done to it. */
function linksOf({ opened, scenario }: SessionState): RunOnWall | undefined {
  const first = linkOf(opened);
  const now = linkOf(scenario);
  if (first === undefined || now === undefined) return undefined;
  return { opened: first, ...(first !== now && { now }) };
}

function clockOf(session: Session): ClockOnWall {
  const { playing, goingMicros, viewMicros, effectiveSpeed } = session.getState();
  const isMoving = playing && goingMicros === undefined && !document.hidden;
  const place = { viewMicros: goingMicros ?? viewMicros, atMs: Date.now() };
  if (isMoving) return { ...place, speed: Math.round(effectiveSpeed * 1000) / 1000 };
  return { ...place, speed: 0, event: goingMicros === undefined ? session.eventInView() : undefined };
}

function isNews(clock: ClockOnWall, said: ClockOnWall): boolean {
  if (clock.speed === 0 || said.speed === 0)
    return clock.speed !== said.speed || clock.viewMicros !== said.viewMicros || clock.event !== said.event;
  const sinceMs = clock.atMs - said.atMs;
  const believedMicros = said.viewMicros + sinceMs * 1000 * said.speed;
  return sinceMs > AGAIN_MS || Math.abs(believedMicros - clock.viewMicros) > OFF_MS * 1000 * said.speed;
}
