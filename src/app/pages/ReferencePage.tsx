import { to } from '../route.ts';
import { type DescribedLink, LinkList } from './LinkList.tsx';
import page from './page.module.css';

export const CHECK_PAGE_LINK: DescribedLink = {
  href: to.check(),
  title: 'Check your configuration',
  about: 'Whether your Kafka, SQS or Kubernetes settings fail with your job times.',
};

const PAGES: readonly DescribedLink[] = [
  { href: to.failures(), title: 'Failures', about: 'Symptoms, error texts, fixes, and the code for your stack.' },
  {
    href: to.concepts,
    title: 'Concepts and patterns',
    about: 'What each term means, when it helps, when it doesn’t, and what it costs.',
  },
  {
    href: to.cloud,
    title: 'In the cloud',
    about: 'Which services at AWS, Azure and Google do the same, and where they differ.',
  },
  CHECK_PAGE_LINK,
  { href: to.csharp, title: 'For C# developers', about: 'Every fix as .NET code, and exercises in C#.' },
  {
    href: to.limits,
    title: 'What this does not model',
    about: 'What we left out, and what is different in a real service.',
  },
  { href: to.reading, title: 'Further reading', about: 'Books, papers and websites for the next step.' },
];

/** The index of the reference pages. */
export function ReferencePage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Reference</h1>
        <p className={page.lead}>
          Look up a term, or find out how the simulation compares with the systems at your work.
        </p>
      </header>
      <LinkList links={PAGES} />
    </article>
  );
}
