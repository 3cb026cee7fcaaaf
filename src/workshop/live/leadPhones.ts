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
import type { Gathered } from '../gathered.ts';
import { getLessonPosition, isOwnLessonId, subscribeToLessonPosition } from '../lesson/own/lessonPosition.ts';
import type { Command, Told as ToldNotes } from '../lesson/projected/notes.ts';
import { subscribeToCardPosition } from '../lesson/projected/projectorStore.ts';
import { linkForRoom, obey, toldOf } from '../lesson/projected/remote.ts';
import { packing } from '../packing.ts';
import { openChronicle } from './chronicle.ts';
import { leadVotes } from './leadVotes.ts';
import { canBeBroken, letAct } from './letAct.ts';
import { openLine } from './line.ts';
import { questionOf } from './questionOf.ts';
import { roomNotesOf } from './roomNotes.ts';
import { type Told, told } from './told.ts';
import { writeDigest } from './writeDigest.ts';

/** What the wall knows of the workshop. */
export type Wall = {
  readonly here: number;
  readonly people: readonly string[];
  /** How many bet on each answer to the question on the wall. */
  readonly bets: readonly number[];
  /** The question whose bets everybody may see. */
  readonly shown: string | undefined;
  /** What people wrote, by the text field, and which of it everybody may read. */
  readonly sentences: Sentences;
  readonly shownSentences: readonly string[];
  readonly board: readonly OnBoard[];
  /** Whether the trainer lets phones act on the wall's run. */
  readonly isOpen: boolean;
  /** Who did what on the wall's run, the latest first. */
  readonly deeds: readonly string[];
  /** Where phones can come in, the best address first. */
  readonly addresses: readonly string[];
  readonly notesKey: string;
  readonly isUp: boolean;
  /** Another window with the trainer's secret was opened later. */
  readonly isReplaced: boolean;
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

const FIRST: Wall = {
  here: 0,
  people: [],
  bets: [],
  shown: undefined,
  sentences: {},
  shownSentences: [],
  board: [],
  isOpen: false,
  deeds: [],
  addresses: [],
  notesKey: '',
  isUp: true,
  isReplaced: false,
};

/** Leads all phones: says which run stands on this page, and where, and does what others ask of it. */
export function leadPhones(
  name: string,
  secret: string,
): {
  readonly wall: Told<Wall>;
  readonly attach: (session: Session) => () => void;
  readonly notes: NonNullable<Gathered['notes']>;
  readonly votersOf: (server: string) => readonly string[];
  readonly leadAgain: () => void;
} {
  const wall = told<Wall>(FIRST);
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

  /** One message at a time, with the latest of all that has changed meanwhile: so none overtakes another. */
  async function send(): Promise<void> {
    if (isSending) return;
    isSending = true;
    while (Object.keys(waiting).length > 0 && !wall.get().isReplaced) {
      const message = waiting;
      waiting = {};
      const { status } = await line.post('lead', { sinceMs, ...message } satisfies Led);
      if (status === REPLACED) wall.set({ isReplaced: true });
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
    const place = placeOf(toldOf(session));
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
    const isOpen = wall.get().isOpen && canBeBroken(session);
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
    wall.set({ deeds: deeds.slice(0, DEEDS_SHOWN) });
  }

  /** Says who answers for which server, and what one of them is asked. */
  function tellVotes(session: Session): void {
    const next = votes.look(session, wall.get().people);
    const text = JSON.stringify(next);
    if (text === saidVotes) return;
    saidVotes = text;
    waiting = { ...waiting, votes: next };
    send();
  }

  /** Says what the trainer's phone shows, where that is new. */
  function tellNotes(): void {
    const notes = withoutLong(toldOf(session));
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
      if (by === undefined) obey(press as unknown as Command, session);
      else if (session !== undefined && press.do === 'vote') votes.hear(session, press);
      else if (session !== undefined) {
        const deed = letAct(session, press as KernelCommand);
        if (deed !== undefined) tellDeeds([`${by} ${deed}.`, ...wall.get().deeds]);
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
      const { ask, ...rest } = counts;
      chronicle.count(ask, rest.bets);
      wall.set(rest);
    }
    if (sentences !== undefined) wall.set({ sentences });
    if (board !== undefined) wall.set({ board });
    if (people !== undefined) wall.set({ people });
    if (ways !== undefined) wall.set(ways);
    const [bootNow = ''] = heard.split('.');
    if (boot !== bootNow) {
      done = 0;
      // The server was started anew and has forgotten everything. The wall has not.
      if (boot !== '') sayAll();
    }
    boot = bootNow;
    doPresses(presses ?? []);
  }

  const line = openLine({ name, key: secret }, hear, (isUp) => isUp !== wall.get().isUp && wall.set({ isUp }));
  // Behind other windows the run stands still.
  document.addEventListener('visibilitychange', look);
  subscribeToCardPosition(look);
  subscribeToLessonPosition(look);
  wall.subscribe(look);

  return {
    wall,
    votersOf: votes.votersOf,
    notes: { ...roomNotesOf(wall, chronicle, () => session), tell: tellNotes },
    attach(next) {
      session = next;
      const player = createPlayer(comparisonOf(next).playable);
      const stops = [next.subscribe(look), writeDigest(next), player.destroy];
      packing.load().then(look, () => {});
      look();
      return () => {
        // The phones stay where the wall has left.
        next.getState().pause();
        for (const stop of stops) stop();
        if (session === next) session = undefined;
      };
    },
    leadAgain() {
      sinceMs = Date.now();
      wall.set({ isReplaced: false });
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
