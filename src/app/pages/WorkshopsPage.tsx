import { WORKSHOPS_HEADING, WORKSHOPS_NOTE, WorkshopCards } from '../WorkshopCards.tsx';
import { YourLessons } from '../YourLessons.tsx';
import page from './page.module.css';

/** The workshops, and the lessons saved in this browser. */
export function WorkshopsPage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Workshops</h1>
        <p className={page.lead}>
          {`${WORKSHOPS_NOTE}. You place a bet, watch the run, and then write the rule that fixes it. This browser remembers where you left off.`}
        </p>
      </header>
      <section aria-labelledby="workshops">
        <h2 id="workshops" className={page.heading}>
          {WORKSHOPS_HEADING}
        </h2>
        <WorkshopCards />
      </section>
      <YourLessons />
    </article>
  );
}
