import { createContext, useContext, useEffect, useMemo, useRef, useState } from 'react';
import type { Card, CardRun, Lesson, RunSheetRow, Stage } from '../../curriculum/lesson.ts';
import { lessonOf, lessonProblemOf } from '../../state/lessonOf.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { addressForNow } from '../../state/wholeAddress.ts';
import { Button, ChevronLeftIcon, ChevronRightIcon, lazyComponent, PauseIcon, PlayIcon } from '../../ui/index.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import { lessons } from '../../worlds/lessons.ts';
import { Author } from '../authoring/Author.tsx';
import { ownOnWall } from '../authoring/lessons/ofLink.ts';
import { CardBody, CardNotes, Deeper, whenOf } from '../lessons/parts/Cards.tsx';
import { runAt, useScenarioOf } from '../lessons/parts/cardRun.ts';
import { type CardParts, LessonRoom } from '../lessons/room.ts';
import { WithWords } from '../lessons/WithWords.tsx';
import { Board } from './Board.tsx';
import { besideCard, headingAt } from './cards.ts';
import { InRoom } from './InRoom.tsx';
import { NoLesson } from './NoLesson.tsx';
import styles from './NotesPage.module.css';
import type { Command, Follow, RoomNews, Run, Step, Told } from './notes.ts';
import { RemoteNotesContext } from './notesContext.ts';
import { begin, type CardPosition, cardIn, goTo, minutesGone, minutesLeft, placeIn, turnTo } from './place.ts';
import { followTab } from './remote.ts';
import { rowNow } from './rowNow.ts';
import { useNow } from './useNow.ts';
import { RoomContext, WrittenInRoom } from './WrittenInRoom.tsx';

const BadLink = lazyComponent('what is wrong with this link', () => import('../share/BadLink.tsx'));

/** Sets a run up on the projected page; undefined where nobody hears it. */
const OpenThere = createContext<((run: CardRun) => void) | undefined>(undefined);

function Open({ run }: { readonly run: CardRun }) {
  const open = useContext(OpenThere);
  const title = useScenarioOf(run)?.title;
  return (
    <Button className={styles.open} icon={<PlayIcon />} disabled={open === undefined} onClick={() => open?.(run)}>
      {run.label ?? title}
    </Button>
  );
}

/** What only the projected page can do stands here as a line that names it. */
const PARTS: CardParts = {
  Open,
  Ask: ({ ask: { label = 'What would have saved it?' } }) => <p>{label}</p>,
  Guess: WrittenInRoom,
  GuessAgain: ({ children }) => <p>{children}</p>,
  Exercise: ({ children }) => (
    <>
      <p>Everyone writes the rule.</p>
      {children}
    </>
  ),
  Attack: () => <p>A hundred runs attack the rule.</p>,
  Hundred: () => <p>A hundred runs with the chosen settings.</p>,
  Ladder: () => <p>A table of the strategies.</p>,
  Policies: () => <p>A table of the policies.</p>,
};

const ROOM = { notes: true, onOpen: () => {} };
const WITHOUT_NOTES = { ...ROOM, notes: false };

/** The facilitator's notes in a window of their own, or on the trainer's phone. They follow the projected page, and steer it. */
export default function NotesPage({ query }: { readonly query: URLSearchParams }) {
  const tab = query.get('tab');
  const remoteNotes = useContext(RemoteNotesContext);
  const follow = useMemo(
    () => remoteNotes ?? (tab === null ? undefined : (onTold: (told: Told) => void) => followTab(tab, onTold)),
    [remoteNotes, tab],
  );
  const problem = lessonProblemOf(query);
  const asked = lessonOf(query);
  if (problem === undefined && (asked !== undefined || follow !== undefined))
    return <Following follow={follow} first={asked && placeIn(asked.id, asked.stage)} />;
  return (
    <BadLink text={location.hash} problem={problem ?? { where: 'lesson', sentence: 'the link names no workshop' }} />
  );
}

function Following({
  follow,
  first,
}: {
  readonly follow: Follow | undefined;
  readonly first: CardPosition | undefined;
}) {
  const [place, setPlace] = useState(first);
  const [told, setTold] = useState<Told>();
  const ask = useRef<(command: Command) => void>(() => {});
  useEffect(() => {
    const following = follow?.((next) => {
      setTold(next);
      if (next.do === 'follow' && (next.place !== undefined || next.room !== undefined)) setPlace(next.place);
    });
    if (following) ask.current = following.ask;
    return following?.stop;
  }, [follow]);
  const { run, room, own } = told?.do === 'follow' ? told : {};
  const parts = { run, room, ask: (command: Command) => ask.current(command) };
  const lesson = lessons.find(({ id }) => id === place?.lesson) ?? (own === undefined ? undefined : ownOnWall(own));
  if (place === undefined || lesson === undefined) return <NoLesson {...parts} />;
  return <OfLesson {...parts} {...{ lesson, place, setPlace }} canFollow={follow !== undefined} />;
}

/** The notes of the card that is projected. */
function OfLesson({
  lesson,
  run,
  room,
  ask,
  place,
  setPlace,
  canFollow,
}: {
  readonly lesson: Lesson;
  readonly run: Run | undefined;
  readonly room: RoomNews | undefined;
  readonly ask: (command: Command) => void;
  readonly place: CardPosition;
  readonly setPlace: (place: CardPosition) => void;
  /** False on a device on which nobody projects. */
  readonly canFollow: boolean;
}) {
  const stage = lesson.stages.find(({ id }) => id === place.stage)!;
  const openThere = run && ((what: CardRun) => ask({ do: 'open', what }));
  return (
    <LessonRoom value={ROOM}>
      <OpenThere value={openThere}>
        <RoomContext value={room && { room, ask }}>
          <WithWords lesson={lesson} parts={PARTS}>
            {({ stages }) => {
              const { cards } = stages[stage.id];
              const at = Math.min(cardIn(place), cards.length - 1);
              const beside = besideCard(stages[stage.id], at);
              const stageBeside = (by: Step) => lesson.stages[lesson.stages.indexOf(stage) + by];
              const isEnd = (by: Step) => cards[at + by] === undefined && stageBeside(by) === undefined;
              const step = (by: Step) => {
                if (run) return ask({ do: 'step', by });
                const next = stageBeside(by);
                const nowMs = Date.now();
                if (cards[at + by]) setPlace(begin(turnTo(place, at + by), nowMs));
                else if (next) setPlace(begin(goTo(place, lesson.id, next.id, nowMs), nowMs));
              };
              return (
                <div className={styles.page}>
                  <Where lesson={lesson} stage={stage} place={place} card={`${at + 1} of ${cards.length}`} />
                  {run === undefined && <Alone isSecondWindow={canFollow} />}
                  <OnScreen key={`${stage.id} ${at}`} cards={cards} at={at} />
                  {cards[at + 1] && <Then key={`${stage.id} ${at + 1}`} cards={cards} at={at + 1} />}
                  {room && <InRoom {...{ room, run, ask }} />}
                  {room && <Board board={room.board} ask={ask} />}
                  {beside.notes.map((card) => (
                    <CardNotes key={card.notes} card={card} />
                  ))}
                  <Deeper more={beside.deeper} />
                  <RunSheet lesson={lesson} place={place} cards={cards} at={at} />
                  {run?.question && <Asked run={run} />}
                  {canFollow && (room || lesson.own === undefined) && <OtherDevice place={place} room={room} />}
                  <nav className={styles.remote} aria-label="Remote">
                    <Button
                      size="large"
                      icon={<ChevronLeftIcon />}
                      aria-label="Back"
                      disabled={isEnd(-1)}
                      onClick={() => step(-1)}
                    />
                    {run && (
                      <Button
                        size="large"
                        icon={run.isPlaying ? <PauseIcon /> : <PlayIcon />}
                        onClick={() => ask({ do: 'playOrPause' })}
                      >
                        {run.isPlaying ? 'Pause' : 'Play'}
                      </Button>
                    )}
                    <Button size="large" kind="primary" disabled={isEnd(1)} onClick={() => step(1)}>
                      {'Next '}
                      <ChevronRightIcon />
                    </Button>
                  </nav>
                </div>
              );
            }}
          </WithWords>
        </RoomContext>
      </OpenThere>
    </LessonRoom>
  );
}

function Where({
  lesson,
  stage,
  place,
  card,
}: {
  readonly lesson: Lesson;
  readonly stage: Stage;
  readonly place: CardPosition;
  readonly card: string;
}) {
  const nowMs = useNow();
  const left = minutesLeft(place, stage, nowMs);
  const total = lesson.stages.reduce((sum, { minutes }) => sum + minutes, 0);
  return (
    <header className={styles.head}>
      <h1>{`${stage.title} · ${card}`}</h1>
      {lesson.own && <Author by={lesson.own.by} />}
      {stage.minutes > 0 && <p>{left < 0 ? `${-left} min over` : `${left} min left`}</p>}
      <p className={styles.soft}>
        {place.sinceMs === undefined
          ? 'The clock starts with Next or Play.'
          : `Minute ${minutesGone(place, nowMs)}${total > 0 ? ` of ${total}` : ''}`}
      </p>
    </header>
  );
}

function Alone({ isSecondWindow }: { readonly isSecondWindow: boolean }) {
  return (
    <p role="status" className={styles.alone}>
      {isSecondWindow
        ? 'The projected page is closed, or shows no lesson. These notes follow it again as soon as it does.'
        : 'On this device the notes don’t follow the projected page, and have no remote for it. For that, open them on the computer that projects: press the line with the time left, then “Facilitator notes”.'}
    </p>
  );
}

type CardAt = { readonly cards: readonly Card[]; readonly at: number };

function OnScreen({ cards, at }: CardAt) {
  const card = cards[at]!;
  const heading = headingAt(cards, at);
  return (
    <section className={styles.card} aria-label="On the screen" aria-live="polite">
      {heading && <h2>{heading}</h2>}
      {card.waits && <p className={styles.soft}>{whenOf(card.waits)}</p>}
      <CardBody card={card} run={runAt(cards, at)} />
    </section>
  );
}

function Asked({ run }: { readonly run: Run }) {
  return (
    <section className={styles.asked} aria-label="The question on the stage">
      <p className={styles.soft}>{`On the stage: ${run.title}`}</p>
      <h2>{run.question}</h2>
      <p>
        <strong>{run.answer}</strong> {run.because}
      </p>
    </section>
  );
}

/** What *Next* will show: it may be an answer. */
function Then({ cards, at }: CardAt) {
  const card = cards[at]!;
  return (
    <div className={styles.then} inert>
      <strong>{card.waits ? whenOf(card.waits) : 'Next'}</strong>
      <LessonRoom value={WITHOUT_NOTES}>
        <div>
          <CardBody card={card} run={runAt(cards, at)} />
        </div>
      </LessonRoom>
    </div>
  );
}

/** What the plan has for the card that is shown. */
function RunSheet({
  lesson,
  place,
  cards,
  at,
}: {
  readonly lesson: Lesson;
  readonly place: CardPosition;
  readonly cards: readonly Card[];
  readonly at: number;
}) {
  const [rows, setRows] = useState<readonly RunSheetRow[]>([]);
  useEffect(() => {
    let isGone = false;
    lesson.loadRunSheet().then(
      ({ runSheet }) => !isGone && setRows(runSheet),
      // What could not be fetched is missing; the notes are here.
      () => {},
    );
    return () => {
      isGone = true;
    };
  }, [lesson]);
  const minute = minutesGone(place, useNow());
  const ofStage = rows.filter(({ stage }) => stage === place.stage);
  const now = rowNow(ofStage, cards, at, minute);
  if (now === undefined) return null;
  return (
    <section className={styles.sheet} aria-label="Run sheet">
      <p className={styles.soft}>{`Run sheet, minutes ${now.fromMinute} to ${now.fromMinute + now.minutes}`}</p>
      <p>{inWords(now)}</p>
      <a href={`#/run-sheet/${lesson.id}`} target="_blank" rel="noreferrer">
        The whole run sheet
      </a>
    </section>
  );
}

const inWords = ({ do: what, say, questions, slack }: RunSheetRow): string =>
  [
    what,
    say && `“${say}”`,
    questions && `${questions.length > 1 ? 'Questions' : 'Question'} ${questions.join(' and ')}.`,
    slack && `Short of time? ${slack}`,
  ]
    .filter(Boolean)
    .join(' ');

function OtherDevice({
  place: { lesson, stage },
  room,
}: {
  readonly place: CardPosition;
  readonly room: RoomNews | undefined;
}) {
  const [isOpen, setOpen] = useState(false);
  const live = useLiveSession();
  const isOnOtherDevice = useContext(RemoteNotesContext) !== undefined;
  if (isOnOtherDevice) return null;
  const address = room?.address ?? addressForNow(`#/notes?lesson=${lesson}&stage=${stage}`, live);
  return (
    <details className={styles.other} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{room ? 'On your own phone' : 'On another device'}</summary>
      <p>
        {room
          ? 'Scan this code: your phone shows these notes, and steers the wall. Show it to nobody, because whoever scans it can do that, too.'
          : 'Scan this code, or open the link. There the notes have no remote, and you turn their pages yourself.'}
      </p>
      {isOpen && <QrCode text={address} label="QR code of these notes" />}
      {room === undefined && <a href={address}>{address}</a>}
    </details>
  );
}
