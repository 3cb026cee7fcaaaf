import { isKafka } from '#engine/vendors/stacks.ts';
import { FileRefusal } from './entry.ts';
import { type InferredStacks, inferStacks } from './inferStacks.ts';
import type { ParsedFile } from './parseFile.ts';
import { getLayer } from './readers/appSettings.ts';
import { readWorkloads } from './readers/kubernetes.ts';
import { isTemplate } from './readers/lambda.ts';
import { readLooseKeys } from './readers/loose.ts';
import { get } from './tree.ts';
import type { StackKeys, Subject } from './types.ts';

/* The subjects that no reader recognises by a file's structure. */

export function findOtherSubjects(files: readonly ParsedFile[], stack: StackKeys): readonly Subject[] {
  // A Job, a custom resource or a fragment has pods too.
  const pods = stack.id === 'kubernetes' ? readWorkloads(files, stack, { isAnyKind: true }) : [];
  return pods.length > 0 ? pods : readLooseKeys(files, stack);
}

type Candidate = InferredStacks & { readonly file: ParsedFile };

/** Nobody has asked for the file's keys, so having too many is no reason to refuse it. */
function toCandidate(file: ParsedFile): Candidate[] {
  try {
    return [{ file, ...inferStacks(file.getDocuments().flat()) }];
  } catch (error) {
    if (error instanceof FileRefusal) return [];
    throw error;
  }
}

/** It may have no telling key, but is read together with the stack's other files. */
function isCompanion(file: ParsedFile, { id }: StackKeys): boolean {
  if (id === 'librdkafka') return getLayer(file) !== undefined;
  return (
    id === 'sqs-lambda' && /"(FunctionArn|FunctionName|EventSourceArn|ReservedConcurrentExecutions)"/.test(file.text)
  );
}

type Inferred = {
  readonly subjects: readonly Subject[];
  /** The files with a Kafka consumer whose client we can't tell. */
  readonly ambiguousFiles: readonly ParsedFile[];
  /** The files that configure Spring Cloud Stream. */
  readonly cloudStreamFiles: readonly ParsedFile[];
};

/** Reads the files that have no `recognised` subject as the stacks that their keys belong to, except for `named`. */
export function readInferredSubjects(
  files: readonly ParsedFile[],
  recognised: readonly Subject[],
  stacks: readonly StackKeys[],
  named: StackKeys | undefined,
): Inferred {
  const found = new Set(recognised.map(({ stack }) => stack));
  // Beside a service's own files, a Job or a ConfigMap only supports it.
  const isSupporting = ({ trees }: ParsedFile) => found.size > 0 && trees.some((tree) => get(tree, 'kind'));
  const candidates = files
    .filter((file) => !recognised.some((subject) => subject.file === file.name))
    .filter((file) => !file.trees.some(isTemplate) && !isSupporting(file))
    .flatMap(toCandidate);

  // Java's keys are Spring's too, and a Spring application may take them from any file.
  const hasSpring = found.has('kafka-spring') || candidates.some((other) => other.stacks.includes('kafka-spring'));
  const isJavaRuledOut = hasSpring || (named !== undefined && isKafka(named.id));
  const isOpen = ({ id }: StackKeys) => id !== named?.id && !found.has(id) && !(id === 'kafka-java' && isJavaRuledOut);

  const subjects = stacks.filter(isOpen).flatMap((stack) => {
    const hasOwnKeys = (candidate: Candidate) => candidate.stacks.includes(stack.id);
    if (!candidates.some(hasOwnKeys)) return [];
    const together = candidates.filter((candidate) => hasOwnKeys(candidate) || isCompanion(candidate.file, stack));
    return findOtherSubjects(
      together.map(({ file }) => file),
      stack,
    );
  });

  const hasKafka = [...recognised, ...subjects].some(({ stack }) => isKafka(stack));
  const hasConsumer = (file: ParsedFile) =>
    stacks.some((stack) => isKafka(stack.id) && readLooseKeys([file], stack).length > 0);
  const ambiguous = hasKafka ? [] : candidates.filter(({ hasAmbiguousKafkaKeys }) => hasAmbiguousKafkaKeys);
  return {
    subjects: subjects.map((subject) => ({ ...subject, isRecognised: true })),
    ambiguousFiles: ambiguous.map(({ file }) => file).filter(hasConsumer),
    cloudStreamFiles: candidates.filter(({ hasCloudStreamKeys }) => hasCloudStreamKeys).map(({ file }) => file),
  };
}
