import { loadAndOpenFile, openFileOrShowError } from '../features/share/lazyOpenFile.ts';
import { useFileDialog } from '../state/fileDialog.ts';
import { Dialog, lazyComponent, useCloseOnNavigation } from '../ui/index.ts';
import { useFileDrop } from '../ui/useFileDrop.ts';

const LogImportDialog = lazyComponent('what reads a log', () => import('../features/log-import/LogImportDialog.tsx'));

const close = () => useFileDialog.setState({ log: undefined, error: undefined });

/** Opens a file that is dropped on any page, and shows the dialog of a log or of a refused file. */
export function FileHost() {
  const { log, error } = useFileDialog();
  useFileDrop(({ files }) => void openFileOrShowError(files[0]!, [...files].slice(1)));
  useCloseOnNavigation(close);
  if (log) return <LogImportDialog logFile={log} openOtherFile={loadAndOpenFile} onClose={close} />;
  if (error === undefined) return null;
  return (
    <Dialog title="This file can’t be opened" size="small" onClose={close}>
      <p role="alert">{error}</p>
      <p>
        Nothing has changed. You can open a scenario, a lesson, saved work, a picture from “Share” or a queue’s log.
      </p>
    </Dialog>
  );
}
