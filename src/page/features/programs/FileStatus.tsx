import { useStore } from 'zustand';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { formatFileAndLine, locateLine, splitListing } from '#runs/grader/programs/listing.ts';
import type { ServedFile } from '#runs/grader/programs/servedFile.ts';
import { countRuns } from '#worlds/common/programs/program.ts';
import { disconnectFileTab, type FileTabStatus } from '../../state/fileTab.ts';
import { Button, cx } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { Label } from '../../ui/Label.tsx';
import styles from './FileStatus.module.css';
import type { ProgramStore } from './programStore.ts';
import { WriteCSharp } from './RunCSharp.tsx';
import { useIsWorkshopConnected, useRequiredPackage } from './workshopRelay.ts';

/* What the page says about the file that `lockstep build --watch` serves. */

type Props = { readonly store: ProgramStore; readonly file: ServedFile };

export function FileHeading({ store, file }: Props) {
  const isDisconnected = useStore(store, (state) => state.isDisconnected);
  const isInWorkshop = useStore(store, (state) => state.fileTab !== undefined);
  const sentences = {
    compiling: 'Compiling …',
    grading: `${file.gradedRuns} of ${countRuns(store.program.levels)} runs graded`,
    done: 'Edit and save the file in your editor.',
  };
  return (
    <p className={styles.heading}>
      <b>{splitListing(file.code).length > 1 ? `${file.name} and further files` : file.name}</b>{' '}
      {isDisconnected ? 'Not connected' : sentences[file.status]}
      {isInWorkshop && (
        <Button
          kind="plain"
          size="small"
          title="Go back to the page’s own editor and its code"
          onClick={disconnectFileTab}
        >
          Disconnect
        </Button>
      )}
      {!isInWorkshop && !isDisconnected && file.workshopOrigin !== undefined && <WorkshopStatus />}
    </p>
  );
}

function WorkshopStatus() {
  const isConnected = useIsWorkshopConnected();
  const requiredPackage = useRequiredPackage();
  if (isConnected === undefined) return null;
  const problem =
    requiredPackage === undefined
      ? `This tab can’t reach the workshop. Press “In C#” there, then “Connect” with port ${location.port}.`
      : `The workshop needs the package ${requiredPackage}. Stop your command with Ctrl+C, then go back to the workshop’s tab to get that package and connect again.`;
  return (
    <span role="status" className={styles.workshop}>
      {isConnected ? 'Connected. Keep this tab open, and carry on in the workshop’s tab.' : problem}
    </span>
  );
}

export function GradingProgress({ store, file }: Props) {
  const isDisconnected = useStore(store, (state) => state.isDisconnected);
  if (isDisconnected || file.status === 'done') return null;
  return (
    <progress
      className={styles.progress}
      aria-label="Runs graded"
      value={file.gradedRuns}
      max={countRuns(store.program.levels)}
    />
  );
}

export function Disconnected() {
  return (
    <p role="alert" className={styles.disconnected}>
      <b>The command has stopped.</b> Run the same command again to reconnect this tab.
    </p>
  );
}

function describeDisconnection(status: FileTabStatus, fileName: string): string {
  if (status === 'stopped') return 'The command has stopped. Run it again, and this tab reconnects by itself.';
  if (status === 'wrongPackage')
    return `Your command is from another version of Lockstep. Press “Connect again” to get ${packageFile}. Your file and your passed levels stay.`;
  return `Waiting for the tab of ${fileName}. If you’ve closed it, connect again.`;
}

/** It stands above the picture, because a narrow window has the code below the fold. */
export function FileProblem({ store, file }: Props) {
  const { mistake, isDisconnected, fileTab } = useStore(store);
  if (isDisconnected && fileTab)
    return (
      <div className={cx(styles.disconnected, styles.reconnect)}>
        <p role="alert">{describeDisconnection(fileTab.status, file.name)}</p>
        <WriteCSharp program={store.program} label="Connect again" />
      </div>
    );
  if (isDisconnected) return <Disconnected />;
  if (mistake === undefined) return null;
  const { line, sentence } = mistake;
  return (
    <p role="alert" className={styles.mistake}>
      <Label>{formatFileAndLine(file.name, file.code, line)}</Label> {renderInlineCode(sentence)}
      {line ? <samp translate="no">{file.code.split('\n')[line - 1]?.trim()}</samp> : undefined}
    </p>
  );
}

/** Stands in for the picture until the file has run once. */
export function FileNotice({ store, file }: Props) {
  const { mistake, isDisconnected } = useStore(store);
  if (isDisconnected) return null;
  const activity = file.status === 'compiling' ? 'Compiling' : 'Running';
  return (
    <p role="status" className={styles.notice}>
      {mistake
        ? `Fix ${locateLine(file.code, mistake.line ?? 0).file ?? file.name} in your editor and save it to see it run here.`
        : `${activity} ${file.name} …`}
    </p>
  );
}
