import { create } from 'zustand';
import { type ConfigFile, type Refusal, type Subject, UNNAMED } from '#tools/config-check/reader/types.ts';
import { findRecord, findSubject, isBlank, type SubjectRef, toSubjectRef } from './subjectIdentity.ts';

/** What the user typed or chose, by the field's id. */
export type Edits = { readonly [fieldId: string]: string };

/** A file that was chosen or dropped. */
export type OpenedFile = { readonly name: string; readonly content: ConfigFile | Refusal };

/** A typed value, and the value that the configuration had for that field at the time. */
type Edit = { readonly text: string; readonly replaced: string | undefined };

type Form = {
  readonly pastedText: string;
  readonly files: readonly OpenedFile[];
  /** The settings of a replay's link, until the user gives files. */
  readonly linkedSubject: Subject | undefined;
  readonly jobTime: string;
  readonly longestJobTime: string;
  /** `'stack'` if the user has chosen a stack since the files changed. */
  readonly selection: SubjectRef | 'stack' | undefined;
  readonly edits: readonly (SubjectRef & { readonly fields: { readonly [fieldId: string]: Edit } })[];
};

/** What a change has taken out of the form. */
type Removal = { readonly message: string; readonly removed: Partial<Form> };

type FormState = Form & {
  /** Why the last files were not taken. */
  readonly fileError: string | undefined;
  /** The last one is the first to be undone. */
  readonly removals: readonly Removal[];
};

const NO_SOURCES = { pastedText: '', files: [], linkedSubject: undefined, selection: undefined, edits: [] } as const;

/** Outlives the page, so that Back from a replay restores the form. Never persist it: configuration files hold secrets. */
export const useFormStore = create<FormState>(() => ({
  ...NO_SOURCES,
  jobTime: '',
  longestJobTime: '',
  fileError: undefined,
  removals: [],
}));

const { getState, setState } = useFormStore;

/** The pasted text and the files are checked together. */
export function setSources(sources: Partial<Pick<Form, 'pastedText' | 'files'>>): void {
  const { selection } = getState();
  setState({
    ...sources,
    linkedSubject: undefined,
    fileError: undefined,
    selection: selection === 'stack' ? undefined : selection,
  });
}

/** Whether the texts differ within just one line, as they do while a name is typed. */
function differsInOneLine(before: string, after: string): boolean {
  const [lines, others] = [before.split('\n'), after.split('\n')];
  return lines.length === others.length && lines.filter((line, index) => line !== others[index]).length <= 1;
}

/** A typed value follows its configuration to a new name, but never to another one that takes its place. */
export function changePastedText(pastedText: string, subjects: readonly Subject[]): void {
  const mayRename = differsInOneLine(getState().pastedText, pastedText);
  const edits = getState().edits.map((record) => {
    if (record.file !== UNNAMED) return record;
    const subject = findSubject(record, subjects);
    const current = subject && !isBlank(subject) ? { ...record, ...toSubjectRef(subject, subjects) } : record;
    return mayRename ? current : { ...current, peerKeys: undefined };
  });
  setState({ edits });
  setSources({ pastedText });
}

/** The parts of the form that these changes would overwrite. Empty if the user has entered nothing there. */
function listRemovals(changes: Partial<Form>, message: string): readonly Removal[] {
  const removed = Object.fromEntries(Object.keys(changes).map((key) => [key, getState()[key as keyof Form]]));
  return hasInput(removed) ? [{ message, removed }] : [];
}

/** Overwrites a part of the form, and offers to undo that. */
function replaceInForm(changes: Partial<Form>, message: string): void {
  const removals = [...getState().removals, ...listRemovals(changes, message)];
  setState({ ...changes, fileError: undefined, removals });
}

const hasInput = ({ pastedText, files = [], edits = [], jobTime, longestJobTime }: Partial<Form>): boolean =>
  [pastedText, jobTime, longestJobTime].some(Boolean) || files.length + edits.length > 0;

export const clearForm = (): void => replaceInForm(NO_SOURCES, 'Your configuration and values are cleared.');

/** Typed values go with their file, because another service's file may have the same name. */
export function replaceFiles(files: Form['files']): void {
  const { files: before, edits } = getState();
  const changes = { files, linkedSubject: undefined, selection: undefined };
  if (before.length === 0) return setState({ ...changes, fileError: undefined });
  const unchanged = files.filter((file) => before.some((other) => JSON.stringify(other) === JSON.stringify(file)));
  const kept = edits.filter(({ file }) => file === UNNAMED || unchanged.some(({ name }) => name === file));
  const values = kept.length < edits.length ? ', and the values that you typed for them' : '';
  replaceInForm({ ...changes, edits: kept }, `These files have replaced the earlier ones${values}.`);
}

/** Call before another configuration replaces the pasted one, whose typed values go with it. */
export function dropPastedEdits(): void {
  const { pastedText, edits } = getState();
  const kept = edits.filter(({ file }) => file !== UNNAMED);
  if (kept.length < edits.length)
    replaceInForm(
      { pastedText, edits: kept },
      'This text has replaced the earlier one, and the values that you typed for it.',
    );
}

/** The subject, and those that have the same setting, as a pod's containers have its grace period. */
function listSharers(subject: Subject, subjects: readonly Subject[], fieldId: string): readonly Subject[] {
  const getDefinition = ({ values }: Subject) => values.find(({ id }) => id === fieldId)?.definition;
  const definition = getDefinition(subject);
  return subjects.filter(
    (other) => other === subject || (definition !== undefined && getDefinition(other) === definition),
  );
}

export const resetEdits = (subject: Subject, subjects: readonly Subject[]): void => {
  const edits = getState().edits.flatMap((record) => {
    const owner = findSubject(record, subjects);
    const isKept = (fieldId: string) => owner === undefined || !listSharers(subject, subjects, fieldId).includes(owner);
    const fields = Object.entries(record.fields).filter(([fieldId]) => isKept(fieldId));
    return fields.length === 0 ? [] : { ...record, fields: Object.fromEntries(fields) };
  });
  replaceInForm({ edits }, 'Your values are reset.');
};

export const showLinkedSettings = (linked: Pick<Form, 'linkedSubject' | 'jobTime' | 'longestJobTime'>): void =>
  replaceInForm({ ...NO_SOURCES, ...linked }, 'The link’s settings have replaced yours.');

/** Whatever this overwrites comes back after the earlier removals. */
export function undoRemoval(): void {
  const { removals } = getState();
  const { removed } = removals.at(-1)!;
  const overwritten = listRemovals(removed, 'Your earlier input has replaced the newer one.');
  setState({ ...removed, fileError: undefined, removals: [...overwritten, ...removals.slice(0, -1)] });
}

/** Undefined unless a line of the configuration sets the field. */
function findConfiguredValue({ values }: Subject, fieldId: string): string | undefined {
  const field = values.find(({ id }) => id === fieldId);
  return field?.origin.kind === 'line' ? String(field.value) : undefined;
}

/** A typed value never hides a value that the configuration has got since. */
export function getEdits(edits: Form['edits'], subject: Subject, subjects: readonly Subject[]): Edits | undefined {
  const current = Object.entries(findRecord(edits, subject, subjects)?.fields ?? {}).filter(
    ([id, { replaced }]) => (findConfiguredValue(subject, id) ?? replaced) === replaced,
  );
  return current.length === 0 ? undefined : Object.fromEntries(current.map(([id, { text }]) => [id, text]));
}

/** Also selects the subject, so that the value stays in view when more files arrive. */
export function editField(subject: Subject, subjects: readonly Subject[], fieldId: string, text: string): void {
  const { edits, selection } = getState();
  const changes = listSharers(subject, subjects, fieldId).map((sharer) => {
    const old = findRecord(edits, sharer, subjects);
    // While its text can't be read, the values still belong to that configuration.
    const ref = old && isBlank(sharer) ? old : toSubjectRef(sharer, subjects);
    const edit = { text, replaced: findConfiguredValue(sharer, fieldId) };
    return { old, record: { ...ref, fields: { ...old?.fields, [fieldId]: edit } } };
  });
  const others = edits.filter((record) => !changes.some(({ old }) => old === record));
  setState({
    edits: [...others, ...changes.map(({ record }) => record)],
    selection: selection === 'stack' ? selection : toSubjectRef(subject, subjects),
  });
}
