import { useContext, useLayoutEffect, useRef, useState } from 'react';
import { TAKE_HOME_NOTES } from '#engine/curriculum/facilitating.ts';
import { type Lesson, PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import { findStep, getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { BREAK_MINUTES, getSchedule, type ScheduledStep } from '#engine/curriculum/schedule.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { isPlayed } from '#engine/curriculum/step.ts';
import { offersTakeHome } from '#engine/curriculum/takeHome.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { listProgramIds } from '#worlds/registry/programIds.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { getLiveUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { withPlan } from '../../state/route.ts';
import { Button, PauseIcon, PlayIcon } from '../../ui/index.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import { Byline } from '../authoring/Byline.tsx';
import { usePlan } from '../lessons/planContext.ts';
import { INTERLUDE_TITLES } from './interludes.ts';
import { LiveControls } from './LiveControls.tsx';
import { getMinutesSince, type LessonClock, moveClock, startClock } from './lessonClock.ts';
import styles from './NotesPage.module.css';
import { RemoteNotesContext } from './notesContext.ts';
import type { Interlude, NotesCommand, ProjectorState } from './notesProtocol.ts';
import { Remote } from './Remote.tsx';
import { Scoreboard } from './Scoreboard.tsx';
import { StepMarkup } from './StepMarkup.tsx';
import { StepNotes } from './StepNotes.tsx';
import { useNow } from './useNow.ts';

export type LessonNotesProps = {
  readonly lesson: Lesson;
  readonly content: WorkshopContent;
  /** Names the step. Without a projector, the notes move it themselves. */
  readonly clock: LessonClock;
  readonly setClock: (clock: LessonClock) => void;
  /** The stage to open if the clock names no step. */
  readonly stage: string | undefined;
  /** Undefined while no projector shows this lesson. */
  readonly projector: ProjectorState | undefined;
  readonly sendCommand: (command: NotesCommand) => void;
  /** False on a device that has no connection to a projector. */
  readonly canFollow: boolean;
};

/** The notes for the projector's step. */
export function LessonNotes(props: LessonNotesProps) {
  const { lesson, content, clock, setClock, stage, projector, sendCommand, canFollow } = props;
  const { run, room: liveStatus, interlude, place } = projector ?? {};
  const plan = usePlan();
  const path = getLessonPath(content);
  const { main, all } = path;
  const placed = findStep(path, clock.step) ?? main.find((step) => step.stage === stage) ?? main[0];
  const page = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step starts at its top.
  useLayoutEffect(() => {
    if (page.current) page.current.scrollTop = 0;
  }, [placed?.step.id, interlude]);
  if (placed === undefined) return null;
  const { step, detour } = placed;
  const schedule = getSchedule(main);
  const [previous, next] = [placed.previous ?? detour?.from, placed.next ?? detour?.from].map((id) =>
    all.get(id ?? ''),
  );
  function goTo(id: string): void {
    if (projector) return sendCommand({ do: 'goTo', step: id });
    // Notes without a projector don't know when the workshop began, so their clock starts at the step's planned minute.
    const plannedMs = (schedule[all.get(id)?.index ?? 0]?.fromMinute ?? 0) * 60_000;
    setClock(moveClock(startClock(clock, Date.now() - plannedMs), clock.lesson, id, Date.now()));
  }
  const programId = step.kind === 'program' ? step.program : listProgramIds(lesson.world)[0];
  const program = step.id === PLAYGROUND_STEP_ID ? undefined : programList.find(({ id }) => id === programId);
  const stages = getStages(path);
  const stageTitle = stages.length > 1 ? stages.find(({ id }) => id === placed.stage)?.title : 'Step';
  return (
    <div ref={page} className={styles.page}>
      <header className={styles.head}>
        <h1>{`${stageTitle} · ${detour ? 'optional' : `${placed.index + 1} of ${main.length}`}`}</h1>
        {lesson.own && <Byline by={lesson.own.by} />}
        <Timing clock={clock} placed={placed} schedule={schedule} />
      </header>
      {projector === undefined && <DisconnectedNotice isSecondWindow={canFollow} />}
      {interlude ? (
        <section className={styles.card} aria-label="On the screen" aria-live="polite">
          <h2>{INTERLUDE_TITLES[interlude]}</h2>
          <p>{INTERLUDE_NOTES[interlude]}</p>
        </section>
      ) : (
        <StepNotes
          key={step.id}
          step={step}
          run={run}
          liveStatus={liveStatus}
          sendCommand={sendCommand}
          phase={place?.phase}
          verdicts={content.verdicts}
        />
      )}
      {!detour && schedule[placed.index]?.isBeforeBreak && (
        <p>
          <strong>{`After this step, take a break of ${BREAK_MINUTES} minutes.`}</strong>
        </p>
      )}
      {offersTakeHome(main, step) && <StepMarkup step={step}>{TAKE_HOME_NOTES}</StepMarkup>}
      <nav className={styles.ways} aria-label="Other steps">
        {next && (
          <Button kind="plain" size="small" onClick={() => goTo(next.step.id)}>
            <span>
              Next step:{' '}
              <span dir="auto" lang={next.step.titleLang}>
                {next.step.title}
              </span>
            </span>
          </Button>
        )}
        {placed.links.map(({ label, step: id }) => (
          <Button key={id} kind="plain" size="small" onClick={() => goTo(id)}>
            {`Optional: ${label}`}
          </Button>
        ))}
      </nav>
      {liveStatus && <Scoreboard liveStatus={liveStatus} program={program} sendCommand={sendCommand} />}
      {liveStatus && (
        <LiveControls
          liveStatus={liveStatus}
          sendCommand={sendCommand}
          run={isPlayed(step) && !step.skipsBet ? run : undefined}
          offersVote={lesson.world === 'replicated-queue' && interlude !== 'vote'}
        />
      )}
      <details className={styles.other}>
        <summary>All steps</summary>
        <ol className={styles.rows}>
          {schedule.map(({ step: { id, title, titleLang, minutes }, index, fromMinute, toMinute }) => (
            <li key={id} aria-current={index === placed.index ? 'step' : undefined}>
              <Button kind="plain" size="small" onClick={() => goTo(id)}>
                <span dir="auto" lang={titleLang}>{`${index + 1}. ${title}`}</span>
              </Button>
              {minutes > 0 && <span className={styles.muted}>{`${fromMinute}–${toMinute}`}</span>}
            </li>
          ))}
        </ol>
      </details>
      {canFollow && (liveStatus || lesson.own === undefined) && (
        <OtherDeviceLink
          hash={withPlan(`#/notes?lesson=${lesson.id}&step=${step.id}`, plan)}
          address={liveStatus?.address}
        />
      )}
      {projector ? (
        <Remote buttons={projector.buttons} onPress={(button) => sendCommand({ do: 'press', button })}>
          {/* Before the run, the primary button starts it. */}
          {run && (place?.phase === 'run' || place?.phase === 'verdict' || interlude || !isPlayed(step)) && (
            <Button
              size="large"
              icon={run.isPlaying ? <PauseIcon /> : <PlayIcon />}
              aria-label={run.isPlaying ? 'Pause' : 'Play'}
              onClick={() => sendCommand({ do: 'playOrPause' })}
            />
          )}
        </Remote>
      ) : (
        <Remote
          buttons={{ primary: next && 'Next', back: previous && 'Previous step' }}
          onPress={(button) => goTo((button === 'primary' ? next : previous)!.step.id)}
        />
      )}
    </div>
  );
}

type TimingProps = {
  readonly clock: LessonClock;
  readonly placed: PlacedStep;
  readonly schedule: readonly ScheduledStep[];
};

/** Planned against actual minutes. A custom lesson has no plan. */
function Timing({ clock: { startedAtMs, stepSinceMs }, placed, schedule }: TimingProps) {
  const nowMs = useNow();
  if (startedAtMs === undefined) return <p className={styles.muted}>The clock starts when you move on.</p>;
  const minute = getMinutesSince(startedAtMs, nowMs);
  const total = schedule.at(-1)!.toMinute;
  if (total === 0) return <p>{`Minute ${minute}`}</p>;
  const { fromMinute } = schedule[placed.index]!;
  // The projector stays on its step during the break.
  const toMinute = schedule[placed.index + 1]?.fromMinute ?? total;
  const pace =
    minute > toMinute
      ? `${minute - toMinute} min late`
      : minute < fromMinute
        ? `${fromMinute - minute} min ahead`
        : 'on time';
  return (
    <>
      <p>{`Minute ${minute} of ${total}, ${pace}`}</p>
      <p className={styles.muted}>
        {`This step: ${getMinutesSince(stepSinceMs ?? nowMs, nowMs)} of ${placed.step.minutes} min`}
      </p>
    </>
  );
}

function DisconnectedNotice({ isSecondWindow }: { readonly isSecondWindow: boolean }) {
  return (
    <p role="status" className={styles.disconnected}>
      {isSecondWindow
        ? 'The projected page is closed or isn’t showing a workshop or lesson. Open one there, and these notes will follow it again.'
        : 'On this device, the notes don’t follow the projected page and can’t control it. If you need that, open them on the computer you’re projecting from: press the minutes above the step, then “Facilitator notes”.'}
    </p>
  );
}

const INTERLUDE_NOTES: { readonly [interlude in Interlude]: string } = {
  vote: 'Everyone who follows the screen sees which server they are. Start the run. If somebody doesn’t answer, press the answer on the screen.',
  program:
    'Let the room read the code. TypeScript runs only when you press “Run this code” on the screen. Then ask which process to kill, and when, and click it. C# can only play its author’s recording.',
  rule: 'The screen shows the rule beside its run, without its author’s name. Let the room read the rule and predict what will happen. Then run it.',
};

/** `address` opens the notes of a live session, with their remote. */
function OtherDeviceLink({ hash, address }: { readonly hash: string; readonly address: string | undefined }) {
  const [isOpen, setOpen] = useState(false);
  const live = useLiveSession();
  const isOnOtherDevice = useContext(RemoteNotesContext) !== undefined;
  if (isOnOtherDevice) return null;
  const url = address ?? getLiveUrl(hash, live);
  return (
    <details className={styles.other} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{address ? 'On your own phone' : 'On another device'}</summary>
      <p>
        {address
          ? 'Scan this code to read these notes and control the screen from your phone. Keep the code private, because anyone who scans it can do the same.'
          : 'Scan this code or open the link. On the other device, the notes can’t control the screen, and you turn their pages yourself.'}
      </p>
      {isOpen && <QrCode text={url} label="QR code of these notes" />}
      {address === undefined && <a href={url}>{url}</a>}
    </details>
  );
}
