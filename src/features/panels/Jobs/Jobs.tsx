import type { JobAction, JobLocation, ListedJob } from '../../../simulation/metrics/jobLocations.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { Button, formatDuration, Panel } from '../../../ui/index.ts';
import { AddressChip, ItemChip } from '../parts/ItemChip.tsx';
import shared from '../parts/shared.module.css';
import { useFrame, useSession, useTheSession } from '../useSession.ts';
import styles from './Jobs.module.css';

/** Where are the jobs? Place by place along their way, as the world's measures name them. */
export function Jobs() {
  const frame = useFrame();
  const { view, atMicros } = frame;
  const world = useSession((state) => state.world);
  const places = world.measures.flatMap((measure) => measure.jobPlaces?.(view, frame.fold(measure.id)) ?? []);
  return (
    <Panel question="Where are the jobs?" empty={places.every(({ count }) => count === 0) && 'There are no jobs yet.'}>
      {places.map((place) => (
        <Place key={place.title} place={place} atMicros={atMicros} />
      ))}
    </Panel>
  );
}

function Place({ place, atMicros }: { readonly place: JobLocation; readonly atMicros: number }) {
  const { title, count, jobs, actions = [] } = place;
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
      <ul className={styles.jobs}>
        {jobs.map((job, k) => (
          // One job may lie in a place twice.
          <Job key={`${job.id} ${k}`} job={job} atMicros={atMicros} />
        ))}
      </ul>
      {count > jobs.length && <p className={shared.soft}>{`and ${count - jobs.length} more`}</p>}
    </section>
  );
}

function Job({ job, atMicros }: { readonly job: ListedJob; readonly atMicros: number }) {
  const world = useSession((state) => state.world);
  const { id, isPoison, who, words, backMicros, action } = job;
  const isTold = Boolean(who || words || backMicros);
  const leftMicros = backMicros === undefined ? undefined : Math.max(0, backMicros - atMicros);
  return (
    <li className={styles.job} data-alone={isTold}>
      <ItemChip id={id} poison={isPoison} />
      {isTold && (
        <span className={styles.words}>
          {/* The job comes back, not the worker. */}
          {who !== undefined && leftMicros !== undefined && 'went to '}
          {who !== undefined && <AddressChip address={who} />}
          {who !== undefined && leftMicros !== undefined ? ', ' : ' '}
          {leftMicros !== undefined && `back in ${formatDuration(Math.round(leftMicros / 100_000) * 100_000)} `}
          {words && withDisplayNames(world, words)}
        </span>
      )}
      {action && <ActionButton action={action} />}
    </li>
  );
}

function ActionButton({ action: { label, command } }: { readonly action: JobAction }) {
  const session = useTheSession();
  return (
    <Button size="small" onClick={() => session.getState().perform(command)}>
      {label}
    </Button>
  );
}

export default Jobs;
