import {
  type ConfigEntry,
  MAX_DEPTH,
  MAX_KEY_LENGTH,
  overLimit,
  readFlags,
  splitWords,
  tooDeep,
  unquote,
} from './entry.ts';

export const COMMENT_OR_BLANK = /^\s*(#|!|;|\/\/|$)/;
const ASSIGNMENT =
  /^(?:(?:export|ENV|set)\s+|\$env:)?(["']?)([%\w][\w.[\]-]*(?::[a-z][\w.]*(?=[\w.:]*\s*=))*)\1(\s*[=:]\s*|\s+|$)(.*)$/is;

/** The text that closes a value of several lines: a quotation, a list or a heredoc. */
function findCloser(value: string): string | undefined {
  const closer = { '"': '"', "'": "'", '[': ']' }[value.charAt(0)];
  if (closer !== undefined) return value.includes(closer, 1) ? undefined : closer;
  return /^<<-?([A-Z]{1,10})$/.exec(value)?.[1];
}

/** Reads properties, environment files, command lines and Terraform attributes. `#---` starts a new document. */
export function readFlatDocuments(lines: readonly string[], hasTrailingComments: boolean): readonly ConfigEntry[][] {
  const documents: ConfigEntry[][] = [[]];
  const blocks: string[] = [];
  const lastLines = new Map<string, number>();
  let section: string | undefined;
  const clean = (line = '') => (hasTrailingComments ? line.replace(/(^|\s)(#|\/\/).*/, '') : line).trim();

  for (let index = 0; index < lines.length; index++) {
    const line = index + 1;
    // In a properties file, a quote or bracket that is never closed is ordinary text.
    const takeUntil = (closer: string): string => {
      if (!lastLines.has(closer))
        lastLines.set(
          closer,
          lines.findLastIndex((text) => text.includes(closer)),
        );
      let text = '';
      while (index < lastLines.get(closer)!) {
        text += `\n${clean(lines[++index])}`;
        if (lines[index]!.includes(closer)) break;
      }
      return text;
    };
    const raw = lines[index]!.trim();
    if (/^[#!]---$/.test(raw)) documents.push([]);
    if (raw.startsWith('/*') && !raw.includes('*/')) takeUntil('*/');
    if (COMMENT_OR_BLANK.test(raw) || raw.startsWith('/*')) continue;

    const parts = [clean(raw)];
    while (/(?<!\\)(\\\\)*\\$/.test(parts.at(-1)!)) parts.push(parts.pop()!.slice(0, -1), clean(lines[++index]));
    const body = parts.join('');
    const entries = documents.at(-1)!;
    const flags = readFlags(splitWords(parts.join('\n'), line));
    const [, , name = '', separator = '', rest = body] = ASSIGNMENT.exec(body) ?? [];
    const isAssignment = /[=:]/.test(separator);

    if (/^\[[\w. -]+\]$/.test(body)) section = body.slice(1, -1);
    else if (/^[}\])]/.test(body)) blocks.pop();
    else if (/(^|[\s=:()])\{$/.test(body)) blocks.push(isAssignment || rest === '{' ? name : '');
    else if (!isAssignment && flags.length > 0) for (const flag of flags) entries.push(flag);
    else {
      const key = [section, ...blocks, name].filter(Boolean).join('.');
      if (key.length > MAX_KEY_LENGTH) throw overLimit(line, MAX_KEY_LENGTH, 'characters in a key');
      const closer = isAssignment ? findCloser(rest) : undefined;
      const value = closer === undefined ? rest : rest + takeUntil(closer);
      // A shell ignores a comment after a variable. In a properties file it is part of the value.
      const uncommented =
        /^[A-Z\d_]+$/.test(name) && closer === undefined
          ? value.replace(/^("[^"]*"|'[^']*'|[^"'#]*)\s#.*/, '$1')
          : value;
      const text = unquote(uncommented.trim().replace(/[,;]$/, ''));
      entries.push({ key, text, line });
    }
    if (blocks.length > MAX_DEPTH) throw tooDeep(line);
  }
  return documents;
}
