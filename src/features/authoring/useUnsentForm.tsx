import { useState } from 'react';
import { fnv1a } from '../../simulation/scenarios/blob.ts';
import { sortedJson } from '../../simulation/scenarios/json.ts';
import type { Json } from '../../simulation/scenarios/types.ts';
import { readStored, useIsUnsaved, writeStored } from '../../state/storage.ts';
import { isObject } from '../../utils/values.ts';

const STORAGE_KEY = 'lockstep.unsent';
const MAX_FORMS = 20;

/** Newest first. */
const readForms = () => (readStored(STORAGE_KEY, Array.isArray) ?? []).filter(isObject);

/**
 * A form's fields, which the browser keeps until they are sent, so that closing the form or the tab loses nothing.
 * `subject` says what the form is about. Only a form about the same subject gets the fields back.
 */
export function useUnsentForm<Fields extends object>(subject: readonly unknown[], initial: Fields) {
  const [id] = useState(() => fnv1a(sortedJson(subject as Json)));
  const [fields, setFields] = useState<Fields>(() => {
    const unsent = readForms().find((form) => form.id === id)?.fields;
    return { ...initial, ...(isObject(unsent) && unsent) };
  });
  const listOthers = () => readForms().filter((form) => form.id !== id);
  function change(changes: Partial<Fields>): void {
    const next = { ...fields, ...changes };
    setFields(next);
    writeStored(STORAGE_KEY, [{ id, fields: next }, ...listOthers()].slice(0, MAX_FORMS));
  }
  function markSent(): void {
    const others = listOthers();
    writeStored(STORAGE_KEY, others.length > 0 ? others : undefined);
  }
  const warning = useIsUnsaved(STORAGE_KEY) && (
    <p role="alert">This browser’s storage is full or blocked, so a reload would lose this text.</p>
  );
  return { fields, change, markSent, warning };
}
