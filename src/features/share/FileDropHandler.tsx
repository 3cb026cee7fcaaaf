import { useEffect, useState } from 'react';
import { asSentence } from '../../simulation/scenarios/validation.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { LOAD_FAILED_NOTICE } from '../../state/catalogues.ts';
import type { LogFile } from '../../state/logFile.ts';
import { longRuns } from '../../state/longRuns.ts';
import { isTyping, lazyModule } from '../../ui/index.ts';
import { LogImportDialog } from '../log-import/lazyLogImport.ts';
import { useSessionStore } from '../session/useSession.ts';

const fileOpener = lazyModule(() => import('./openFile.ts'));
const openFile = async (file: File) => (await fileOpener.load()).openFile(file);

/**
 * Opens a scenario file, exported picture or log that is dropped or pasted onto the player. Shows a notice if it is
 * invalid.
 */
export function FileDropHandler() {
  const session = useSessionStore();
  const [log, setLog] = useState<LogFile>();
  useEffect(() => {
    const onDragOver = (event: DragEvent) => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
    };
    const importFile = async (source: File | string) => {
      const opener = await fileOpener.load().catch(() => undefined);
      if (opener === undefined) return session.setState({ notice: LOAD_FAILED_NOTICE });
      if (typeof source === 'string' && !opener.mayBeFile(source)) return;
      // Pasted text may be a scenario as well as a log.
      const file = typeof source === 'string' ? new File([source], 'pasted.txt') : source;
      const logFile = await opener.readLogFile(file);
      if (logFile !== undefined) return setLog(logFile);
      const error = await opener.openFile(file);
      if (error !== undefined) session.setState({ notice: asSentence(error) });
    };
    const onDrop = (event: DragEvent) => {
      const file = event.dataTransfer?.files[0];
      if (file === undefined) return;
      event.preventDefault();
      importFile(file);
    };
    const onPaste = (event: ClipboardEvent) => {
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (text !== '' && !isTyping(event.target)) importFile(text);
    };
    window.addEventListener('paste', onPaste);
    window.addEventListener('dragover', onDragOver);
    window.addEventListener('drop', onDrop);
    return () => {
      window.removeEventListener('paste', onPaste);
      window.removeEventListener('dragover', onDragOver);
      window.removeEventListener('drop', onDrop);
    };
  }, [session]);
  useEffect(
    () =>
      longRuns.receive((scenario) => {
        session.getState().open(scenario);
        if (autoplayRequest.take()) session.getState().play();
      }),
    [session],
  );
  return log && <LogImportDialog logFile={log} openOtherFile={openFile} onClose={() => setLog(undefined)} />;
}
