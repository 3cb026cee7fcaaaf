/* Splits a container's command line into the programs that it runs. It follows `sh -c`, and evaluates nothing. */

export type Word = { readonly text: string; readonly line: number };

export type ShellCommand = {
  /** Without quotes, redirections, and the keywords and assignments before the program. */
  readonly words: readonly Word[];
  /** It stands in a branch, a loop or a function, or after `||`. */
  readonly isConditional: boolean;
  readonly isInLoop: boolean;
  /** It doesn't delay the next command: it runs in the background, or in a pipeline. */
  readonly isConcurrent: boolean;
};

const MAX_SCRIPT_LENGTH = 20_000;
const MAX_SHELL_DEPTH = 3;

const WORD = /(?:'[^']*'|"(?:[^"\\]|\\.)*"|`[^`]*`|\$\((?:[^()]|\([^()]*\))*\)|\\.|[^\s;&|()<>'"`\\])+/;
const REDIRECTION = /\d?(?:&>>?|[<>]&|>>?|<)/;
const HEREDOC = /<<-?\s*['"]?(?<end>\w+)['"]?.*?\n\s*\k<end>\b/;
const TOKEN = new RegExp(
  `\\\\\\n|#[^\\n]*|${HEREDOC.source}|(?<redirection>${REDIRECTION.source})|(?<operator>&&|\\|\\||\\(\\)|[;&|()\\n])|(?<word>${WORD.source})`,
  'gs',
);

type Block = 'loop' | 'branch' | 'group';

const OPENERS = new Map<string, Block>([
  ['while', 'loop'],
  ['until', 'loop'],
  ['for', 'loop'],
  ['if', 'branch'],
  ['case', 'branch'],
  ['{', 'group'],
]);
const CLOSERS = ['done', 'fi', 'esac', '}'];
const PREFIX = /^(then|else|elif|do|!|exec|time|\w+=.*)$/s;

export const getProgram = (word: Word | undefined): string => word?.text.replace(/^.*\//, '') ?? '';

const removeQuotes = (text: string): string =>
  text.replace(
    /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/gs,
    (_, single?: string, double?: string, escaped?: string) =>
      single ?? double?.replace(/\\(["\\$])/g, '$1') ?? escaped!,
  );

/** The simple commands of a script, in their order. */
export function splitScript(script: Word): ShellCommand[] {
  const commands: ShellCommand[] = [];
  /** `start` is the index of a block's first command. */
  const blocks: { readonly kind: Block; readonly isSubshell: boolean; readonly start: number }[] = [];
  let words: Word[] = [];
  let lastOperator = ';';
  let isRedirected = false;
  /** The index of the first command that a following `&` puts in the background. */
  let listStart = 0;
  // A script in a YAML block begins on the line after its `|`.
  let line = script.line + Number(script.text.includes('\n'));

  function open(kind: Block, isSubshell = false): void {
    const isOptional = kind === 'group' && (lastOperator === '||' || lastOperator === '()');
    blocks.push({ kind: isOptional ? 'branch' : kind, isSubshell, start: listStart });
  }
  function close(): void {
    listStart = blocks.pop()?.start ?? listStart;
  }
  function endCommand(operator: string): void {
    if (words.length > 0)
      commands.push({
        words,
        isConditional: lastOperator === '||' || blocks.some(({ kind }) => kind !== 'group'),
        isInLoop: blocks.some(({ kind }) => kind === 'loop'),
        isConcurrent: operator === '|',
      });
    if (operator === '(') open('group', true);
    // A pattern of `case` ends with a parenthesis too.
    if (operator === ')' && blocks.at(-1)?.isSubshell) close();
    if (operator === '&')
      for (let index = listStart; index < commands.length; index++)
        commands[index] = { ...commands[index]!, isConcurrent: true };
    const isContinued = operator === '\n' && words.length === 0 && ['&&', '||', '()'].includes(lastOperator);
    words = [];
    if (isContinued) return;
    if (';&\n'.includes(operator)) listStart = commands.length;
    lastOperator = operator;
  }
  function addWord(text: string): void {
    const isFirst = words.length === 0;
    if (isFirst && OPENERS.has(text)) open(OPENERS.get(text)!);
    else if (isFirst && CLOSERS.includes(text)) close();
    else if (!isFirst || !PREFIX.test(text)) words.push({ text: removeQuotes(text), line });
  }

  for (const { 0: token, groups = {} } of script.text.slice(0, MAX_SCRIPT_LENGTH).matchAll(TOKEN)) {
    if (groups.operator !== undefined) endCommand(token);
    else if (groups.word !== undefined && !isRedirected) addWord(token);
    isRedirected = groups.redirection !== undefined;
    line += token.split('\n').length - 1;
  }
  endCommand(';');
  return commands;
}

/** The script of `sh -c`, which may follow a wrapper such as `tini --`. */
function findScript(words: readonly Word[]): Word | undefined {
  const shell = words.findIndex((word) => /^(ba|da|a|z|k)?sh$/.test(getProgram(word)));
  const flag = words.findIndex(({ text }, index) => index > shell && /^-[a-z]*c[a-z]*$/.test(text));
  return shell < 0 || flag < 0 ? undefined : words.slice(flag + 1).find(({ text }) => !text.startsWith('-'));
}

function expand(command: ShellCommand, depth: number): ShellCommand[] {
  const script = depth < MAX_SHELL_DEPTH ? findScript(command.words) : undefined;
  if (script === undefined) return [command];
  const mayBeCutShort = getProgram(command.words[0]) === 'timeout';
  return splitScript(script).flatMap((inner) =>
    expand(
      {
        words: inner.words,
        isConditional: inner.isConditional || command.isConditional || mayBeCutShort,
        isInLoop: inner.isInLoop || command.isInLoop,
        isConcurrent: inner.isConcurrent || command.isConcurrent,
      },
      depth + 1,
    ),
  );
}

/** The commands that a list of arguments runs: itself, or those of its shell script. */
export const listCommands = (words: readonly Word[]): ShellCommand[] =>
  expand({ words, isConditional: false, isInLoop: false, isConcurrent: false }, 0);

export type Variables = ReadonlyMap<string, string>;

/** The value of `$NAME`, `${NAME}` or `${NAME:-fallback}`. Any other text, or an unknown variable, stays as it is. */
export function expandVariable(text: string, variables: Variables): string {
  const [, bare, braced, fallback] = /^\$(?:(\w+)|\{(\w+)(?::?-([^${}]*))?\})$/.exec(text) ?? [];
  return variables.get(bare ?? braced ?? '') ?? fallback ?? text;
}
