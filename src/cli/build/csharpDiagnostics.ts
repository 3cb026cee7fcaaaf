import { basename } from 'node:path';
import { ProgramError, type ProgramWarning } from '../../simulation/programs/protocol.ts';

/** The name under which the learner's code is compiled. */
export const SOURCE_NAME = 'LearnerProgram.cs';

/** MSBuild's canonical format, which the compiler shares: `origin(line,column): error CODE: text`. */
const DIAGNOSTIC = /^(?:(.*?)(?:\((\d+)[\d,]*\))? ?: )?(error|warning) (\w*): (.*)$/gm;
const UNAWAITED_CALL = 'CS4014';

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

/** The topmost error in the learner's file, or else the first in any other. */
export function toCompilerError(output: string): ProgramError {
  const errors = parseDiagnostics(output).filter(({ isError }) => isError);
  const [own] = errors.filter(({ file }) => file === SOURCE_NAME).sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  if (own !== undefined) return new ProgramError(describe(own), own.line);
  const [other] = errors;
  if (other === undefined) return new ProgramError(`The C# compiler failed: ${getFirstLine(output)}`);
  const place = other.line === undefined ? '' : `${other.file}, line ${other.line}: `;
  return new ProgramError(place + describe(other));
}

export function toProjectError(output: string, projectName: string): ProgramError {
  const error = parseDiagnostics(output).find(({ isError }) => isError);
  const reason = error === undefined ? getFirstLine(output) : describe(error);
  if (error?.code.startsWith('NU'))
    return new ProgramError(`The packages of ${projectName} can’t be restored: ${reason}`);
  return new ProgramError(`${projectName} can’t be built: ${reason}`);
}

export function listUnawaitedCalls(output: string): readonly ProgramWarning[] {
  const lines = parseDiagnostics(output)
    .filter(({ file, code }) => file === SOURCE_NAME && code === UNAWAITED_CALL)
    .flatMap(({ line }) => line ?? []);
  return [...new Set(lines)].map((line) => ({
    line,
    sentence: 'Nothing awaits this call, so the code goes on at once.',
  }));
}
