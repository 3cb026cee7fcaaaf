import { ProgramError, type ProgramHost } from '../../simulation/programs/protocol.ts';
import type { Program } from '../../worlds/shared/programs/program.ts';
import type { RuleHost } from '../context.ts';
import { DEFAULT_TIMEOUTS, openLines } from '../program.ts';
import type { CompiledProgram } from './language.ts';

export function startCSharpHost(assemblyPath: string, { id }: Program, host: RuleHost): CompiledProgram {
  const { send, receive, close } = openLines(['dotnet', assemblyPath, id[0]!.toUpperCase() + id.slice(1)], host);
  const step: ProgramHost['step'] = (input) => {
    send(JSON.stringify(input));
    const received = receive(performance.now() + DEFAULT_TIMEOUTS.firstAnswerMs);
    if (received === undefined) throw new ProgramError('This loop never lets time pass.');
    if ('ended' in received) throw new ProgramError(`Your program has ended (${received.ended}).`);
    const { mistake, ...output } = JSON.parse(received.line);
    if (mistake !== undefined) throw new ProgramError(mistake.sentence, mistake.line || undefined);
    return output;
  };
  return { open: async () => ({ step, listWarnings: () => [], close() {} }), close };
}
