import { readFileSync, writeFileSync } from 'node:fs';
import { RuleCodeError } from '../grader/ruleCodeError.ts';
import type { Json } from '../simulation/kernel/types.ts';
import { decodeText } from '../simulation/scenarios/encoding.ts';
import type { Exercise } from '../worlds/exercise.ts';

/** The rule in a learner's own TypeScript file, which runs in the sandbox. `decideAgain` remembers nothing of what `decide` was asked. */
export type LearnerFile = {
  readonly code: string;
  decide(question: Json): Json;
  decideAgain(question: Json): Json;
  close(): void;
};

/** Throws a `RuleCodeError` where the code can't run. `engineUrl` is `quickjs.wasm`; `onPrint` hears `console.log`. */
export async function openFile(
  exercise: Exercise,
  path: string,
  engineUrl: URL,
  onPrint: (line: string) => void,
): Promise<LearnerFile> {
  const { loadEngine, compileRule } = await import('../grader/sandbox/sandbox.ts');
  const text = decodeText(readFileSync(path), 'it');
  if (!text.ok) throw new RuleCodeError(text.problem.sentence);
  const code = text.value;
  const open = compileRule(await loadEngine(readFileSync(engineUrl)), exercise, code);
  const [first, second] = [await open(onPrint), await open()];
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

/** What a learner begins with in TypeScript. */
export function starterFile(exercise: Exercise): string {
  const width = Math.max(...exercise.words.map(({ word }) => word.length));
  const lines = [
    exercise.question,
    '',
    ...exercise.words.map(({ word, means }) => `${word.padEnd(width)}  ${means}`),
    '',
    '@ts-nocheck: the simulation knows these words, your editor does not.',
  ];
  return `${lines.map((line) => `// ${line}`.trimEnd()).join('\n')}\n\n${exercise.starter.code.trimEnd()}\n`;
}

/** Writes a new file, and answers whether it did: one that is there stays as it is. */
export function begin(path: string, text: string): boolean {
  try {
    writeFileSync(path, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/** The code without the lines above it, which explain the words. */
export const withoutHeading = (code: string): string => code.replace(/^(?:\s*\/\/.*\r?\n|\s*\n)+/, '');
