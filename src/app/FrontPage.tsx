import { useState } from 'react';
import { autoplayRequest } from '../state/autoplayRequest.ts';
import { Button, ChevronRightIcon, LinkButton, lazyComponent, PlayIcon, QrIcon } from '../ui/index.ts';
import { workshops } from '../worlds/workshops.prepared.ts';
import styles from './FrontPage.module.css';
import { FrontPageQrDialog } from './FrontPageQrDialog.tsx';
import { LogPicker } from './LogPicker.tsx';
import { MiniStage } from './MiniStage.tsx';
import { frontQuestions } from './questions.ts';
import { to } from './route.ts';

const AllScenarios = lazyComponent('the list of scenarios', () => import('./AllScenarios.tsx'));

const YourLessons = lazyComponent('your lessons', () => import('../features/authoring/lessons/SavedLessons.tsx'), {
  silent: true,
});

/** Whether this browser has saved lessons. Checked first, so that most visitors never load the `YourLessons` chunk. */
const hasSavedLessons = (): boolean => {
  try {
    return localStorage.getItem('lockstep.lessons') !== null;
  } catch {
    return false;
  }
};

const PAGES = [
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
  {
    href: to.limits,
    title: 'What this does not model',
    about: 'What we left out, and what is different in a real service.',
  },
  { href: to.reading, title: 'Further reading', about: 'Books, papers and websites for the next step.' },
] as const;

/** The landing page: introduction, start button, and links to scenarios and workshops. */
export default function FrontPage() {
  const [isQrOpen, setQrOpen] = useState(false);
  return (
    <div className={styles.page}>
      <section className={styles.hero}>
        <div className={styles.heroText}>
          <h1 className={styles.tagline}>Watch work get lost. Then find out why.</h1>
          <p className={styles.lead}>
            Lockstep is a playground for distributed systems. Jobs flow from a queue to the workers. You break
            something, rewind, find out why, and share the link. No experience needed.
          </p>
          <div className={styles.start}>
            <LinkButton
              kind="primary"
              size="large"
              icon={<PlayIcon size={20} />}
              href={to.play('naive')}
              onClick={autoplayRequest.ask}
            >
              Start: watch jobs get lost
            </LinkButton>
            <Button kind="plain" size="large" icon={<QrIcon size={20} />} onClick={() => setQrOpen(true)}>
              QR code
            </Button>
          </div>
        </div>
        <MiniStage />
      </section>

      <section aria-labelledby="questions">
        <h2 id="questions" className={styles.heading}>
          What would you like to know?
        </h2>
        <div className={styles.groups}>
          <section>
            <h3>Who gets the next job?</h3>
            <p className={styles.description}>You do: 24 jobs, some of them big, and one slow worker.</p>
            <LinkButton kind="primary" icon={<PlayIcon />} href={to.play('be-the-dispatcher')}>
              Play: be the dispatcher
            </LinkButton>
          </section>
          <section>
            <h3>What did your queue do?</h3>
            <p className={styles.description}>
              Its log plays here, and never leaves your browser. <a href={to.play('your-queue')}>An example</a>
            </p>
            <LogPicker />
          </section>
          {frontQuestions.map(({ title, questions }) => (
            <section key={title} className={questions.length > 3 ? styles.wide : undefined}>
              <h3>{title}</h3>
              <ul>
                {questions.map(({ preset, text }) => (
                  <li key={preset}>
                    <a className={styles.questionLink} href={to.play(preset)}>
                      {text}
                    </a>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </section>

      <section aria-labelledby="workshops">
        <h2 id="workshops" className={styles.heading}>
          Workshops
        </h2>
        <ol className={styles.workshops}>
          {workshops.map(({ lesson, number, title, about }) => (
            <li key={lesson}>
              <a className={styles.card} href={to.lesson(lesson)}>
                <span className={styles.number}>{number}</span>
                <h3 className={styles.cardTitle}>{title}</h3>
                <p className={styles.description}>{about}</p>
                <p className={styles.state}>
                  Open <ChevronRightIcon size={14} />
                </p>
              </a>
            </li>
          ))}
        </ol>
      </section>

      {hasSavedLessons() && (
        <section aria-labelledby="own">
          <h2 id="own" className={styles.heading}>
            Your lessons, and those that you opened
          </h2>
          <div className={styles.pages}>
            <YourLessons />
          </div>
        </section>
      )}

      <section aria-labelledby="all">
        <h2 id="all" className={styles.heading}>
          All scenarios
        </h2>
        <AllScenarios />
      </section>

      <section aria-labelledby="pages">
        <h2 id="pages" className={styles.heading}>
          Background reading
        </h2>
        <ul className={styles.pages}>
          {PAGES.map((page) => (
            <li key={page.href}>
              <a href={page.href}>{page.title}</a>
              <p className={styles.description}>{page.about}</p>
            </li>
          ))}
        </ul>
      </section>
      {isQrOpen && <FrontPageQrDialog onClose={() => setQrOpen(false)} />}
    </div>
  );
}
