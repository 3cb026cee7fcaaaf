import { type ReactNode, useRef, useState } from 'react';
import { Button, ErrorMessage, OpenIcon } from '../../ui/index.ts';
import { openFile } from './openFile.ts';

/** Button that opens any of our files, or a log. An invalid file shows an error and changes nothing. */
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
  const open = async (chosen: File | undefined) => {
    if (chosen === undefined) return;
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
      {errorMessage && (
        // Scroll to the error, which could be out of view in a small window.
        <div
          key={errorMessage}
          style={{ flexBasis: '100%' }}
          ref={(element) => element?.scrollIntoView?.({ block: 'nearest' })}
        >
          <ErrorMessage title={errorMessage}>
            <p>{unchangedNote}</p>
          </ErrorMessage>
        </div>
      )}
    </>
  );
}
