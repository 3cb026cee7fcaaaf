import { useState } from 'react';
import { GetPackage } from '../../features/package/GetPackage.tsx';
import { PowerShellHint } from '../../features/package/PowerShellHint.tsx';
import { formatPackageCommand } from '../../package/packageCommand.ts';
import { NODE_REQUIREMENT } from '../../package/requirements.ts';
import { TRAINERS_SECTION, to } from '../../state/route.ts';
import { Button, LinkButton, QrIcon } from '../../ui/index.ts';
import styles from './ForTrainers.module.css';
import { FrontPageQrDialog } from './FrontPageQrDialog.tsx';
import { JoinHelp } from './JoinHelp.tsx';
import page from './page.module.css';

/** What a trainer needs before and during a workshop. */
export function ForTrainers() {
  const [isQrOpen, setQrOpen] = useState(false);
  // The address of a shared live server, if the build was given one (see `vite.config.ts`).
  const liveServerUrl: string | undefined = import.meta.env.LIVE_URL;
  return (
    <section aria-labelledby={TRAINERS_SECTION}>
      <h2 id={TRAINERS_SECTION} className={page.heading}>
        For trainers
      </h2>
      <p className={page.paragraph}>
        Each workshop above has a run sheet, where you choose its steps for 90, 45 or 20 minutes, and TypeScript or C#.
        It says what to show and what to ask, and the main path prints on at most four A4 pages.
      </p>
      <h3 className={page.subheading}>In the room</h3>
      <p className={page.paragraph}>
        In <b>live mode</b>, everyone’s phone follows the page that you project, and you can see how people bet.
      </p>
      {liveServerUrl && (
        <p className={page.paragraph}>
          <a href={`${liveServerUrl}lead`}>Lead a workshop on {new URL(liveServerUrl).host}</a>. There’s nothing to
          install, and people can join from any network, even during a video call.
        </p>
      )}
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
        Your browser opens with a QR code to scan. In a video call, press <i>Copy link</i> under the code. In a checkout
        of Lockstep, <code translate="no">npm run live</code> replaces both steps.
      </p>
      <p className={page.paragraph}>
        Without live mode, everyone plays on their own. Choose the theme <i>Projector</i> for large text. Then show the
        QR code, so that everyone can open Lockstep on their phone.
      </p>
      <Button icon={<QrIcon />} onClick={() => setQrOpen(true)}>
        QR code
      </Button>
      <JoinHelp />
      <h3 className={page.subheading}>Write a lesson</h3>
      <p className={page.paragraph}>
        Combine runs, workshop steps and your own text into a lesson, then share it as one link.
      </p>
      <LinkButton href={to.lessonEditor}>Lesson editor</LinkButton>
      {isQrOpen && <FrontPageQrDialog onClose={() => setQrOpen(false)} />}
    </section>
  );
}
