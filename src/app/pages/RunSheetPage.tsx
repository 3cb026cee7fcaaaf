import { Fragment, useState } from 'react';
import { commonContingencies, offlineTips, preparationSteps, recoveryTips } from '../../curriculum/facilitating.ts';
import type { Lesson } from '../../curriculum/lesson.ts';
import { getLessonPath, type PlacedStep } from '../../curriculum/lessonPath.ts';
import { BREAK_MINUTES, getSchedule, type ScheduledStep } from '../../curriculum/schedule.ts';
import type { WorkshopContent } from '../../curriculum/workshop.ts';
import { getLessonSteps } from '../../features/lessons/lessonSteps.ts';
import { InlineMarkup } from '../../features/lessons/parts/LessonMarkup.tsx';
import { useAnswerKey } from '../../features/presenter/answerKey.tsx';
import { StepMarkup } from '../../features/presenter/StepMarkup.tsx';
import { LessonQrDialog } from '../../features/share/LessonQrDialog.tsx';
import { isServedLive } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { Button, cx, Lazy, UpdateGate } from '../../ui/index.ts';
import { lessons } from '../../worlds/registry/lessons.ts';
import page from './page.module.css';
import styles from './RunSheetPage.module.css';

/** The facilitator's printable run sheet, generated from a workshop's steps. */
export default function RunSheetPage({ id }: { readonly id: string | undefined }) {
  const lesson = id === undefined ? lessons[0] : lessons.find((item) => item.id === id);
  const sheet = (
    <article className={cx(page.page, styles.paper)}>
      <header>
        <nav className={styles.workshops} aria-label="Workshops">
          {lessons.map((item) => (
            <a key={item.id} href={`#/run-sheet/${item.id}`} aria-current={item === lesson ? 'page' : undefined}>
              {`Workshop ${item.number}`}
            </a>
          ))}
          {lesson && <QrCodeButton lesson={lesson} />}
          {lesson && (
            <Button size="small" onClick={() => window.print()}>
              Print
            </Button>
          )}
        </nav>
        <h1 className={page.title}>
          {lesson ? `Workshop ${lesson.number}. ${lesson.title}` : 'There is no such workshop'}
        </h1>
      </header>
      {lesson ? <LazySheet key={lesson.id} lesson={lesson} /> : <p role="alert">{`The link names “${id}”.`}</p>}
    </article>
  );
  return lesson ? sheet : <UpdateGate>{sheet}</UpdateGate>;
}

function LazySheet({ lesson }: { readonly lesson: Lesson }) {
  return (
    <Lazy name={`the run sheet of Workshop ${lesson.number}`} module={getLessonSteps(lesson)}>
      {(content) => <Sheet lesson={lesson} content={content} />}
    </Lazy>
  );
}

function Sheet({ lesson, content }: { readonly lesson: Lesson; readonly content: WorkshopContent }) {
  const { main, all } = getLessonPath(content);
  return (
    <>
      <section>
        <h2 className={page.heading}>Before you begin</h2>
        <List items={preparationSteps} />
      </section>
      <ScheduleTable lesson={lesson} steps={main} />
      <div className={styles.behind}>
        <section>
          <h2 className={page.heading}>When this happens</h2>
          <dl className={styles.happenings}>
            {[...content.contingencies, ...commonContingencies].map((item) => (
              <div key={item.when}>
                <dt>{item.when}</dt>
                <dd>
                  <InlineMarkup>{item.then}</InlineMarkup>
                </dd>
              </div>
            ))}
          </dl>
        </section>
        <section>
          <h2 className={page.heading}>Without a network</h2>
          <List items={offlineTips} />
          <h2 className={page.heading}>If the laptop or the tab fails</h2>
          <List items={recoveryTips} />
        </section>
      </div>
      <section className={styles.short}>
        <h2 className={page.heading}>Only 20 minutes</h2>
        <p className={styles.hint}>
          Choose these from the step menu, or under “All steps” in your notes. End with “Keep this workshop”.
        </p>
        <ul className={styles.list}>
          {getSchedule(content.shortPlans![20].map((id) => all.get(id)!)).map((row) => (
            <li key={row.step.id}>
              <StepLink lesson={lesson} placed={row} />
              {` (minutes ${row.fromMinute}–${row.toMinute})`}
            </li>
          ))}
        </ul>
      </section>
    </>
  );
}

function QrCodeButton({ lesson }: { readonly lesson: Lesson }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button size="small" onClick={() => setOpen(true)}>
        QR code for the room
      </Button>
      {isOpen && <LessonQrDialog lesson={lesson} onClose={() => setOpen(false)} />}
    </>
  );
}

function List({ items }: { readonly items: readonly string[] }) {
  return (
    <ul className={styles.list}>
      {items.map((item) => (
        <li key={item}>{item}</li>
      ))}
    </ul>
  );
}

function ScheduleTable({ lesson, steps }: { readonly lesson: Lesson; readonly steps: readonly PlacedStep[] }) {
  return (
    <table className={cx(page.table, styles.rows)}>
      <thead>
        <tr>
          <th scope="col">Minutes</th>
          <th scope="col">On the screen</th>
          <th scope="col">Notes</th>
        </tr>
      </thead>
      <tbody>
        {getSchedule(steps).map((row) => (
          <Fragment key={row.step.id}>
            <StepRow lesson={lesson} row={row} />
            {row.isBeforeBreak && (
              <tr>
                <th scope="row">{`${row.toMinute}–${row.toMinute + BREAK_MINUTES}`}</th>
                <td colSpan={2}>
                  <strong>Break.</strong> Leave the screen as it is. Phones that have been locked rejoin automatically.
                </td>
              </tr>
            )}
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

function StepRow({ lesson, row }: { readonly lesson: Lesson; readonly row: ScheduledStep }) {
  const { step, fromMinute, toMinute } = row;
  const key = useAnswerKey(step);
  return (
    <tr>
      <th scope="row">{`${fromMinute}–${toMinute}`}</th>
      <td data-head="On the screen">
        <StepLink lesson={lesson} placed={row} />
      </td>
      <td data-head={key || step.notes || step.ifRunningLate ? 'Notes' : undefined}>
        {step.kind === 'run' && step.goal && <StepMarkup step={step}>{step.say}</StepMarkup>}
        {key && (
          <p>
            <strong>{key.question}</strong>
          </p>
        )}
        {key?.answer && (
          <div className={styles.answer}>
            <span className={styles.label}>{key.label}</span>
            <div>{key.answer}</div>
          </div>
        )}
        <StepMarkup step={step}>{step.notes}</StepMarkup>
        <StepMarkup step={step}>{step.ifRunningLate && `**Running late?** ${step.ifRunningLate}`}</StepMarkup>
      </td>
    </tr>
  );
}

/** Outside a live session, all steps open in one named window, so that the run sheet stays open. */
function StepLink({ lesson, placed }: { readonly lesson: Lesson; readonly placed: PlacedStep }) {
  const live = useLiveSession();
  const { step, stage, index, detour } = placed;
  const label = `${detour ? 'Optional:' : `${index + 1}.`} ${step.title}`;
  // A live server has one wall. Any other window would open as a participant, or take the wall's place.
  if (live === undefined && isServedLive()) return label;
  return (
    <a href={`#/learn/${lesson.id}?stage=${stage}&step=${step.id}`} target={live ? undefined : 'lockstep-wall'}>
      {label}
    </a>
  );
}
