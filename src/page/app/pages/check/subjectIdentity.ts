import type { Subject } from '#tools/config-check/reader/types.ts';

/** Finds a subject again after its file has changed. Its line may have moved, and even its name may differ. */
export type SubjectRef = Pick<Subject, 'stack' | 'file'> & {
  readonly key: string;
  /** Its place among its file's subjects of that stack. */
  readonly index: number;
  /** The keys that those subjects had. Undefined if it can't have been renamed. */
  readonly peerKeys: readonly string[] | undefined;
};

/** The form without a configuration, or with one that can't be read. */
export const isBlank = ({ line }: Subject): boolean => line === 0;

export const getSubjectKey = (subject: Subject): string =>
  isBlank(subject) ? subject.stack : `${subject.stack} ${subject.file} ${subject.name}`;

const listPeers = (subjects: readonly Subject[], { stack, file }: Pick<SubjectRef, 'stack' | 'file'>) =>
  subjects.filter((subject) => subject.stack === stack && subject.file === file);

export function toSubjectRef(subject: Subject, subjects: readonly Subject[]): SubjectRef {
  const { stack, file } = subject;
  const peers = listPeers(subjects, subject);
  const peerKeys = isBlank(subject) ? undefined : peers.map(getSubjectKey);
  return { stack, file, key: getSubjectKey(subject), index: peers.indexOf(subject), peerKeys };
}

/** The subject with that key. Otherwise the one in its place, if that is blank or has a name that is new. */
export function findSubject(ref: SubjectRef, subjects: readonly Subject[]): Subject | undefined {
  const named = subjects.find((subject) => getSubjectKey(subject) === ref.key);
  const successor = listPeers(subjects, ref)[ref.index];
  if (named !== undefined || successor === undefined) return named;
  const isRenamed = ref.peerKeys !== undefined && !ref.peerKeys.includes(getSubjectKey(successor));
  return isRenamed || isBlank(successor) ? successor : undefined;
}

/** The record about this subject. One that names it comes before one whose subject it has replaced. */
export const findRecord = <Item extends SubjectRef>(
  records: readonly Item[],
  subject: Subject,
  subjects: readonly Subject[],
): Item | undefined =>
  records.find(({ key }) => key === getSubjectKey(subject)) ??
  records.findLast((record) => findSubject(record, subjects) === subject);
