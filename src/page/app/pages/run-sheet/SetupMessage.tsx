import { packageFile } from '#common/package/packageFile.prepared.ts';
import { NODE_REQUIREMENT } from '#common/package/requirements.ts';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { usePlan } from '../../../features/lessons/planContext.ts';
import { findPackageUrl, GetPackage } from '../../../features/package/GetPackage.tsx';
import { getLaptopCheck } from '../../../features/package/LaptopCheck.tsx';
import { areLinksTemporary, getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { getPlanLink } from '../../../state/workshopAddress.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import page from '../page.module.css';
import styles from './RunSheetPage.module.css';

type SetupMessageProps = { readonly lesson: Lesson; readonly dotnetSdk: string };

/** What a trainer sends to a room that writes C#, so that nobody installs anything during the workshop. */
export function SetupMessage({ lesson, dotnetSdk }: SetupMessageProps) {
  const packageUrl = findPackageUrl();
  const url = getPermanentUrl(getPlanLink({ id: lesson.id, plan: usePlan() }), useLiveSession());
  // Days ahead, nobody can reach the trainer’s laptop or its files.
  const isPublished = !areLinksTemporary() && url.startsWith('http');
  const message = [
    'We’ll write C# in the workshop, and there’s no time for setup. Please prepare your laptop beforehand, and bring your phone too.',
    '',
    `1. Install ${NODE_REQUIREMENT} and the ${dotnetSdk}.`,
    `2. ${packageUrl ? `Download ${packageUrl}` : `Save the attached ${packageFile}`} into a new folder.`,
    '3. Run this command in that folder. If PowerShell blocks npx, type npx.cmd instead.',
    '',
    getLaptopCheck(lesson.id),
    '',
    'Your laptop is ready if the starter code runs and fails a check. You’ll fix that code in the workshop, so keep the folder. If you get an error instead, send it to me.',
    ...(isPublished ? ['', `The workshop is at ${url}`] : []),
  ].join('\n');
  return (
    <section className={styles.screenOnly} aria-label="Send this beforehand">
      <h2 className={page.heading}>Send this beforehand</h2>
      {packageUrl === undefined && (
        <p className={styles.hint}>
          <GetPackage /> Attach it to the message.
        </p>
      )}
      <blockquote className={styles.message}>{message}</blockquote>
      <CopyButton size="small" text={message}>
        Copy the message
      </CopyButton>
    </section>
  );
}
