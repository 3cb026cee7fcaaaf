import { capitalize } from '#common/utils/text.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { JobAction, JobLocation, ListedJob } from '#engine/simulation/metrics/jobLocations.ts';
import { getJobName, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { Frame } from '#runs/playback/types.ts';
import { findPlaygroundBase } from '../../state/worldModules.ts';
import { Button } from '../../ui/index.ts';
import { performAtPlayhead } from '../session/actions.ts';
import { ItemChip } from '../session/parts/ItemChip.tsx';
import { PagedJobs } from '../session/parts/PagedJobs.tsx';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { useCanInjectFaults } from '../stage/tools/toolStore.ts';
import styles from './QueueList.module.css';

/** What a queue or the dead-letter queue holds. Undefined for any other process. */
export function findQueueContents(world: World, frame: Frame, address: Address): readonly JobLocation[] | undefined {
  const queues = findPlaygroundBase(world.id)?.queues;
  const kind = frame.view.process(address)?.kind;
  return kind !== undefined && queues?.kinds.includes(kind) ? queues.list(address, frame) : undefined;
}

/** The jobs in a queue, with why they are there and what the user can do with them. */
export function QueueList({ contents }: { readonly contents: readonly JobLocation[] }) {
  const filled = contents.filter(({ count }) => count > 0);
  if (filled.length === 0) return <p className={styles.note}>It is empty.</p>;
  return filled.map(({ title, count, jobs }) => (
    <section key={title} aria-label={title}>
      {contents.length > 1 && <h3 className={styles.title}>{`${title}: ${count}`}</h3>}
      <PagedJobs location={{ count, jobs }}>
        {(shown) => (
          <ul className={styles.jobs}>
            {withKeys(shown).map(({ key, job }) => (
              <Job key={key} job={job} />
            ))}
          </ul>
        )}
      </PagedJobs>
    </section>
  ));
}

/** A job can be in a queue twice. The rows keep their keys when an earlier one leaves. */
function withKeys(jobs: readonly ListedJob[]) {
  const copies = new Map<number, number>();
  return jobs.map((job) => {
    copies.set(job.id, (copies.get(job.id) ?? 0) + 1);
    return { key: `${job.id} ${copies.get(job.id)}`, job };
  });
}

function Job({ job: { id, isPoison, who, words, action } }: { readonly job: ListedJob }) {
  const world = useSession((state) => state.world);
  const noun = getJobName(world);
  const details = [...(who === undefined ? [] : [`went to ${who}`]), ...(words?.split('; ') ?? [])];
  const [first, ...rest] = details.map((detail) => withDisplayNames(world, detail));
  return (
    <li className={styles.job} data-has-details={first !== undefined}>
      <ItemChip id={id} poison={isPoison} />
      {first !== undefined && (
        <span className={styles.details}>
          {capitalize(first)} <small>{rest.join(', ')}</small>
        </span>
      )}
      {action && <ActionButton action={action} name={`${action.label} ${noun} ${id}`} />}
    </li>
  );
}

function ActionButton({ action, name }: { readonly action: JobAction; readonly name: string }) {
  const session = useSessionStore();
  if (!useCanInjectFaults()) return null;
  return (
    <Button size="small" aria-label={name} onClick={() => performAtPlayhead(session, action.command)}>
      {action.label}
    </Button>
  );
}
