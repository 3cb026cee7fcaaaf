import { reading } from '#engine/curriculum/reference/reading.ts';
import page from './page.module.css';
import styles from './ReadingPage.module.css';

/** Links to books, papers and websites. */
export default function ReadingPage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Further reading</h1>
        <p className={page.lead}>
          These links lead to other websites. Lockstep doesn’t contact those sites, and your browser only does when you
          open a link.
        </p>
      </header>
      <ul className={styles.list}>
        {reading.map((entry) => (
          <li key={entry.url} className={styles.entry}>
            <div>
              <a href={entry.url} rel="noreferrer" className={styles.title}>
                {entry.title}
              </a>
              {entry.by && <p className={page.muted}>{entry.by}</p>}
            </div>
            <p>{entry.why}</p>
          </li>
        ))}
      </ul>
    </article>
  );
}
