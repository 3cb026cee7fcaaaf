import { FAILURE_GROUPS } from '#engine/failures/groups.ts';
import { to } from '../../state/route.ts';
import page from '../pages/page.module.css';
import { FailureGroups } from '../pages/troubleshoot/FailureGroups.tsx';

export const INDEX_DESCRIPTION =
  'Failures of queues, load balancers, leader election, streams and databases: how to confirm each one, and how to fix it.';

/** The list of all failures. The search needs the app, so it is a link. */
export function StaticIndex() {
  return (
    <article className={page.page}>
      <header className={page.prose}>
        <h1 className={page.title}>Troubleshoot</h1>
        <p className={page.lead}>
          {INDEX_DESCRIPTION} Browse by what you observe, or <a href={to.search()}>search for an error</a>.
        </p>
      </header>
      <FailureGroups groups={FAILURE_GROUPS} world={undefined} />
    </article>
  );
}
