import type { PageId } from '#engine/failures/failureTexts.ts';
import { type FailureGroup, GROUP_TITLES } from '#engine/failures/groups.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { to } from '../../../state/route.ts';
import { ChevronDownIcon } from '../../../ui/index.ts';
import { useIsStaticPage } from '../../../ui/staticPage.ts';
import { failurePages, type Page } from '../../failurePages.prepared.ts';
import { MoreLink } from '../../MoreLink.tsx';
import page from '../page.module.css';
import styles from './FailureGroups.module.css';

/** The best-known failures of each group. They come first, and show while the group is folded. */
const FEATURED: { readonly [group in FailureGroup]: readonly PageId[] } = {
  lost: ['work-queue/ack-before-work', 'shared-state/dual-write', 'work-queue/retention-expiry'],
  twice: ['work-queue/visibility-too-short', 'work-queue/redelivery', 'work-queue/whole-batch-retry'],
  wrong: ['shared-state/lost-update', 'shared-state/replica-lag', 'streams/key-breaks-order'],
  failing: ['work-queue/dead-lettered-poison', 'shared-state/deadlock', 'work-queue/rate-limited'],
  stuck: ['streams/max-poll-exceeded', 'work-queue/poison-message', 'distribution/pending-pod'],
  backlog: ['streams/hot-partition', 'work-queue/backlog', 'work-queue/noisy-tenant'],
  slow: ['distribution/slow-backend', 'shared-state/lock-convoy', 'distribution/autoscaling-lag'],
  errors: ['shared-state/pool-exhausted', 'distribution/retry-storm', 'distribution/deregistration-race'],
  restarts: ['distribution/oom-killed', 'distribution/liveness-kills-busy', 'work-queue/sigterm-ignored'],
  leader: ['leader-election/split-brain', 'leader-election/false-failover', 'replicated-queue/no-quorum'],
};

type FailureGroupsProps = {
  readonly groups: readonly FailureGroup[];
  /** Lists only the pages that have an entry of this world. */
  readonly world: string | undefined;
};

/** The pages, grouped by what people observe. Only the app's full list is folded. */
export function FailureGroups({ groups, world }: FailureGroupsProps) {
  const isStatic = useIsStaticPage();
  const isFiltered = world !== undefined || groups.length === 1;
  const pages = failurePages.filter(({ worlds }) => world === undefined || worlds.includes(world));
  return (
    <>
      <div className={styles.groups}>
        {groups.map((group) => (
          <Group
            key={group}
            group={group}
            pages={pages.filter((other) => other.group === group)}
            isFolded={!isFiltered && !isStatic}
          />
        ))}
      </div>
      {isFiltered && (
        <p className={styles.all}>
          <MoreLink href={to.failures()}>All failures</MoreLink>
        </p>
      )}
    </>
  );
}

type GroupProps = { readonly group: FailureGroup; readonly pages: readonly Page[]; readonly isFolded: boolean };

function Group({ group, pages, isFolded }: GroupProps) {
  if (pages.length === 0) return null;
  const title = GROUP_TITLES[group];
  const featured = FEATURED[group].flatMap((id) => pages.filter((other) => other.id === id));
  const others = pages.filter((other) => !featured.includes(other)).toSorted((a, b) => a.title.localeCompare(b.title));
  return (
    <section id={group} className={styles.group} aria-label={title}>
      <h2>{title}</h2>
      <PageLinks pages={isFolded ? featured : [...featured, ...others]} />
      {isFolded && (
        <details>
          <summary className={page.link}>
            Show all
            <ChevronDownIcon size={16} />
          </summary>
          <PageLinks pages={others} />
        </details>
      )}
    </section>
  );
}

function PageLinks({ pages }: { readonly pages: readonly Page[] }) {
  return (
    <ul>
      {pages.map(({ id, title }) => (
        <li key={id}>
          <a className={page.plainLink} href={getPageAddress(id)}>
            {title}
          </a>
        </li>
      ))}
    </ul>
  );
}
