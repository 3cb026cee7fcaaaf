import { useState } from 'react';
import { fnv1a } from '../../simulation/scenarios/blob.ts';
import { sortedJson } from '../../simulation/scenarios/json.ts';
import type { Json } from '../../simulation/scenarios/types.ts';
import { readTabValue, writeTabValue } from '../../state/tabStorage.ts';
import { isObject } from '../../utils/values.ts';

/** For a tab whose storage is full or blocked. */
const refusedForms = new Map<string, object>();

/**
 * A form's fields, which the tab keeps until they are sent, so that closing the form or reloading loses nothing.
 * `subject` says what the form is about. Only a form about the same subject gets the fields back.
 */
export function useUnsentForm<Fields extends object>(subject: readonly unknown[], initial: Fields) {
  const [key] = useState(() => `lockstep.unsent.${fnv1a(sortedJson(subject as Json))}`);
  const [fields, setFields] = useState<Fields>(() => ({
    ...initial,
    ...(refusedForms.get(key) ?? readTabValue(key, isObject)),
  }));
  function change(changes: Partial<Fields>): void {
    const next = { ...fields, ...changes };
    setFields(next);
    if (writeTabValue(key, next)) refusedForms.delete(key);
    else refusedForms.set(key, next);
  }
  function markSent(): void {
    refusedForms.delete(key);
    writeTabValue(key, undefined);
  }
  const warning = refusedForms.has(key) && (
    <p role="alert">This browser’s storage is full or blocked, so a reload would lose this text.</p>
  );
  return { fields, change, markSent, warning };
}
