import { PLAN_LENGTHS } from '#engine/curriculum/plan.ts';
import { TOUR_OF_WORLD } from '#worlds/registry/tours.ts';
import { type Workshop, workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { to } from '../../state/route.ts';
import { getResumeLink, useWorkshopPlaces, type WorkshopPlace } from '../../state/workshopProgress.ts';
import { LinkButton } from '../../ui/index.ts';
import { MoreLink } from '../MoreLink.tsx';
import { Thumbnail } from '../thumbnails/Thumbnail.tsx';
import { ProgressBar } from './ProgressBar.tsx';
import page from './page.module.css';
import { useScrollToSection } from './useScrollToSection.ts';
import styles from './WorkshopsPage.module.css';
import { YourLessons } from './YourLessons.tsx';
import { YourStories } from './YourStories.tsx';
import { YourWork } from './YourWork.tsx';

/** The workshops, and the work saved in this browser. `section=` scrolls to one of its parts. */
export function WorkshopsPage({ query }: { readonly query: URLSearchParams }) {
  const places = useWorkshopPlaces(workshops);
  useScrollToSection(query);
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Workshops</h1>
        <p className={page.lead}>
          {`Break a system, then write the code that fixes it. In Workshops 1 to 4, you build a whole program. On your own, we estimate 55 to 70 minutes for each of those, and 30 to 40 for the others. With a group, allow ${PLAN_LENGTHS[0]}. This browser remembers where you left off. If you only have a few minutes, take the tour.`}
        </p>
        <MoreLink href={to.trainers}>For trainers: lead a workshop</MoreLink>
      </header>
      <ol className={styles.workshops}>
        {workshops.map((workshop) => (
          <WorkshopRow key={workshop.lesson} workshop={workshop} place={places[workshop.lesson]} />
        ))}
      </ol>
      <YourWork />
      <YourStories />
      <YourLessons />
    </article>
  );
}

/** A workshop that the learner has begun opens where they left it. */
function WorkshopRow({ workshop, place }: { readonly workshop: Workshop; readonly place: WorkshopPlace | undefined }) {
  const { lesson, world, number, title, subtitle, about, picture, stages } = workshop;
  const reachedCount = stages.findIndex(({ id }) => id === place?.stage) + 1;
  const stage = stages[reachedCount - 1];
  const action = stage ? 'Continue' : 'Start';
  const progress = stage ? `${stage.title}, stage ${reachedCount} of ${stages.length}` : `${stages.length} stages`;
  return (
    <li className={styles.workshop}>
      <Thumbnail set="worlds" preset={picture} />
      <div className={styles.text}>
        <p className={page.label}>{`Workshop ${number} · ${title}`}</p>
        <h2>{subtitle}</h2>
        <p className={page.muted}>{about}</p>
        {place?.plan?.steps && (
          <p className={page.muted}>
            You’re following a plan with selected steps.{' '}
            <a
              href={to.lesson(lesson, '', '', { language: place.plan.language })}
              aria-label={`All steps of Workshop ${number}`}
            >
              All steps
            </a>
          </p>
        )}
      </div>
      <ProgressBar
        label={place?.isFinished ? 'Finished' : progress}
        reached={stages.map((_, index) => place?.isFinished || index < reachedCount)}
      />
      <div className={styles.actions}>
        <LinkButton kind="primary" href={getResumeLink(workshop, place)} aria-label={`${action} Workshop ${number}`}>
          {action}
        </LinkButton>
        <a
          className={page.link}
          href={to.tour(TOUR_OF_WORLD[world].name)}
          aria-label={`${TOUR_OF_WORLD[world].minutes}-minute tour: ${title}`}
        >
          {TOUR_OF_WORLD[world].minutes}-minute tour
        </a>
      </div>
    </li>
  );
}
