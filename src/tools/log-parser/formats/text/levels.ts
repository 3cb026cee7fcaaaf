import type { Level } from '../logEntry.ts';
import { getText } from './jsonFields.ts';
import type { UnwrappedLine } from './lines.ts';
import { TIMESTAMP } from './timestamps.ts';

const LEVEL_KEYS = [
  ...['level_name', 'levelname', 'level', 'lvl', 'severity', 'log_level', 'log.level'],
  ...['LogLevel', 'Level', '@l'],
];

/** Words in lower case count only in brackets, after `level=`, or at the start, as Microsoft's console writes them. */
const toPattern = (words: string, consoleWords: string): string =>
  String.raw`${words}|(?<=\[|level=)(?:${words.toLowerCase()}|${words.replace(/\B[A-Z]+/g, (rest) => rest.toLowerCase())})|(?<![^ ])(?:${consoleWords})(?=: \S+\[\d+\])`;
const LEVEL = new RegExp(
  String.raw`(?<![\w'"-])(?:(?<error>${toPattern('ERROR|FATAL|CRITICAL|ALERT|EMERGENCY|ERR|FTL', 'fail|crit')})|(?<warning>${toPattern('WARNING|WARN|WRN', 'warn')})|${toPattern('INFORMATION|INFO|DEBUG|NOTICE|TRACE|INF|DBG', 'info|dbug|trce')})(?![\w'"])(?:/[\w:.-]{1,60})?`,
);
/** What a logging format puts between the level and the message. Django's `verbose` has the module, process and thread. */
const FORMAT = new RegExp(
  String.raw`^(?:(?!(?<=\] ):$)[\s:|\]-]|\[?${TIMESTAMP}|(?:pid|tid|jid|class)=\S{1,200}|[\w.]{1,60} \d{1,7} \d{4,20}(?= )|\[[\w.:/ -]{1,80}\](?= *[:[]))*`,
);
const LEADING_TIME = new RegExp(String.raw`^\[?(?:${TIMESTAMP})\]? `);
const MAX_HEADER_LENGTH = 300;
/** Without a time, a level further in is a word of the text. */
const MAX_UNTIMED_HEADER_LENGTH = 40;

/** The level in a JSON line's fields. Pino and Bunyan write 50 and 60 for errors. */
const getLevelField = ({ fields }: UnwrappedLine): string | undefined =>
  getText(fields, ...LEVEL_KEYS)
    ?.toUpperCase()
    .replace(/^[56]0$/, 'ERROR');

/** Splits a line after its level and whatever its logging format adds. */
export function splitLevel(line: UnwrappedLine, hasTime: boolean): { level?: Level; header: string; body: string } {
  const { message } = line;
  const field = getLevelField(line);
  const found = LEVEL.exec(field ?? message.slice(0, hasTime ? MAX_HEADER_LENGTH : MAX_UNTIMED_HEADER_LENGTH));
  const isInTraceback = field === undefined && !hasTime && /^\s/.test(message);
  if (found === null || isInTraceback) {
    const header = LEADING_TIME.exec(message)?.[0] ?? '';
    return { header, body: message.slice(header.length) };
  }
  const level = found.groups?.error ? 'error' : found.groups?.warning ? 'warning' : 'info';
  if (field !== undefined) return { level, header: '', body: message };
  const end = found.index + found[0].length;
  const header = message.slice(0, end) + FORMAT.exec(message.slice(end, end + MAX_HEADER_LENGTH))![0];
  // The indentation tells a traceback's frames from its exception.
  const indentation = / {2,}$/.test(header) ? ' ' : '';
  return { level, header, body: indentation + message.slice(header.length) };
}
