import { useEffect, useRef, useState } from 'react';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import type { ImportResult } from '#tools/log-parser/index.ts';
import type { LogFile } from '../../state/logFile.ts';
import { useFileDrop } from '../../ui/useFileDrop.ts';
import { toPastedFiles, usePaste } from '../../ui/usePaste.ts';
import { importInWorker } from './importInWorker.ts';
import styles from './LogImportDialog.module.css';
import { LogReview } from './LogReview.tsx';
import { readLogFile } from './readLogFile.ts';

export type LogImportDialogProps = {
  /** The file to import. */
  readonly logFile: LogFile;
  /** Opens a dropped file that is no log. Returns why it can't be opened, if it can't. */
  readonly openOtherFile: (file: File) => Promise<string | undefined>;
  readonly onClose: () => void;
};

type ShownLog = {
  readonly given: LogFile;
  readonly file: LogFile;
  readonly result?: ImportResult;
  /** Remounts the review, so that nothing carries over from one log to the next. */
  readonly key: number;
};

type Notice = { readonly role: 'status' | 'alert'; readonly text: string };

/** A failure that the user can't correct in the dialog, and that has nothing to show. */
const isUnreadable = (result: ImportResult): result is ImportResult & { readonly ok: false } =>
  !result.ok && !result.report && !result.question && result.columns.length < 2;

/** Imports a log. Another that is dropped on it starts afresh, and a file that is refused changes nothing. */
export default function LogImportDialog({ logFile, openOtherFile, onClose }: LogImportDialogProps) {
  const [shown, setShown] = useState<ShownLog>({ given: logFile, file: logFile, key: 0 });
  const [notice, setNotice] = useState<Notice>();
  if (shown.given !== logFile) {
    setShown({ given: logFile, file: logFile, key: shown.key + 1 });
    setNotice(undefined);
  }

  async function open(files: readonly File[], signal: AbortSignal): Promise<void> {
    const dropped = files[0]!;
    const refuse = (sentence: string) =>
      setNotice({ role: 'alert', text: `${asSentence(sentence)} The log ${shown.file.name} is still open.` });
    setNotice({ role: 'status', text: `Reading ${dropped.name} …` });
    const file = await readLogFile(files);
    if (signal.aborted) return;
    if (file === undefined) {
      const problem = await openOtherFile(dropped);
      if (problem !== undefined) return refuse(problem);
      return onClose();
    }
    const result = await importInWorker({ bytes: file.bytes, choices: {} }, { signal });
    if (isUnreadable(result)) return refuse(`The file ${file.name} can’t be imported. ${result.problem.sentence}`);
    setShown(({ given, key }) => ({ given, file, result, key: key + 1 }));
    setNotice(undefined);
  }

  useLatestFiles((files, signal) =>
    open(files, signal).catch(() => {
      if (!signal.aborted) setNotice({ role: 'alert', text: `The file ${files[0]!.name} can’t be read.` });
    }),
  );

  return (
    <LogReview
      key={shown.key}
      logFile={shown.file}
      firstResult={shown.result}
      notice={notice && <NoticeLine key={notice.text} {...notice} />}
      onClose={onClose}
    />
  );
}

const scrollIntoView = (element: HTMLElement | null) => void element?.scrollIntoView?.({ block: 'center' });

function NoticeLine({ role, text }: Notice) {
  return (
    <p className={styles.notice} role={role} ref={scrollIntoView}>
      {text}
    </p>
  );
}

/** Takes dropped or pasted files before the page behind the dialog can. The next one, or unmounting, aborts `signal`. */
function useLatestFiles(onFiles: (files: readonly File[], signal: AbortSignal) => void): void {
  const latest = useRef<AbortController>(undefined);
  useEffect(() => () => latest.current?.abort(), []);
  const take = (files: readonly File[]) => {
    latest.current?.abort();
    latest.current = new AbortController();
    onFiles(files, latest.current.signal);
  };
  useFileDrop(({ files }) => take([...files]), { isExclusive: true });
  usePaste((data) => take(toPastedFiles(data)), { isExclusive: true });
}
