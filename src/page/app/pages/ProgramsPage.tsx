import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { type ProgramListing, programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { hasDraft, readPassedLevels } from '../../state/programProgress.ts';
import { to } from '../../state/route.ts';
import { useStored } from '../../state/storage.ts';
import { LinkButton } from '../../ui/index.ts';
import { Thumbnail } from '../thumbnails/Thumbnail.tsx';
import { ProgressBar } from './ProgressBar.tsx';
import page from './page.module.css';
import styles from './WorkshopsPage.module.css';
import { YourWork } from './YourWork.tsx';

/** The programs that a learner can write, with the levels passed in this browser. */
export function ProgramsPage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Build</h1>
        <p className={page.lead}>
          Write a whole process in JavaScript or TypeScript, watch it run and kill it. Each level adds a new kind of
          failure for your code to survive. Your code is saved in this browser. Start with a worker, or{' '}
          <a href={to.build('raft')}>write Raft yourself</a>.
        </p>
      </header>
      <ol className={styles.workshops}>
        {programList.map((program) => (
          <ProgramRow key={program.id} {...program} />
        ))}
      </ol>
      <YourWork />
    </article>
  );
}

function ProgramRow({ id, title, world, about, levels }: ProgramListing) {
  const passedIds = useStored(() => readPassedLevels(id));
  const hasCode = useStored(() => hasDraft(id));
  const passed = levels.map((level) => passedIds.includes(level.id));
  const passedCount = passed.filter(Boolean).length;
  const isBegun = hasCode || passedCount > 0;
  const action = isBegun ? 'Continue' : 'Start';
  const workshop = workshops.find((candidate) => candidate.world === world)!;
  return (
    <li className={styles.workshop}>
      <Thumbnail set="worlds" preset={workshop.picture} />
      <div className={styles.text}>
        <p className={page.label}>{PLAYGROUNDS[workshop.world].name}</p>
        <h2>{title}</h2>
        <p className={page.muted}>{about}</p>
      </div>
      <ProgressBar
        label={isBegun ? `${passedCount} of ${levels.length} levels passed` : `${levels.length} levels`}
        reached={passed}
      />
      <div className={styles.actions}>
        <LinkButton kind="primary" href={to.build(id)} aria-label={`${action}: ${title}`}>
          {action}
        </LinkButton>
      </div>
    </li>
  );
}
