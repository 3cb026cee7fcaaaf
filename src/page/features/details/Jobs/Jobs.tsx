import type { JobAction, JobLocation, ListedJob } from '#engine/simulation/metrics/jobLocations.ts';
import { getJobName, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { Button, formatDuration, Panel } from '../../../ui/index.ts';
import { AddressChip, ItemChip } from '../../session/parts/ItemChip.tsx';
import { PagedJobs } from '../../session/parts/PagedJobs.tsx';
import shared from '../../session/parts/shared.module.css';
import { useFrame, useSession, useSessionStore } from '../../session/useSession.ts';
import { useCanInjectFaults } from '../../stage/tools/toolStore.ts';
import styles from './Jobs.module.css';

/** The Jobs panel: the jobs at each location, as reported by the world's metrics. */
export function Jobs() {
  const frame = useFrame();
  const { view, atMicros } = frame;
  const world = useSession((state) => state.world);
  const jobs = getJobName(world, 'many');
  const locations = world.metrics.flatMap((metric) => metric.jobPlaces?.(view, frame.fold(metric.id)) ?? []);
  return (
    <Panel
      question={`Where are the ${jobs}?`}
      empty={locations.every(({ count }) => count === 0) && `There are no ${jobs} yet.`}
    >
      {locations.map((place) => (
        <LocationSection key={place.title} place={place} atMicros={atMicros} />
      ))}
    </Panel>
  );
}

function LocationSection({ place, atMicros }: { readonly place: JobLocation; readonly atMicros: number }) {
  const { title, count, actions = [] } = place;
  return (
    <section className={shared.section}>
      <h3 className={shared.head}>
        {title} <span className={shared.number}>{count}</span>
      </h3>
      {count > 0 && actions.length > 0 && (
        <p className={shared.buttons}>
          {actions.map((action) => (
            <ActionButton key={action.label} action={action} />
          ))}
        </p>
      )}
      <PagedJobs location={place}>
        {(jobs) => (
          <ul className={styles.jobs}>
            {jobs.map((job, k) => (
              // A job can be in the same location twice.
              <Job key={`${job.id} ${k}`} job={job} atMicros={atMicros} />
            ))}
          </ul>
        )}
      </PagedJobs>
    </section>
  );
}

function Job({ job, atMicros }: { readonly job: ListedJob; readonly atMicros: number }) {
  const world = useSession((state) => state.world);
  const { id, isPoison, who, words, backMicros, action } = job;
  const hasDetails = Boolean(who || words || backMicros);
  const remainingMicros = backMicros === undefined ? undefined : Math.max(0, backMicros - atMicros);
  return (
    <li className={styles.job} data-alone={hasDetails}>
      <ItemChip id={id} poison={isPoison} />
      {hasDetails && (
        <span className={styles.details}>
          {/* "went to" makes it clear that "back in" refers to the job, not the worker. */}
          {who !== undefined && remainingMicros !== undefined && 'went to '}
          {who !== undefined && <AddressChip address={who} />}
          {who !== undefined && remainingMicros !== undefined ? ', ' : ' '}
          {remainingMicros !== undefined &&
            `back in ${formatDuration(Math.round(remainingMicros / 100_000) * 100_000)} `}
          {words && withDisplayNames(world, words)}
        </span>
      )}
      {action && <ActionButton action={action} />}
    </li>
  );
}

function ActionButton({ action: { label, command } }: { readonly action: JobAction }) {
  const session = useSessionStore();
  if (!useCanInjectFaults()) return null;
  return (
    <Button size="small" onClick={() => session.getState().perform(command)}>
      {label}
    </Button>
  );
}
