import type { CardRun, Lesson } from '../../curriculum/lesson.ts';
import type { Session } from '../../playback/session.ts';
import { isRound } from '../../state/isRound.ts';
import { setOpenDrawer } from '../panels/drawerStore.ts';
import { playOrPause } from '../panels/playing.ts';
import type { Command, Following, Run, Step, Told } from './notes.ts';
import type { LiveNotes } from './notesContext.ts';
import { getCardPosition, getTabId, renewTabId, subscribeToCardPosition } from './projectorStore.ts';

/*
 * The projected page and its notes, two windows of one browser. Each pair has a channel of its own, named after the projected tab,
 * so that it finds itself again when either is reloaded, and hears nothing of others. Notes whose tab was closed follow the next
 * one that projects.
 */

/** A tab that was duplicated has the name of the first. It asks whether it may begin, and takes another one if not. */
type Message = Command | Told | { readonly do: 'begin' } | { readonly do: 'refuse' };

const nameOf = (id: string) => `lockstep.projected.${id}`;

/** Where notes that have lost their tab ask who projects. */
const HALL = 'lockstep.projected';
type InHall = { readonly do: 'who' } | { readonly do: 'here'; readonly tab: string };
/** A tab that is reloaded is back by then. */
const BACK_MS = 3_000;

/** How the notes move the lesson. */
export type Steer = {
  /** Where the lesson is somebody's own. */
  readonly own: Lesson['own'];
  readonly onStep: (by: Step) => void;
  readonly onOpen: (what: CardRun) => void;
};

let steer: Steer | undefined;
let hosted: (Hosted & { readonly session: Session }) | undefined;

type Hosted = { readonly tell: () => void; readonly stop: () => void };

/**
 * Lets the notes of this tab follow and steer. They still do when another drawer takes the lesson's place: then the next step brings
 * the lesson back.
 */
export function hostNotes(session: Session, next: Steer, live?: LiveNotes): () => void {
  steer = next;
  if (hosted?.session !== session) {
    hosted?.stop();
    hosted = { session, ...host(session, live) };
  }
  // The lesson may be another one.
  hosted.tell();
  live?.publish();
  return () => {
    if (steer === next) steer = { ...next, onStep: () => setOpenDrawer({ drawer: 'lesson' }) };
  };
}

function host(session: Session, live: LiveNotes | undefined): Hosted {
  const channel = new BroadcastChannel(nameOf(getTabId()));
  const hall = new BroadcastChannel(HALL);
  const sayHere = () => hall.postMessage({ do: 'here', tab: getTabId() } satisfies InHall);
  hall.onmessage = ({ data }: MessageEvent<InHall>) => {
    if (data.do === 'who') sayHere();
  };
  let said = '';
  const tell = (isAsked: boolean) => {
    const told = toldOf(session, live);
    const text = JSON.stringify(told);
    if (text === said && !isAsked) return;
    said = text;
    channel.postMessage(told);
  };
  channel.onmessage = ({ data }: MessageEvent<Message>) => {
    switch (data.do) {
      case 'tell':
        return tell(true);
      case 'begin':
        channel.postMessage({ do: 'refuse' } satisfies Message);
        return tell(true);
      case 'refuse':
        renewTabId();
        hosted?.stop();
        hosted = { session, ...host(session, live) };
        return;
      case 'follow':
      case 'leave':
        return;
      default:
        obey(data, session, live);
    }
  };
  const leave = () => channel.postMessage({ do: 'leave' } satisfies Message);
  window.addEventListener('pagehide', leave);
  const stops = [subscribeToCardPosition, session.subscribe, live?.subscribe].map((subscribe) =>
    subscribe?.(() => tell(false)),
  );
  channel.postMessage({ do: 'begin' } satisfies Message);
  sayHere();
  tell(false);
  const stop = () => {
    window.removeEventListener('pagehide', leave);
    for (const stop of stops) stop?.();
    channel.close();
    hall.close();
  };
  return { tell: () => tell(false), stop };
}

/** Where the projected page is. */
export function toldOf(session: Session | undefined, live: LiveNotes | undefined): Told {
  const place = session && hosted?.session === session ? getCardPosition() : undefined;
  return {
    do: 'follow',
    place,
    own: place && steer?.own?.notesLink,
    run: session && runOf(session),
    room: live?.getState(),
  };
}

function runOf(session: Session): Run {
  const { opened, playing } = session.getState();
  const { answers = [] } = opened;
  const right = answers.find((answer) => answer.right);
  return {
    title: opened.title,
    isPlaying: playing,
    question: opened.question,
    // In a round, everybody answers their own card.
    answers: isRound(opened) ? [] : answers.map(({ text }) => text),
    answer: right && `${answers.indexOf(right) + 1}. ${right.text}`,
    because: right?.because,
  };
}

/** What the room may read of somebody's own lesson. */
export const linkForRoom = (): string | undefined => steer?.own?.link;

/** Does on the projected page what its notes ask for. */
export function obey(command: Command, session: Session | undefined, live: LiveNotes | undefined): void {
  if (command.do === 'playOrPause' && session) playOrPause(session);
  else if (command.do === 'step') steer?.onStep(command.by);
  else if (command.do === 'open') steer?.onOpen(command.what);
  else if (command.do === 'room') live?.execute(command.wish);
}

/** Follows the tab of this name. While that tab is gone, it follows another one that projects. */
export function followTab(id: string, onTold: (told: Told) => void): Following {
  const hall = new BroadcastChannel(HALL);
  let channel: BroadcastChannel | undefined;
  let isAlone = true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const ask = (command: Command) => channel?.postMessage(command);
  const seek = () => {
    clearTimeout(timer);
    timer = setTimeout(() => isAlone && hall.postMessage({ do: 'who' } satisfies InHall), BACK_MS);
  };
  const follow = (tab: string) => {
    channel?.close();
    channel = new BroadcastChannel(nameOf(tab));
    channel.onmessage = ({ data }: MessageEvent<Message>) => {
      if (data.do !== 'follow' && data.do !== 'leave') return;
      isAlone = data.do === 'leave';
      if (isAlone) seek();
      onTold(data);
    };
    ask({ do: 'tell' });
  };
  hall.onmessage = ({ data }: MessageEvent<InHall>) => {
    if (data.do !== 'here') return;
    // Their own tab goes before all others, however long its reload took.
    if (data.tab === id) isAlone = false;
    if (data.tab === id || isAlone) follow(data.tab);
  };
  follow(id);
  seek();
  const stop = () => {
    clearTimeout(timer);
    channel?.close();
    hall.close();
  };
  return { ask, stop };
}
