import { useEffect, useState } from 'react';
import { asSentence } from '../../simulation/scenarios/validation.ts';
import type { GivenLog } from '../../state/givenLog.ts';
import { longRuns } from '../../state/longRuns.ts';
import { starting } from '../../state/starting.ts';
import { isTyping, lazyComponent } from '../../ui/index.ts';
import type { LogCardProps } from '../log-import/LogCard.tsx';
import { savedQuestion } from '../log-import/savedQuestion.ts';
import { useTheSession } from '../panels/useSession.ts';
import { logIn, openFile } from './file.ts';

const LogImportDialog = lazyComponent<LogCardProps>('what reads a log', () => import('../log-import/LogCard.tsx'));

/** A log has at least a header row and a data row. */
const hasRows = (text: string): boolean => /\n.*\S/.test(text.trim());

/**
 * Opens a scenario file, exported picture or log that is dropped or pasted onto the playground. Shows a notice if it is
 * invalid.
 */
export function DroppedFile() {
  const session = useTheSession();
  const [log, setLog] = useState<GivenLog>();
  useEffect(() => {
    const onDragOver = (event: DragEvent) => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
    };
    const importFile = async (file: File) => {
      const logFile = await logIn(file);
      if (logFile !== undefined) return setLog(logFile);
      const error = await openFile(file);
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
      if (isTyping(event.target) || !hasRows(text)) return;
      // Pasted text may be a scenario as well as a log.
      importFile(new File([text], 'pasted.txt'));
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
  useEffect(() => savedQuestion.answerIn(session), [session]);
  useEffect(
    () =>
      longRuns.receive((scenario) => {
        session.getState().open(scenario);
        if (starting.take()) session.getState().play();
      }),
    [session],
  );
  return log && <LogImportDialog given={log} onClose={() => setLog(undefined)} />;
}
