import { useEffect, useState } from 'react';
import LogImportDialog from '../features/log-import/LogImportDialog.tsx';
import { openFile, readLogFile } from '../features/share/openFile.ts';
import { asSentence } from '../simulation/scenarios/validation.ts';
import { useLastLogFile } from '../state/importedLogStore.ts';
import type { LogFile } from '../state/logFile.ts';
import { Dialog } from '../ui/index.ts';

/**
 * Handles a file picked or dropped on a page of the site: a log shows its import card, and a scenario file opens as usual.
 */
export default function FileImport({ file, onClose }: { readonly file: File; readonly onClose: () => void }) {
  const [importedLog, setImportedLog] = useState<LogFile>();
  const [error, setError] = useState<string>();
  useEffect(() => {
    let isCancelled = false;
    const read = async () => {
      const log = await readLogFile(file);
      if (isCancelled) return;
      if (log) {
        useLastLogFile.setState({ file });
        return setImportedLog(log);
      }
      const message = await openFile(file);
      if (!isCancelled) setError(message && asSentence(message));
    };
    read();
    return () => {
      isCancelled = true;
    };
  }, [file]);
  if (importedLog) return <LogImportDialog logFile={importedLog} openOtherFile={openFile} onClose={onClose} />;
  // A dialog, because the file may have been dropped anywhere on a long page.
  return (
    error && (
      <Dialog title="This file can’t be opened" size="small" onClose={onClose}>
        <p role="alert">{error}</p>
      </Dialog>
    )
  );
}
