import { getPageAddress } from '#engine/failures/pageId.ts';
import { FAILURES as CHECKED_FAILURES } from '#tools/config-check/failures.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { to } from '../../../state/route.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { LinkButton, PlayIcon } from '../../../ui/index.ts';
import { useIsStaticPage } from '../../../ui/staticPage.ts';
import type { Page, PageRun } from '../../failurePages.prepared.ts';
import { Thumbnail } from '../../thumbnails/Thumbnail.tsx';
import { CHECK_LINK, type DescribedLink } from '../../toolLinks.ts';
import page from '../page.module.css';
import styles from './FailureSide.module.css';
import { SideLinks } from './SideLinks.tsx';

/** The ways out of a failure's page: its run, the tools and the workshop, and the concepts. */
export function FailureSide({ failure }: { readonly failure: Page }) {
  const { id, run, concepts } = failure;
  const isStatic = useIsStaticPage();
  return (
    <div className={styles.side}>
      <section className={styles.run} aria-label="See it happen">
        {run.showsFailure ? <Example {...run} /> : <NearestScenario {...run} />}
      </section>
      <SideLinks title="Go further" links={getFurtherLinks(failure)} />
      {concepts.length > 0 && (
        <nav className={styles.concepts} aria-label="The ideas behind it">
          <h2 className={page.label}>The ideas behind it</h2>
          {concepts.map((concept) => (
            <a key={concept.id} className={page.link} href={to.concept(concept.id)}>
              {concept.name}
            </a>
          ))}
        </nav>
      )}
      {!isStatic && <CopyButton text={new URL(getPageAddress(id), location.href).href}>Copy the link</CopyButton>}
    </div>
  );
}

function Example({ href, scenario }: PageRun) {
  return (
    <>
      {scenario && <Thumbnail set="failures" preset={scenario.preset} />}
      <p className={page.muted}>
        {scenario?.question ?? 'Watch a small case of this failure, then press “Why?” to see what helps.'}
      </p>
      <LinkButton kind="primary" size="large" icon={<PlayIcon />} href={href}>
        See it happen
      </LinkButton>
    </>
  );
}

function NearestScenario({ href, scenario }: PageRun) {
  return (
    <p>
      Lockstep doesn’t simulate this. The nearest scenario is <a href={href}>{scenario!.title}</a>.
    </p>
  );
}

function getFurtherLinks({ id, worlds: [ownWorld] }: Page): readonly DescribedLink[] {
  const isChecked = Object.values(CHECKED_FAILURES).some(({ pageId }) => pageId === id);
  const { lesson, number, title, about } = workshops.find(({ world }) => world === ownWorld)!;
  const workshop = { href: to.lesson(lesson), title: `Workshop ${number}: ${title}`, about };
  return isChecked ? [CHECK_LINK, workshop] : [workshop];
}
