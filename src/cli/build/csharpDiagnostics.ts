import { basename } from 'node:path';
import { ProgramError, type ProgramWarning } from '#engine/simulation/programs/protocol.ts';

/** The names under which the learner's files are compiled. */
export const getSourceName = (index: number): string => `LearnerProgram${index}.cs`;
const SOURCE_NAME = /^LearnerProgram\d+\.cs$/;

/** MSBuild's canonical format, which the compiler shares: `origin(line,column): error CODE: text`. */
const DIAGNOSTIC = /^(?:(.*?)(?:\((\d+)[\d,]*\))? ?: )?(error|warning) (\w*): (.*)$/gm;
const UNAWAITED_CALL = 'CS4014';
const UNKNOWN_TYPE = ['CS0246', 'CS0234'];
/** In an expression such as `RetryPolicy.Default`, only the capital letter suggests a type. */
const UNKNOWN_CAPITALIZED_NAME = /^The name '[A-Z]\w*' does not exist/;
const LOGGER_FACTORY = /'LoggerFactory'/;
const NUMBER_AS_DURATION = /from '(?:int|long|double)' to 'System.TimeSpan\??'|from 'System.TimeProvider' to '.*Token'/;
/** Two of these are only warnings, although the learner's entry point then replaces the host's. */
const SECOND_ENTRY_POINT = ['CS0017', 'CS7022', 'CS8892'];
const USING_DIRECTIVE = /^\s*(?:global )?using (?:static |\w+ = )?([\w.]+);/;

type Diagnostic = {
  readonly file: string;
  readonly line: number | undefined;
  readonly isError: boolean;
  readonly code: string;
  readonly text: string;
};

function parseDiagnostics(output: string): readonly Diagnostic[] {
  return [...output.matchAll(DIAGNOSTIC)].map(([, origin = '', line, severity, code = '', text = '']) => ({
    file: basename(origin),
    line: line === undefined ? undefined : Number(line),
    isError: severity === 'error',
    code,
    text: text.trim(),
  }));
}

const describe = ({ text, code }: Diagnostic) => `${text.replace(/\.$/, '')}${code === '' ? '' : ` (${code})`}.`;

const getFirstLine = (output: string) => output.trim().split(/\r?\n/)[0] || 'it gave no reason.';

export const hasOwnEntryPoint = (output: string): boolean =>
  parseDiagnostics(output).some(({ code }) => SECOND_ENTRY_POINT.includes(code));

function findAdvice({ code, text, line = 0 }: Diagnostic, source: string, projectName: string): string | undefined {
  if (NUMBER_AS_DURATION.test(text))
    return 'Pass the duration as a `TimeSpan`, such as `TimeSpan.FromMilliseconds(10)`.';
  if (!UNKNOWN_TYPE.includes(code) && !UNKNOWN_CAPITALIZED_NAME.test(text)) return undefined;
  const addPackage = `To add a package, run: dotnet add "${projectName}" package`;
  const addFile = `If it’s in another file of yours, list that file in ${projectName}: \`<ItemGroup><Compile Include="Other.cs" /></ItemGroup>\`.`;
  const namespace = USING_DIRECTIVE.exec(source.split('\n')[line - 1] ?? '')?.[1];
  if (LOGGER_FACTORY.test(text)) return `${addPackage} Microsoft.Extensions.Hosting`;
  if (text.includes("in the namespace 'Microsoft")) return `${addPackage} NAME`;
  return namespace === undefined ? addFile : `${addFile} ${addPackage} NAME`;
}

/** The topmost error in the learner's listing, or else the first in any other file. */
export function toCompilerError(output: string, source: string, projectName: string): ProgramError {
  const errors = parseDiagnostics(output).filter(({ isError, code }) => isError && !SECOND_ENTRY_POINT.includes(code));
  const [own] = errors.filter(({ file }) => SOURCE_NAME.test(file)).sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  if (own !== undefined) {
    const advice = findAdvice(own, source, projectName);
    return new ProgramError(advice === undefined ? describe(own) : `${describe(own)} ${advice}`, own.line);
  }
  if (hasOwnEntryPoint(output))
    return new ProgramError(
      'Lockstep starts your class itself, so remove the Main method or the top-level statements. If they’re in a further file, leave that file out of the project.',
    );
  const [other] = errors;
  if (other === undefined) return new ProgramError(`The C# compiler failed: ${getFirstLine(output)}`);
  const place = other.line === undefined ? '' : `${other.file}, line ${other.line}: `;
  return new ProgramError(place + describe(other));
}

export function toProjectError(output: string, projectName: string): ProgramError {
  const error = parseDiagnostics(output).find(({ isError }) => isError);
  const reason = error === undefined ? getFirstLine(output) : describe(error);
  if (error?.code.startsWith('NU'))
    return new ProgramError(`The packages for ${projectName} can’t be restored: ${reason}`);
  return new ProgramError(`${projectName} can’t be built: ${reason}`);
}

export function listUnawaitedCalls(output: string): readonly ProgramWarning[] {
  const lines = parseDiagnostics(output)
    .filter(({ file, code }) => SOURCE_NAME.test(file) && code === UNAWAITED_CALL)
    .flatMap(({ line }) => line ?? []);
  return [...new Set(lines)].map((line) => ({
    line,
    sentence:
      'Nothing awaits this call, so your code continues without waiting for it. If that’s what you want, put `_ =` before the call.',
  }));
}
