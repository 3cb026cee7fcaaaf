import type { OpenHost } from '#runs/grader/programs/runtime.ts';
import type { LanguageId, ProgramGuide } from '#runs/grader/programs/servedFile.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import type { Harm, Level, Program } from '#worlds/common/programs/program.ts';
import type { RuleHost } from '../context.ts';
import type { Grade } from './grade.ts';

/** The file that the command names. `name` is what the user typed, and `path` is absolute. */
export type ProgramFile = {
  readonly program: Program;
  readonly name: string;
  readonly path: string;
  /** What the learner types before a command's name. The default runs the tarball. */
  readonly commandPrefix?: string;
};

/** Runs never overlap. `open` also works after a run that ended in a mistake. */
export type CompiledProgram = { readonly open: OpenHost; close(): Promise<void> };

/** Saves a failing run for the learner's debugger. */
export type ReplayRecorder = {
  record(level: Level, seed: number, open: OpenHost): OpenHost;
  /** Saves the reported failure as soon as it is known. */
  update(grade: Grade, mistake: CodeError | undefined): void;
  /** Saves the run that was recorded last, in place of any level's. */
  saveBug(failure: Harm | CodeError): void;
  /** Call it when the code has changed. */
  reset(): void;
  /** How to replay the current code's failure, if it has one. `runName` is what the advice calls that run. */
  findAdvice(runName?: string): string | undefined;
};

/** Compiles one file, any number of times. The previous program is closed before the next is compiled. */
export type Compiler = {
  readonly replays?: ReplayRecorder;
  /** A sentence for each thing that was created or updated beside the file. */
  readonly notices: readonly string[];
  /** The other files whose change needs a new compilation, such as the project. */
  readonly dependencies: readonly string[];
  /** Whether the program's further files have changed since the last call or compilation. */
  pollFurtherFiles?(): boolean;
  /**
   * `code` is the file's text as it was last read. `onListing` gets it with any further files, as the text that all line
   * numbers refer to. Throws a `ProgramError` if it doesn't compile.
   */
  compile(code: string, onListing?: (listing: string) => void): Promise<CompiledProgram>;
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
