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

const LogCard = lazyComponent<LogCardProps>('what reads a log', () => import('../log-import/LogCard.tsx'));

/** A row of names and one of values are the least that a log can be. */
const hasRows = (text: string): boolean => /\n.*\S/.test(text.trim());

/** Opens a scenario's file, a picture of a run, or a log, that is dropped on the room or pasted; a bad one says what is wrong with it. */
export function DroppedFile() {
  const session = useTheSession();
  const [log, setLog] = useState<GivenLog>();
  useEffect(() => {
    const allow = (event: DragEvent) => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault();
    };
    const openGiven = async (file: File) => {
      const given = await logIn(file);
      if (given !== undefined) return setLog(given);
      const sentence = await openFile(file);
      if (sentence !== undefined) session.setState({ notice: asSentence(sentence) });
    };
    const open = (event: DragEvent) => {
      const file = event.dataTransfer?.files[0];
      if (file === undefined) return;
      event.preventDefault();
      openGiven(file);
    };
    const paste = (event: ClipboardEvent) => {
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (isTyping(event.target) || !hasRows(text)) return;
      // It may be a scenario, too.
      openGiven(new File([text], 'pasted.txt'));
    };
    window.addEventListener('paste', paste);
    window.addEventListener('dragover', allow);
    window.addEventListener('drop', open);
    return () => {
      window.removeEventListener('paste', paste);
      window.removeEventListener('dragover', allow);
      window.removeEventListener('drop', open);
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
  return log && <LogCard given={log} onClose={() => setLog(undefined)} />;
}
