import { useEffect, useMemo, useReducer } from 'react';
import { isKafka } from '#engine/vendors/stacks.ts';
import { refuseNothing } from '#tools/config-check/reader/decode.ts';
import { type Refusal, type Subject, UNNAMED } from '#tools/config-check/reader/types.ts';
import { getAbsentValues, unknownValue } from '#tools/config-check/reader/values.ts';
import type { StackCheck } from '#tools/config-check/rule.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import { lazyModule } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import { useFormStore } from './formStore.ts';
import { findSubject } from './subjectIdentity.ts';

/** Loaded on demand, because it contains a YAML parser. */
export const readerModule = lazyModule(() => import('#tools/config-check/reader/readSubjects.ts'));

export type Subjects = {
  /** Those of the files. */
  readonly subjects: readonly Subject[];
  /** Those of the files, and the one in the form. */
  readonly editable: readonly Subject[];
  /** The one in the form. Without files, it has the stack's defaults. Undefined while no stack is known. */
  readonly selected: Subject | undefined;
  readonly refusals: readonly Refusal[];
  readonly notes: readonly string[];
  readonly isLoading: boolean;
};

/** Reads the form's files. `stack` is the one in the URL, which a subject overrules until the user chooses it again. */
export function useSubjects(stack: StackCheck | undefined): Subjects {
  const { pastedText, files, selection, linkedSubject } = useFormStore();
  const sources = useMemo(
    () => [
      ...files.map(({ content }) => content),
      ...(pastedText.trim() === '' ? [] : [{ name: UNNAMED, text: pastedText }]),
    ],
    [pastedText, files],
  );
  const hasSources = sources.length > 0;
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const reader = readerModule.get();
  useEffect(() => {
    if (hasSources && reader === undefined) return retryWithBackoff(readerModule.load, () => rerender());
  }, [hasSources, reader]);
  const reading = useMemo(
    () => (hasSources ? reader?.readSubjects(sources, STACK_CHECKS, stack) : undefined),
    [hasSources, reader, sources, stack],
  );

  const { subjects: all = [], refusals = [], notes = [] } = reading ?? {};
  const isStackChosen = selection === 'stack';
  // Spring's keys end like those of Kafka's other clients, and so does an appsettings section beside its C#.
  const hasOtherClient =
    stack && isKafka(stack.id) && all.some((subject) => subject.isRecognised && isKafka(subject.stack));
  const subjects = hasOtherClient && !isStackChosen ? all.filter((subject) => subject.isRecognised) : all;
  const judgedFirst = subjects.toSorted((a, b) => Number(a.server !== undefined) - Number(b.server !== undefined));
  const found =
    (typeof selection === 'object' ? findSubject(selection, subjects) : undefined) ??
    judgedFirst.find((subject) => subject.stack === stack?.id) ??
    (isStackChosen
      ? undefined
      : (subjects.find((subject) => hasOtherClient && isKafka(subject.stack)) ?? judgedFirst[0]));
  const linked = stack === undefined || stack.id === linkedSubject?.stack ? linkedSubject : undefined;
  const names = files.length > 0 ? files.map(({ name }) => name) : [UNNAMED];
  const next = stack ? 'check the stack, or use another file.' : 'if the keys stand alone, choose their stack below.';
  const isEmpty = reading !== undefined && found === undefined && refusals.length === 0;
  const selected = found ?? linked ?? (stack && createBlankSubject(stack, hasSources));
  return {
    subjects,
    editable: selected === undefined || subjects.includes(selected) ? subjects : [...subjects, selected],
    selected,
    refusals: isEmpty ? [refuseNothing(names, stack, next)] : refusals,
    notes,
    isLoading: hasSources && reading === undefined,
  };
}

/** A file that says nothing about the stack doesn't confirm its defaults. */
function createBlankSubject(stack: StackCheck, hasSources: boolean): Subject {
  const values = hasSources
    ? stack.fields.map((field) => unknownValue(field, stack.spell(field.rows[0], []), 'it was not read from the file'))
    : getAbsentValues(stack);
  return { stack: stack.id, name: stack.id, file: UNNAMED, line: 0, values };
}
