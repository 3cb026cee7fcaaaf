import { type ReactNode, useRef, useState } from 'react';
import { asSentence } from '../../simulation/scenarios/validation.ts';
import type { LogFile } from '../../state/logFile.ts';
import { Button, ErrorMessage, OpenIcon } from '../../ui/index.ts';
import { LogImportDialog } from '../log-import/lazyLogImport.ts';
import { openFile, readLogFile } from './openFile.ts';

/** Button that opens a scenario file, exported picture or log. An invalid file shows an error and changes nothing. */
export function OpenFileButton({
  extraActions,
  unchangedNote,
  onOpened,
}: {
  /** Rendered before the button, in the same row. */
  readonly extraActions?: ReactNode;
  /** Text below an error that says what was left unchanged. */
  readonly unchangedNote: string;
  readonly onOpened?: () => void;
}) {
  const inputRef = useRef<HTMLInputElement>(null);
  const [errorMessage, setErrorMessage] = useState<string>();
  const [log, setLog] = useState<LogFile>();
  const open = async (chosen: File | undefined) => {
    if (chosen === undefined) return;
    const logFile = await readLogFile(chosen);
    if (logFile !== undefined) return setLog(logFile);
    const error = await openFile(chosen);
    if (error === undefined) onOpened?.();
    else setErrorMessage(error);
  };
  return (
    <>
      {extraActions}
      <Button icon={<OpenIcon />} onClick={() => inputRef.current?.click()}>
        Open a file …
      </Button>
      <input
        ref={inputRef}
        type="file"
        aria-label="Scenario file"
        hidden
        onChange={(event) => {
          open(event.target.files?.[0]);
          event.target.value = '';
        }}
      />
      {log && (
        <LogImportDialog logFile={log} openOtherFile={openFile} onClose={() => setLog(undefined)} onOpened={onOpened} />
      )}
      {errorMessage && (
        // Scroll to the error, which could be out of view in a small window.
        <div
          key={errorMessage}
          style={{ flexBasis: '100%' }}
          ref={(element) => element?.scrollIntoView?.({ block: 'nearest' })}
        >
          <ErrorMessage title={asSentence(errorMessage)}>
            <p>{unchangedNote}</p>
          </ErrorMessage>
        </div>
      )}
    </>
  );
}
