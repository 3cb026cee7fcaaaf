import { logSources } from '../log-parser/logSources.ts';
import { accept, describeValue, oneOf, refuse } from '../simulation/scenarios/validation.ts';
import type { Command } from './context.ts';
import { write } from './output.ts';

/** Prints the few lines with which a system gives its log. */
export const logsCommand: Command = {
  name: 'logs',
  usage: 'logs [SYSTEM]',
  sentence: 'how you get the log of your own queue, which all commands take in place of a SCENARIO: ready queries',
  options: [],
  async run({ words, stdout }) {
    const wanted = words.operands.join(' ').toLowerCase();
    const found = logSources.filter(({ system }) => system.toLowerCase().includes(wanted));
    if (found.length === 0) {
      const systems = logSources.map(({ system }) => system);
      return refuse('SYSTEM', `there is no query for ${describeValue(wanted)}: expected ${oneOf(systems)}`);
    }
    const told = found.map(({ system, about, code, source }) => `${system}\n${about}\n\n${code}\n\n${source}\n`);
    await write(stdout, told.join('\n\n'));
    return accept(0);
  },
};
