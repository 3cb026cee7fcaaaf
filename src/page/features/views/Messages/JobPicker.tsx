import { useStore } from 'zustand';
import { capitalize } from '#common/utils/text.ts';
import { getJobName } from '#engine/simulation/scenarios/names.ts';
import { Button } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import type { JobFocus } from './jobFocus.ts';
import styles from './Messages.module.css';

/** Names the job whose path is in front, steps to another, or shows all alike. */
export function JobPicker({ focus }: { readonly focus: JobFocus }) {
  const world = useSession((state) => state.world);
  const jobId = useStore(focus.store, (state) => (state.isOn ? state.jobId : undefined));
  const hasJobs = useStore(focus.store, (state) => state.jobId !== undefined);
  const [job, jobs] = [getJobName(world), getJobName(world, 'many')];
  const common = { kind: 'plain', size: 'small', disabled: !hasJobs } as const;
  return (
    <fieldset
      className={styles.jobPicker}
      aria-label={`The highlighted ${job}`}
      // The diagram would capture the pointer, and so swallow the click.
      onPointerDown={(event) => event.stopPropagation()}
    >
      <Button {...common} aria-label={`Previous ${job}`} onClick={() => focus.step(-1)}>
        ←
      </Button>
      <Button
        {...common}
        className={styles.jobToggle}
        pressed={jobId !== undefined}
        title={jobId === undefined ? `Follow one ${job}` : `Show all ${jobs}`}
        onClick={focus.toggle}
      >
        {jobId === undefined ? `All ${jobs}` : `${capitalize(job)} ${jobId}`}
      </Button>
      <Button {...common} aria-label={`Next ${job}`} onClick={() => focus.step(1)}>
        →
      </Button>
    </fieldset>
  );
}
