import { COMMAND_TABLE, COMMANDS_BY_TASK, type CommandName, type CommandSpec, PAGE_OPTIONS } from './commandTable.ts';
import { indent, wrap } from './output.ts';

const WIDTH = 80;
const NAME_WIDTH = Math.max(...Object.keys(COMMAND_TABLE).map((name) => name.length));
const HELP_OPTION = { '-h, --help': 'Show this help' };

type Lines = readonly string[];

const section = (heading: string, lines: Lines): Lines => (lines.length === 0 ? [] : [`${heading}:`, ...indent(lines)]);

const joinSections = (sections: readonly Lines[]): string =>
  sections.flatMap((lines) => (lines.length === 0 ? [] : `${lines.join('\n')}\n`)).join('\n');

function formatDefinitions(definitions: { readonly [term: string]: string }): Lines {
  const column = Math.max(...Object.keys(definitions).map((term) => term.length)) + 2;
  return Object.entries(definitions).flatMap(([term, text]) =>
    wrap(text, WIDTH - column - 2).map((line, index) => (index === 0 ? term : '').padEnd(column) + line),
  );
}

/** An npx command fills more than half a line, so a page spells it out only once. */
const explainInvocation = (shown: string, typed: string): Lines =>
  shown === typed ? [] : section(`In place of "${shown}", type`, [typed]);

/** `servesPage` says whether the executable opens the page when it gets no command. */
export const formatOverview = (commandPrefix: string, { servesPage }: { readonly servesPage: boolean }): string =>
  joinSections([
    ['Lockstep is a playground for distributed systems.'],
    section(
      'Usage',
      formatDefinitions({
        ...(servesPage && { 'lockstep [--port N]': 'Open the page in your browser' }),
        'lockstep COMMAND …': 'Run one of the commands below',
        'lockstep help COMMAND': 'Show a command’s options and examples',
      }),
    ),
    ...Object.entries(COMMANDS_BY_TASK).map(([task, names]) =>
      section(
        task,
        names.map((name) => `${name.padEnd(NAME_WIDTH)}  ${COMMAND_TABLE[name].summary}`),
      ),
    ),
    section(
      'Options',
      formatDefinitions({ ...(servesPage && PAGE_OPTIONS), ...HELP_OPTION, '--version': 'Show the version' }),
    ),
    ['To turn colours off, set the environment variable NO_COLOR to 1.'],
    explainInvocation('lockstep', commandPrefix),
  ]);

export function formatHelpPage(spec: Omit<CommandSpec, 'summary'>, shown: string, typed = shown): string {
  const toCommandLine = (args: string) => `${shown} ${args}`.trimEnd();
  return joinSections([
    ...spec.purpose.map((paragraph) => wrap(paragraph, WIDTH)),
    section('Usage', spec.usage.map(toCommandLine)),
    section('Options', formatDefinitions({ ...spec.options, ...HELP_OPTION })),
    section('Exit status', formatDefinitions({ 2: 'The input is invalid', ...spec.exitStatuses })),
    section(spec.examples.length === 1 ? 'Example' : 'Examples', spec.examples.map(toCommandLine)),
    explainInvocation(shown, typed),
  ]);
}

/** `typed` is what users type before the command's arguments. */
export const formatCommandHelp = (name: CommandName, typed: string): string =>
  formatHelpPage(COMMAND_TABLE[name], `lockstep ${name}`, typed);
