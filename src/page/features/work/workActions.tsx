import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { saveFile } from '../../state/saveFile.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { MergeReport } from './MergeReport.tsx';
import { collectWork, importWork } from './storedWork.ts';
import styles from './Work.module.css';
import { formatWorkFile, type InputFile } from './workFile.ts';

/** The dialog has its own root, because it outlives what opened the file, such as the *Share* dialog or a room's step. */
function showDialog(title: string, content: ReactNode): void {
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);
  function close(): void {
    root.unmount();
    container.remove();
  }
  root.render(
    <Dialog
      title={title}
      size="small"
      onClose={close}
      actions={
        <Button kind="primary" onClick={close}>
          Done
        </Button>
      }
    >
      <div className={styles.report}>{content}</div>
    </Dialog>,
  );
}

/** Merges the file, and says what happened. */
export async function openWork(file: InputFile): Promise<void> {
  const result = await importWork(file);
  if (result.ok) return showDialog('Your work', <MergeReport {...result.value} />);
  showDialog(
    'This file can’t be opened',
    <>
      <p role="alert">{asSentence(result.problem.sentence)}</p>
      <p>Nothing in this browser has changed.</p>
    </>,
  );
}

/** Returns a sentence that says what happened. */
export function downloadWork(): string {
  const entries = collectWork();
  if (entries.length === 0) return 'This browser doesn’t have any work saved at this address yet.';
  const text = formatWorkFile(entries);
  if (!text.ok) return `${asSentence(text.problem.sentence)} Delete some saved runs or versions, and try again.`;
  // Swedish dates are ISO dates, in the local time zone.
  const name = `lockstep-work-${new Date().toLocaleDateString('sv')}.json`;
  saveFile(name, text.value, 'application/json');
  return `Look for ${name} in your downloads.`;
}
