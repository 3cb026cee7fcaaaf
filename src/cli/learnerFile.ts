import { readFileSync, writeFileSync } from 'node:fs';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { decodeText } from '#engine/simulation/scenarios/encoding.ts';
import { IS_WORK_FILE, isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';
import { RuleCodeError } from '#runs/grader/ruleCodeError.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';

/**
 * A rule from a learner's TypeScript file, running in the sandbox. `decideAgain` uses a separate instance, which shares
 * no state with `decide`.
 */
export type LearnerFile = {
  readonly code: string;
  decide(question: Json): Json;
  decideAgain(question: Json): Json;
  close(): void;
};

/**
 * Throws a `RuleCodeError` if the code can't run. `engineUrl` points to `quickjs.wasm`; `onPrint` receives
 * `console.log` output.
 */
export async function loadLearnerFile(
  exercise: Exercise,
  path: string,
  engineUrl: URL,
  onPrint: (line: string) => void,
): Promise<LearnerFile> {
  const { loadEngine, compileRule } = await import('#runs/grader/sandbox/sandbox.ts');
  const text = decodeText(readFileSync(path), 'it');
  if (!text.ok) throw new RuleCodeError(text.problem.sentence);
  if (isWorkFile(text.value)) throw new RuleCodeError(`it ${IS_WORK_FILE}`);
  const code = text.value;
  const instantiate = compileRule(await loadEngine(readFileSync(engineUrl)), exercise, code);
  const [first, second] = [await instantiate(onPrint), await instantiate()];
  return {
    code,
    decide: first.decide,
    decideAgain: second.decide,
    close() {
      first.close();
      second.close();
    },
  };
}

/** The TypeScript starter file of an exercise. */
export function createStarterFile(exercise: Exercise): string {
  const width = Math.max(...exercise.api.map(({ signature }) => signature.length));
  const lines = [
    exercise.question,
    '',
    ...exercise.task.split(/(?<=[.?]) /),
    '',
    ...exercise.api.map(({ signature, description }) => `${signature.padEnd(width)}  ${description}`),
    '',
    '@ts-nocheck: the simulation knows these words, your editor does not.',
  ];
  return `${lines.map((line) => `// ${line}`.trimEnd()).join('\n')}\n\n${exercise.starter.code.trimEnd()}\n`;
}

/** Writes a file unless it exists. Returns whether it was created. */
export function writeFileIfMissing(path: string, text: string): boolean {
  try {
    writeFileSync(path, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/** Removes the leading comment block, which documents the rule's API. */
export const stripHeaderComment = (code: string): string => code.replace(/^(?:\s*\/\/.*\r?\n|\s*\n)+/, '');
