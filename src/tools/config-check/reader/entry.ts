import { formatCount } from '#common/format/format.ts';
import type { Assumption, Refusal } from './types.ts';

/** One key of a file, with its value as text. A list's items are joined by commas. */
export type ConfigEntry = {
  readonly key: string;
  readonly text: string;
  readonly line: number;
  /** The container, service or list item that the key belongs to. */
  readonly owner?: string | undefined;
  /** It is a variable, a flag, or a key of a file inside a value, and not a key of the document itself. */
  readonly isEmbedded?: boolean;
  /** Set if the text is derived from the file, and may not be the real value. */
  readonly assumption?: Assumption | undefined;
};

export const MAX_DEPTH = 50;
export const MAX_KEY_LENGTH = 1_000;

/** Refuses a whole file. The message follows the file's name and line, and never quotes the file. */
export class FileRefusal extends Error {
  readonly reason: Refusal['reason'];
  readonly line: number | undefined;

  constructor(reason: Refusal['reason'], line: number | undefined, predicate: string) {
    super(predicate);
    this.reason = reason;
    this.line = line;
  }
}

export const overLimit = (line: number, limit: number, unit: string): FileRefusal =>
  new FileRefusal(
    'size',
    line,
    `is beyond the limit of ${formatCount(limit)} ${unit}: give only the client’s settings.`,
  );

export const tooDeep = (line: number): FileRefusal => overLimit(line, MAX_DEPTH, 'levels of nesting');

export const unrenderedTemplate = (line: number): FileRefusal =>
  new FileRefusal(
    'template',
    line,
    'is part of a template: check what it renders, such as the output of helm template.',
  );

export const unquote = (text: string): string => /^(["'])(.*)\1$/s.exec(text)?.[2] ?? text;

const FLAG = /^(?:-D|(?=-))(-{0,2}[a-zA-Z][\w.[\]-]*)(?:=(.*))?$/s;

/** Reads `--key=value`, `--key value` and `-Dkey=value` among a command's arguments. A flag alone is `true`. */
export function readFlags(words: readonly Pick<ConfigEntry, 'text' | 'line'>[]): ConfigEntry[] {
  return words.flatMap(({ text, line }, index) => {
    const [, key, value] = FLAG.exec(text) ?? [];
    if (key === undefined || key.length > MAX_KEY_LENGTH) return [];
    const next = words[index + 1]?.text ?? '--';
    return [
      { key, text: unquote(value ?? (FLAG.test(next) || next === '--' ? 'true' : next)), line, isEmbedded: true },
    ];
  });
}

/** Splits a command line, which may span lines, at white space. */
export const splitWords = (text: string, line: number): Pick<ConfigEntry, 'text' | 'line'>[] =>
  text.split('\n').flatMap((part, index) =>
    part
      .replace(/(^|\s)#.*/, '')
      .split(/\s+/)
      .filter((word) => word !== '' && word !== '\\')
      .map((word) => ({ text: unquote(word), line: line + index })),
  );
