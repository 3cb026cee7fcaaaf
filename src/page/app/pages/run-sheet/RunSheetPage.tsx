import { Fragment, useState } from 'react';
import {
  findDotnetSdk,
  getCommonContingencies,
  getOfflineTips,
  getPreparationSteps,
  RECOVERY_TIPS,
  TAKE_HOME_NOTES,
} from '#engine/curriculum/facilitating.ts';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { findUnknownLanguage, parsePlan } from '#engine/curriculum/plan.ts';
import { listPlanProblems } from '#engine/curriculum/planNotices.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { getRoomNotes, type RoomKind } from '#engine/curriculum/roomKind.ts';
import { BREAK_MINUTES, getSchedule, type ScheduledStep } from '#engine/curriculum/schedule.ts';
import { offersTakeHome } from '#engine/curriculum/takeHome.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { TOUR_OF_WORLD } from '#worlds/registry/tours.ts';
import { getLessonSteps } from '../../../features/lessons/lessonSteps.ts';
import { InlineMarkup } from '../../../features/lessons/parts/LessonMarkup.tsx';
import { PlanContext, usePlan } from '../../../features/lessons/planContext.ts';
import { useAnswerKey } from '../../../features/presenter/answerKey.tsx';
import { StepMarkup } from '../../../features/presenter/StepMarkup.tsx';
import { LessonQrDialog } from '../../../features/share/LessonQrDialog.tsx';
import { getPermanentUrl, isServedLive } from '../../../state/absoluteUrl.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { to, withPlan } from '../../../state/route.ts';
import { getPlanLink } from '../../../state/workshopAddress.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { Button, cx, Lazy, LinkButton, Segmented, UpdateGate } from '../../../ui/index.ts';
import page from '../page.module.css';
import { PlanEditor } from './PlanEditor.tsx';
import styles from './RunSheetPage.module.css';
import { SetupMessage } from './SetupMessage.tsx';

type RunSheetPageProps = { readonly id: string | undefined; readonly query: URLSearchParams };
type SheetProps = { readonly lesson: Lesson; readonly query: URLSearchParams };
type ScheduleProps = { readonly lesson: Lesson; readonly room: RoomKind };

/** A trainer may print the sheet from a hosted page, and lead live. */
const ROOM_OPTIONS = [
  { value: 'hosted', label: 'A hosted page' },
  { value: 'live', label: 'The live server' },
] as const;

/** The facilitator's printable run sheet, generated from the steps of the plan that the URL names. */
export default function RunSheetPage({ id, query }: RunSheetPageProps) {
  const { language } = parsePlan(query);
  const lesson = id === undefined ? lessons[0] : lessons.find((item) => item.id === id);
  const sheet = (
    <article className={cx(page.page, styles.paper)}>
      <header>
        <nav className={styles.workshops} aria-label="Workshops">
          {lessons.map((item) => (
            <a
              key={item.id}
              href={to.runSheet(item.id, { language })}
              aria-current={item === lesson ? 'page' : undefined}
            >
              {`Workshop ${item.number}`}
            </a>
          ))}
        </nav>
        <h1 className={page.title}>
          {lesson ? `Workshop ${lesson.number}. ${lesson.title}` : 'There is no such workshop'}
        </h1>
      </header>
      {lesson ? (
        <LazySheet key={lesson.id} lesson={lesson} query={query} />
      ) : (
        <p role="alert">{`The link names “${id}”.`}</p>
      )}
    </article>
  );
  return lesson ? sheet : <UpdateGate>{sheet}</UpdateGate>;
}

function LazySheet({ lesson, query }: SheetProps) {
  return (
    <Lazy name={`the run sheet of Workshop ${lesson.number}`} module={getLessonSteps(lesson)}>
      {(content) => <Sheet lesson={lesson} query={query} whole={content} />}
    </Lazy>
  );
}

function Sheet({ lesson, query, whole }: SheetProps & { readonly whole: WorkshopContent }) {
  const [room, setRoom] = useState<RoomKind>(isServedLive() ? 'live' : 'hosted');
  const resolved = resolvePlan(whole, parsePlan(query));
  const { content, plan } = resolved;
  const { main } = getLessonPath(content);
  const steps = main.map(({ step }) => step);
  const dotnetSdk = plan.language === 'csharp' ? findDotnetSdk(steps) : undefined;
  return (
    <PlanContext value={plan}>
      <PlanEditor
        whole={whole}
        resolved={resolved}
        problems={listPlanProblems(resolved, findUnknownLanguage(query))}
        onChange={(next) => location.replace(to.runSheet(lesson.id, next))}
      />
      <PlanActions lesson={lesson} />
      <TourOffer lesson={lesson} />
      {dotnetSdk && <SetupMessage lesson={lesson} dotnetSdk={dotnetSdk} />}
      <section>
        <h2 className={page.heading}>Before you begin</h2>
        <div className={styles.screenOnly}>
          <Segmented label="You lead with" value={room} options={ROOM_OPTIONS} onChange={setRoom} />
        </div>
        <List items={getPreparationSteps(steps, plan, room)} />
      </section>
      <ScheduleTable lesson={lesson} room={room} steps={main} />
      <div className={styles.behind}>
        <section>
          <h2 className={page.heading}>When this happens</h2>
          <dl className={styles.happenings}>
            {[...content.contingencies, ...getCommonContingencies(steps, room)].map((item) => (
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
          <List items={getOfflineTips(steps)} />
          <h2 className={page.heading}>If the laptop or the tab fails</h2>
          <List items={RECOVERY_TIPS[room]} />
        </section>
      </div>
    </PlanContext>
  );
}

function TourOffer({ lesson }: { readonly lesson: Lesson }) {
  const { name, title, minutes } = getForWorld(TOUR_OF_WORLD, lesson.world);
  return (
    <p className={styles.screenOnly}>
      If you only have {minutes} minutes, show the tour <a href={`${to.tour(name)}?theme=projector`}>{title}</a>{' '}
      instead. A clicker gets through it. Don’t show it before this workshop, because it gives away the bets.
    </p>
  );
}

/** Outside a live session, the screen opens in one named window, so that the run sheet stays open. */
function useProjectorLink(): { readonly target: string | undefined } | undefined {
  const live = useLiveSession();
  // A live server has one projector. Any other window would open as a participant, or take the projector's place.
  if (live === undefined && isServedLive()) return undefined;
  return { target: live ? undefined : 'lockstep-wall' };
}

function PlanActions({ lesson }: { readonly lesson: Lesson }) {
  const plan = usePlan();
  const live = useLiveSession();
  const projectorLink = useProjectorLink();
  const [isQrOpen, setQrOpen] = useState(false);
  return (
    <div className={cx(page.row, styles.screenOnly)}>
      {projectorLink && (
        <LinkButton
          kind="primary"
          href={withPlan(`${to.lesson(lesson.id)}?theme=projector&join=1`, plan)}
          {...projectorLink}
        >
          Open on the screen
        </LinkButton>
      )}
      <CopyButton text={getPermanentUrl(getPlanLink({ id: lesson.id, plan }), live)}>Copy the plan’s link</CopyButton>
      <Button onClick={() => setQrOpen(true)}>QR code for the room</Button>
      <Button onClick={() => window.print()}>Print</Button>
      {isQrOpen && <LessonQrDialog lesson={lesson} onClose={() => setQrOpen(false)} />}
    </div>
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

function ScheduleTable({ lesson, room, steps }: ScheduleProps & { readonly steps: readonly PlacedStep[] }) {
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
            <StepRow lesson={lesson} room={room} row={row} hasTakeHome={offersTakeHome(steps, row.step)} />
            {row.isBeforeBreak && (
              <tr>
                <th scope="row">{`${row.toMinute}–${row.toMinute + BREAK_MINUTES}`}</th>
                <td colSpan={2}>
                  <strong>Break.</strong> Leave the screen as it is.
                  {room === 'live' && ' Phones that have been locked rejoin automatically.'}
                </td>
              </tr>
            )}
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

type StepRowProps = ScheduleProps & { readonly row: ScheduledStep; readonly hasTakeHome: boolean };

function StepRow({ lesson, room, row, hasTakeHome }: StepRowProps) {
  const { step, fromMinute, toMinute } = row;
  const key = useAnswerKey(step);
  const { notes, ifRunningLate } = getRoomNotes(step, room);
  return (
    <tr>
      <th scope="row">{`${fromMinute}–${toMinute}`}</th>
      <td data-head="On the screen">
        <StepLink lesson={lesson} placed={row} />
      </td>
      <td data-head={key || notes || ifRunningLate || hasTakeHome ? 'Notes' : undefined}>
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
        <StepMarkup step={step}>{notes}</StepMarkup>
        <StepMarkup step={step}>{ifRunningLate && `**Running late?** ${ifRunningLate}`}</StepMarkup>
        {hasTakeHome && <StepMarkup step={step}>{TAKE_HOME_NOTES}</StepMarkup>}
      </td>
    </tr>
  );
}

function StepLink({ lesson, placed }: { readonly lesson: Lesson; readonly placed: PlacedStep }) {
  const plan = usePlan();
  const projectorLink = useProjectorLink();
  const { step, stage, index } = placed;
  const label = `${index + 1}. ${step.title}`;
  if (projectorLink === undefined) return label;
  return (
    <a href={to.lesson(lesson.id, stage, step.id, plan)} {...projectorLink}>
      {label}
    </a>
  );
}
