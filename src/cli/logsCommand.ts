import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { findLogSources, logSources } from '#tools/log-parser/file/logSources.ts';
import type { CliCommand } from './context.ts';
import { write } from './output.ts';

/** Prints the queries that export a log from each supported system. */
export const logsCommand: CliCommand = async ({ args, stdout }) => {
  const search = args.operands.join(' ').toLowerCase();
  const found = findLogSources(search);
  if (found.length === 0) {
    const systems = logSources.map(({ system }) => system);
    return refuse('SYSTEM', `there is no query for ${describeValue(search)}: expected ${formatAlternatives(systems)}`);
  }
  const sections = found.map(
    ({ system, instructions: about, code, docsUrl: source }) => `${system}\n${about}\n\n${code}\n\n${source}\n`,
  );
  await write(stdout, sections.join('\n\n'));
  return accept(0);
};
