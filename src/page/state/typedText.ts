import { useState } from 'react';
import { getHistoryEntryId } from './historyEntries.ts';
import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

/** A text that isn't part of the run yet. With a `name`, its history entry keeps it after a reload. */
export function useTypedText(name: string | undefined) {
  const [key] = useState(() => name && `lockstep.typed.${getHistoryEntryId()}.${name}`);
  const [text, setText] = useState(() => (key ? readTabValue(key, isString) : undefined));
  function type(next: string | undefined): void {
    setText(next);
    if (key) writeTabValue(key, next);
  }
  return [text, type] as const;
}
