import type { Subject } from '#tools/config-check/reader/types.ts';

/** Finds a subject again after its file has changed. Its line may have moved, and even its name may differ. */
export type SubjectRef = {
  readonly key: string;
  readonly stack: Subject['stack'];
  /** Undefined for a stack's defaults, whose place any file may take. */
  readonly file: string | undefined;
  /** Its place among its file's subjects of that stack. */
  readonly index: number;
};

export const getSubjectKey = ({ stack, file, name }: Subject): string => `${stack} ${file} ${name}`;

const listPeers = (subjects: readonly Subject[], { stack, file }: Pick<SubjectRef, 'stack' | 'file'>) =>
  subjects.filter((subject) => subject.stack === stack && (file === undefined || subject.file === file));

export function toSubjectRef(subject: Subject, subjects: readonly Subject[]): SubjectRef {
  const place = { stack: subject.stack, file: subject.line === 0 ? undefined : subject.file };
  return { ...place, key: getSubjectKey(subject), index: listPeers(subjects, place).indexOf(subject) };
}

/** The subject with that key, or else the one that has taken its place. */
export const findSubject = (ref: SubjectRef, subjects: readonly Subject[]): Subject | undefined =>
  subjects.find((subject) => getSubjectKey(subject) === ref.key) ?? listPeers(subjects, ref)[ref.index];

/** The record about this subject. One that names it comes before one whose subject it has replaced. */
export const findRecord = <Item extends SubjectRef>(
  records: readonly Item[],
  subject: Subject,
  subjects: readonly Subject[],
): Item | undefined =>
  records.find(({ key }) => key === getSubjectKey(subject)) ??
  records.findLast((record) => findSubject(record, subjects) === subject);
