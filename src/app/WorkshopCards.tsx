import { useWorkshopPlaces, type WorkshopPlace } from '../state/workshopProgress.ts';
import { ChevronRightIcon, VisuallyHidden } from '../ui/index.ts';
import { type Workshop, workshops } from '../worlds/workshops.prepared.ts';
import { Card, CardGrid } from './Card.tsx';
import { to } from './route.ts';
import { Thumbnail } from './thumbnails/Thumbnail.tsx';
import styles from './WorkshopCards.module.css';

const NUMBER_WORDS = ['Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'];

export const WORKSHOPS_HEADING = `${NUMBER_WORDS[workshops.length - 2] ?? workshops.length} workshops`;

const durations = workshops.map(({ minutes }) => minutes);
const [minMinutes, maxMinutes] = [Math.min(...durations), Math.max(...durations)];

export const WORKSHOPS_NOTE = `30 to 50 minutes each alone, ${minMinutes === maxMinutes ? minMinutes : `${minMinutes} to ${maxMinutes}`} with a room`;

/** One card for each workshop. A workshop that the learner has begun opens where they left it. */
export function WorkshopCards() {
  const places = useWorkshopPlaces(workshops);
  return (
    <CardGrid>
      {workshops.map((workshop) => (
        <WorkshopCard key={workshop.lesson} workshop={workshop} place={places[workshop.lesson]} />
      ))}
    </CardGrid>
  );
}

function WorkshopCard({ workshop, place }: { readonly workshop: Workshop; readonly place: WorkshopPlace | undefined }) {
  const { lesson, number, title, subtitle, about, picture, stages } = workshop;
  const stageIndex = stages.findIndex(({ id }) => id === place?.stage);
  const stage = stages[stageIndex];
  const reachedCount = stageIndex + 1;
  return (
    <Card
      picture={<Thumbnail set="front" preset={picture} />}
      kicker={`${number} · ${title}`}
      title={
        <a href={to.lesson(lesson, place?.stage, place?.step)}>
          <VisuallyHidden>{`${stage ? 'Continue workshop' : 'Workshop'} ${number}, ${title}:`}</VisuallyHidden>{' '}
          {subtitle}
        </a>
      }
      text={about}
    >
      <p className={styles.status}>
        <span className={styles.action}>
          {stage ? `Continue: ${stage.title}` : 'Start'}
          <ChevronRightIcon size={14} />
        </span>
        {stage ? `${reachedCount} of ${stages.length}` : `${stages.length} stages`}
      </p>
      <div className={styles.bar} aria-hidden="true">
        {stages.map(({ id }, index) => (
          <span key={id} className={index < reachedCount ? styles.reached : undefined} />
        ))}
      </div>
    </Card>
  );
}
