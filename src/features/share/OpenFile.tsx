import { type ReactNode, useRef, useState } from 'react';
import { asSentence } from '../../simulation/scenarios/validation.ts';
import type { GivenLog } from '../../state/givenLog.ts';
import { Button, lazyComponent, OpenIcon, Trouble } from '../../ui/index.ts';
import type { LogCardProps } from '../log-import/LogCard.tsx';
import { logIn, openFile } from './file.ts';

const LogCard = lazyComponent<LogCardProps>('what reads a log', () => import('../log-import/LogCard.tsx'));

/**
 * The button that opens a scenario's file, a picture of a run, or a log. A bad one says what is wrong with it, and all else stays as it is.
 */
export function OpenFile({
  beside,
  unharmed,
  onOpened,
}: {
  /** What stands before the button in its row. */
  readonly beside?: ReactNode;
  /** What is as it was, where the file is a bad one. */
  readonly unharmed: string;
  readonly onOpened?: () => void;
}) {
  const file = useRef<HTMLInputElement>(null);
  const [trouble, setTrouble] = useState<string>();
  const [log, setLog] = useState<GivenLog>();
  const open = async (chosen: File | undefined) => {
    if (chosen === undefined) return;
    const given = await logIn(chosen);
    if (given !== undefined) return setLog(given);
    const sentence = await openFile(chosen);
    if (sentence === undefined) onOpened?.();
    else setTrouble(sentence);
  };
  return (
    <>
      {beside}
      <Button icon={<OpenIcon />} onClick={() => file.current?.click()}>
        Open a file …
      </Button>
      <input
        ref={file}
        type="file"
        accept=".json,.jsonl,.ndjson,.csv,.tsv,.log,.txt,application/json,image/*"
        aria-label="Scenario file"
        hidden
        onChange={(event) => {
          open(event.target.files?.[0]);
          event.target.value = '';
        }}
      />
      {log && <LogCard given={log} onClose={() => setLog(undefined)} onOpened={onOpened} />}
      {trouble && (
        // In a small window it could be out of sight.
        <div
          key={trouble}
          style={{ flexBasis: '100%' }}
          ref={(element) => element?.scrollIntoView?.({ block: 'nearest' })}
        >
          <Trouble title={asSentence(trouble)}>
            <p>{unharmed}</p>
          </Trouble>
        </div>
      )}
    </>
  );
}
