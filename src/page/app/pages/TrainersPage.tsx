import { useState } from 'react';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { NODE_REQUIREMENT } from '#common/package/requirements.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { GetPackage } from '../../features/package/GetPackage.tsx';
import { PowerShellHint } from '../../features/package/PowerShellHint.tsx';
import { to } from '../../state/route.ts';
import { Button, LinkButton, QrIcon } from '../../ui/index.ts';
import { FrontPageQrDialog } from './FrontPageQrDialog.tsx';
import { JoinHelp } from './JoinHelp.tsx';
import page from './page.module.css';
import styles from './TrainersPage.module.css';
import { useScrollToSection } from './useScrollToSection.ts';

/** What a trainer needs before and during a workshop. `section=` scrolls to one of its parts. */
export function TrainersPage({ query }: { readonly query: URLSearchParams }) {
  const [isQrOpen, setQrOpen] = useState(false);
  useScrollToSection(query);
  // The address of a shared live server, if the build was given one (see `vite.config.ts`).
  const liveServerUrl: string | undefined = import.meta.env.LIVE_URL;
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>For trainers</h1>
        <p className={page.lead}>To lead a workshop, you only need this site and a projector or a shared screen.</p>
      </header>
      <section aria-labelledby="no-installation">
        <h2 id="no-installation" className={page.heading}>
          Lead without installing anything
        </h2>
        {liveServerUrl && (
          <p className={page.paragraph}>
            <a href={`${liveServerUrl}lead`}>Lead a workshop on {new URL(liveServerUrl).host}</a>. Everyone’s phone
            follows your screen, and people can join from any network, even during a video call. Or use only this site:
          </p>
        )}
        <ol className={styles.steps}>
          <li>
            Open a run sheet, and choose its steps for 90, 45 or 20 minutes, and TypeScript or C#. It says what to show
            and what to ask, and the main path prints on at most four A4 pages.
            <ul className={styles.runSheets}>
              {workshops.map(({ lesson, number, title }) => (
                <li key={lesson}>
                  <a className={page.link} href={to.runSheet(lesson)}>{`Workshop ${number}: ${title}`}</a>
                </li>
              ))}
            </ul>
          </li>
          <li>
            Project the workshop, and choose the theme <i>Projector</i> for large text. People bet by a show of hands.
          </li>
          <li>Show the QR code, so that everyone can open Lockstep on their phone and play on their own.</li>
        </ol>
        <Button icon={<QrIcon />} onClick={() => setQrOpen(true)}>
          QR code
        </Button>
      </section>
      <section aria-labelledby="live-mode">
        <h2 id="live-mode" className={page.heading}>
          Let the phones follow you
        </h2>
        <p className={page.paragraph}>
          In <b>live mode</b>, everyone’s phone follows the page that you project, and you can see how people bet.
        </p>
        <p className={page.paragraph}>To lead from your own laptop, you need {NODE_REQUIREMENT}:</p>
        <ol className={styles.steps}>
          <li>
            <GetPackage />
          </li>
          <li>
            In the folder that has this file, run <code translate="no">{formatPackageCommand('live')}</code>
            <br />
            <PowerShellHint />
          </li>
        </ol>
        <p className={page.paragraph}>
          Your browser opens with a QR code to scan. In a video call, press <i>Copy link</i> under the code. In a
          checkout of Lockstep, <code translate="no">npm run live</code> replaces both steps.
        </p>
        <JoinHelp />
      </section>
      <section aria-labelledby="write-a-lesson">
        <h2 id="write-a-lesson" className={page.heading}>
          Write a lesson
        </h2>
        <p className={page.paragraph}>
          Combine runs, workshop steps and your own text into a lesson, then share it as one link.
        </p>
        <LinkButton href={to.lessonEditor}>Lesson editor</LinkButton>
      </section>
      {isQrOpen && <FrontPageQrDialog onClose={() => setQrOpen(false)} />}
    </article>
  );
}
