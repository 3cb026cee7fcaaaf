import { IS_WORK_FILE, isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';
import { isKafka, type StackId } from '#engine/vendors/stacks.ts';
import { findCoverage } from './coverage.ts';
import { MAX_CONFIG_BYTES, refuseFile, TOO_LARGE } from './decode.ts';
import { withDistinctNames } from './distinctNames.ts';
import { FileRefusal } from './entry.ts';
import { findOtherSubjects, readInferredSubjects } from './otherSubjects.ts';
import { type ParsedFile, parseFile } from './parseFile.ts';
import { readCSharpConsumers } from './readers/csharp.ts';
import { readLeases, readWorkloads } from './readers/kubernetes.ts';
import { isTemplate, readQueueTriggers } from './readers/lambda.ts';
import { checkServiceSize, inlineIncludes, refuseMissingIncludes } from './readers/serverlessIncludes.ts';
import { readSpringConsumers } from './readers/spring.ts';
import type { ConfigFile, Refusal, StackKeys, Subject } from './types.ts';
import { CSHARP_FORMS, refuseUncovered } from './uncovered.ts';

/** The readers that know a file's structure, and so need no hint from the user. */
const READERS: { readonly [stack in StackId]?: (files: readonly ParsedFile[], stack: StackKeys) => Subject[] } = {
  kubernetes: readWorkloads,
  'client-go': readLeases,
  'sqs-lambda': readQueueTriggers,
  'kafka-spring': readSpringConsumers,
  librdkafka: readCSharpConsumers,
};

/** More subjects than anybody reads, and each costs replays. */
const MAX_SUBJECTS = 200;

const CLOUD_STREAM =
  'configures Spring Cloud Stream, whose bindings Lockstep doesn’t read. For a Kafka binding, give its values, as in --stack kafka-spring --set max.poll.records=500, or type them into the form.';

export type Reading = {
  readonly subjects: readonly Subject[];
  /** The files that can't be read, in whole or in part. */
  readonly refusals: readonly Refusal[];
  readonly notes: readonly string[];
};

/** Why the file would be refused, whichever files come with it. */
export function findFileRefusal(source: ConfigFile | Refusal, named?: StackKeys): Refusal | undefined {
  if ('reason' in source) return source;
  if (source.text.trim() === '') return refuseFile(source.name, 'nothing', 'is empty: expected a configuration file.');
  try {
    parseFile(source, named?.id);
    return undefined;
  } catch (error) {
    if (!(error instanceof FileRefusal)) throw error;
    return refuseFile(source.name, error.reason, error.message, error.line);
  }
}

/**
 * Finds what the files configure. If no reader finds a stack, its keys are looked for anywhere, provided that the user
 * has named it, or that a file has keys which only this stack has.
 */
export function readSubjects(
  sources: readonly (ConfigFile | Refusal)[],
  stacks: readonly StackKeys[],
  named?: StackKeys,
): Reading {
  const refusals = sources.filter((source) => 'reason' in source);
  /** Undefined if the file is refused. */
  function attempt<T>(name: string, read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof FileRefusal)) throw error;
      const refusal = refuseFile(name, error.reason, error.message, error.line);
      if (!refusals.some(({ sentence }) => sentence === refusal.sentence)) refusals.push(refusal);
      return undefined;
    }
  }
  const parsedFiles = sources.flatMap((source) => {
    if ('reason' in source) return [];
    const { name, text } = source;
    const file = attempt(name, () => {
      if (isWorkFile(text)) throw new FileRefusal('syntax', undefined, `${IS_WORK_FILE}.`);
      if (text.length > MAX_CONFIG_BYTES) throw new FileRefusal('size', undefined, TOO_LARGE);
      return parseFile({ name, text }, named?.id);
    });
    return file ?? [];
  });
  const files = inlineIncludes(parsedFiles).map((file) => {
    // A template's keys belong to its resources, so only its own reader may see them.
    const getDocuments = () => (file.trees.some(isTemplate) && named?.id === 'sqs-lambda' ? [] : file.getDocuments());
    return { ...file, getDocuments: () => attempt(file.name, getDocuments) ?? [] };
  });
  const subjects = stacks
    .flatMap((stack) => READERS[stack.id]?.(files, stack) ?? [])
    .map((subject): Subject => ({ ...subject, isRecognised: true }));
  for (const file of files) for (const root of file.trees.filter(isTemplate)) checkServiceSize(file, root);
  const hasCSharp = files.some(({ isCSharp }) => isCSharp);
  const forGivenFiles = (stack: StackKeys): StackKeys =>
    hasCSharp ? { ...stack, elsewhere: stack.elsewhereWithCSharp ?? stack.elsewhere } : stack;
  const missingIncludes = files.flatMap(({ name, trees }) =>
    trees.filter(isTemplate).flatMap((root) => refuseMissingIncludes(name, root, files) ?? []),
  );
  // The other files may be parts of such a service, whose keys mean nothing alone.
  const looseStacks = stacks.filter(({ id }) => id !== 'sqs-lambda' || missingIncludes.length === 0);
  const inferred = readInferredSubjects(parsedFiles, subjects, looseStacks.map(forGivenFiles), named);
  const hasOnlyJobs = [...subjects, ...inferred.subjects].every(({ isJob }) => isJob);
  for (const subject of inferred.subjects) if (hasOnlyJobs || !subject.isJob) subjects.push(subject);
  if (
    named !== undefined &&
    looseStacks.some(({ id }) => id === named.id) &&
    !subjects.some(({ stack }) => stack === named.id)
  )
    for (const subject of findOtherSubjects(files, forGivenFiles(named))) subjects.push(subject);
  if (subjects.length > MAX_SUBJECTS) {
    const { file, line } = subjects[MAX_SUBJECTS]!;
    const predicate = `is beyond the first ${MAX_SUBJECTS} things to check: give fewer files, or a part of this one.`;
    refusals.push(refuseFile(file, 'size', predicate, line));
  } else {
    for (const { name, exceededLimits } of files)
      for (const limit of exceededLimits)
        refusals.push(refuseFile(name, 'size', `is only read up to the limit of ${limit}: give the rest separately.`));
  }
  const notes = files.flatMap(({ name, hasTabs }) =>
    hasTabs
      ? refuseFile(name, 'syntax', 'is indented with tabs, which YAML forbids. They were read as spaces.').sentence
      : [],
  );
  // Beside other subjects, these files are skipped checks, unless the user has asked for another stack.
  const skip = (stack: StackId, refusal: Refusal) => {
    if (
      subjects.length === 0 ||
      named === undefined ||
      named.id === stack ||
      (isKafka(named.id) && stack === 'kafka-java')
    )
      refusals.push(refusal);
    else notes.push(refusal.sentence);
  };
  for (const refusal of missingIncludes) skip('sqs-lambda', refusal);
  // Without any subject, the caller's refusal says so.
  const unread = subjects.length === 0 || named !== undefined ? [] : inferred.ambiguousFiles;
  for (const { name } of unread)
    refusals.push(
      refuseFile(name, 'nothing', 'has keys that several Kafka clients share: name its stack to check them.'),
    );
  if (subjects.length > 0 && !subjects.some(({ stack }) => stack === 'librdkafka'))
    for (const { name } of files.filter(({ isCSharp, text }) => isCSharp && /\bConsumerConfig\b/.test(text)))
      skip('librdkafka', refuseFile(name, 'nothing', `has a ConsumerConfig that Lockstep can’t read. ${CSHARP_FORMS}`));
  for (const { name } of inferred.cloudStreamFiles)
    if (!subjects.some(({ file }) => file === name)) skip('kafka-spring', refuseFile(name, 'nothing', CLOUD_STREAM));
  if (subjects.length > 0 && subjects.length <= MAX_SUBJECTS) {
    const refusedNames = [...unread, ...inferred.cloudStreamFiles].map(({ name }) => name);
    const others = files.filter(
      ({ name }) => !refusedNames.includes(name) || subjects.some(({ file }) => file === name),
    );
    const coverage = findCoverage(others, subjects);
    for (const { stack, refusal } of coverage.leftOut) skip(stack, refusal);
    for (const note of coverage.notes) notes.push(note);
  }
  // A document's keys of Kafka can be checked once their client is named.
  if (subjects.length === 0 && refusals.length === 0 && inferred.ambiguousFiles.length === 0)
    refusals.push(...files.flatMap((file) => refuseUncovered(file) ?? []));
  return { subjects: withDistinctNames(subjects.slice(0, MAX_SUBJECTS)), refusals, notes };
}
