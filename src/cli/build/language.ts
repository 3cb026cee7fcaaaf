import type { OpenHost } from '../../grader/programs/runtime.ts';
import type { LanguageId, ProgramGuide } from '../../grader/programs/servedFile.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import type { RuleHost } from '../context.ts';

/** The one file that the command runs. `name` is what the user typed, and `path` is absolute. */
export type ProgramFile = { readonly program: Program; readonly name: string; readonly path: string };

/** Runs never overlap. `open` also works after a run that ended in a mistake. */
export type CompiledProgram = { readonly open: OpenHost; close(): Promise<void> };

/** Compiles one file, any number of times. The previous program is closed before the next is compiled. */
export type Compiler = {
  /** A sentence for each thing that was created or updated beside the file. */
  readonly notices: readonly string[];
  /** The other files whose change needs a new compilation, such as the project. */
  readonly dependencies: readonly string[];
  /** `code` is the file's text as it was last read. Throws a `ProgramError` if it doesn't compile. */
  compile(code: string): Promise<CompiledProgram>;
  close(): Promise<void>;
};

export type Language = {
  readonly id: LanguageId;
  readonly extensions: readonly string[];
  /** Undefined if the program's own texts fit. */
  getGuide(program: Program, host: RuleHost): ProgramGuide | undefined;
  /** Creates the starter and its project, unless they exist. Throws a `ProgramError` if no program can be run here. */
  prepare(file: ProgramFile, host: RuleHost): Promise<Compiler>;
};
