import type { Subject } from '../../../config-check/reader/types.ts';

/** Finds a subject again after its file has changed. Its line may have moved, and even its name may differ. */
export type SubjectRef = {
  readonly key: string;
  readonly stack: Subject['stack'];
  /** Its place among the subjects of its stack. */
  readonly index: number;
};

export const getSubjectKey = ({ stack, file, name }: Subject): string => `${stack} ${file} ${name}`;

const listOfStack = (subjects: readonly Subject[], stack: Subject['stack']) =>
  subjects.filter((subject) => subject.stack === stack);

export const toSubjectRef = (subject: Subject, subjects: readonly Subject[]): SubjectRef => ({
  key: getSubjectKey(subject),
  stack: subject.stack,
  index: listOfStack(subjects, subject.stack).indexOf(subject),
});

/** The subject with that key, or else the one that has taken its place. */
export const findSubject = ({ key, stack, index }: SubjectRef, subjects: readonly Subject[]): Subject | undefined =>
  subjects.find((subject) => getSubjectKey(subject) === key) ?? listOfStack(subjects, stack)[index];

/** The record about this subject. One that names it comes before one whose subject it has replaced. */
export const findRecord = <Item extends SubjectRef>(
  records: readonly Item[],
  subject: Subject,
  subjects: readonly Subject[],
): Item | undefined =>
  records.find(({ key }) => key === getSubjectKey(subject)) ??
  records.findLast((record) => findSubject(record, subjects) === subject);
