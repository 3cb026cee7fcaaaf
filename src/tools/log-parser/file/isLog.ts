import { decodeLeniently } from '#common/utils/decodeLeniently.ts';
import { parseJson } from '#engine/simulation/scenarios/parseJson.ts';
import { MAX_SCENARIO_FILE_BYTES } from '#engine/simulation/scenarios/scenarioFile.ts';
import { isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';

/** Larger files would exhaust memory. */
export const MAX_LOG_BYTES = 100_000_000;

/** The error for input over `MAX_LOG_BYTES`. A stream's size is unknown. */
export function describeOversizedLog(name: string, bytes?: number): string {
  const size = bytes === undefined ? 'too large' : `${Math.ceil(bytes / 1_000_000)} MB`;
  return `${name} is ${size}: expected a log of at most ${MAX_LOG_BYTES / 1_000_000} MB. Export a shorter period, or split the log`;
}

export const NOT_A_LOG = 'isn’t a log that we can read';

/** How much of a file decides what it is: enough to get past a long banner or stack trace. */
export const SNIFF_BYTES = 500_000;

/** Includes rotated logs: `celery.log.1`, `celery.log-20260309`. */
const LOG_NAME = /\.(?:csv|tsv|tab|log|txt|jsonl|ndjson)(?:[.-][\d-]+)?$/i;

/** ZIP (which includes Excel) and gzip. The reader says how to unpack them. */
const isArchive = ([first, second, third]: Uint8Array): boolean =>
  (first === 0x50 && second === 0x4b && third === 0x03) || (first === 0x1f && second === 0x8b);

/** Pictures, PDF, RTF, HTML and XML, any of which may mention times and links. */
const DOCUMENT_START =
  /^(?:.PNG\r\n|GIF8[79]a|RIFF.{0,4}WEBP|[\u00ff\ufffd].{2,6}(?:JFIF|Exif)|%PDF-|\{\\rtf|<(?:!doctype|!--|html|head|svg|\?xml))/is;

/** Two or more short names with a separator between them, and a second line. */
const TABLE_START = /^"?[\w@]+(?:[ .-]\w+){0,2}"?(?:([,;\t|]) ?"?[\w@]+(?:[ .-]\w+){0,2}"?)+\r?\n[^\n]*\1/;

/** A JSON array of objects, Zipkin's array of such arrays, traces, or JSON Lines. */
const JSON_LOG_START =
  /^(?:(?:\[\s*){1,2}\{|\{\s*"(?:resourceSpans|scopeSpans|batches|data)"|\{[^\n]*\}[ \t\r]*\n\s*\{)/;
const JSON_START = /^(?:\{\s*(?:["'}/]|\w+\s*:|$)|\[\s*(?:["[\]]|$))/;
/** A whole object on the first line, with more lines after it. */
const JSON_FIRST_LINE = /^\{[^\n]*\}[ \t\r]*\n\s*\S/;
const SCENARIO_START = /^\{\s*"(?:format|preset|world|title|seed)"/i;
const SCENARIO_FIELD = /"(?:preset|world|cards|script)"\s*:/;
const ANY_SCENARIO_FIELD = /"(?:format|preset|world|cards|script|seed|untilMs|parameters)"\s*:/i;
const OBJECT_ARRAY_FIELD = /"\s*:\s*\[\s*\{/;
const LINK_MARKER = /#\/|%23/;
/** Also a link that is encoded twice, a preview page's, or a URL alone. */
const ANY_LINK = /#\/|%(?:25)?23|https?:\/\/\S*\/s\/|^https?:\S+$/i;

const TIMED_LINE = /(?:\d:\d\d|\b\d{10,19}\b).*/g;
/** A message that passes on a link may mention a few times, and a log may mention a URL. */
const MIN_TIMED_LINES_BESIDE_LINK = 5;

const countTimedLines = (text: string): number => text.match(TIMED_LINE)?.length ?? 0;

export const hasLogName = (name: string): boolean => LOG_NAME.test(name);

/** Whether a single JSON object wraps a list of timed entries, as the responses of many APIs do. */
const wrapsEntries = (text: string): boolean =>
  OBJECT_ARRAY_FIELD.test(text) && !SCENARIO_FIELD.test(text) && countTimedLines(text) > 0;

const sniff = (bytes: Uint8Array): string => decodeLeniently(bytes.subarray(0, SNIFF_BYTES)).trim();

/**
 * For input that `isLog` has turned down: why it is no scenario either. Undefined if it may be a broken one, whose
 * reader can say more. With `acceptsLink`, text around a link may be meant too.
 */
export function describeForeignFile(name: string, bytes: Uint8Array, acceptsLink = false): string | undefined {
  const text = sniff(bytes);
  const mayBeScenario = text === '' || /\.json$/i.test(name) || /^[[{]/.test(text) || SCENARIO_FIELD.test(text);
  const hasLink = acceptsLink && ANY_LINK.test(text.slice(0, 1_000));
  const isOtherJson = /^\{\s*"/.test(text) && !ANY_SCENARIO_FIELD.test(text) && parseJson(text).ok;
  if (!DOCUMENT_START.test(text) && !isOtherJson && (mayBeScenario || hasLink)) return undefined;
  return `${name} ${NOT_A_LOG}, or a scenario: expected a table or JSON with jobs and times, or what a worker prints`;
}

/**
 * Whether input is meant as a queue's log, rather than as a scenario, lesson, link or picture. The content decides. The
 * name only settles whose error is shown for content that is none of these.
 */
export function isLog(name: string, bytes: Uint8Array): boolean {
  if (isArchive(bytes)) return true;
  if (isWorkFile(bytes)) return false;
  const text = sniff(bytes);
  if (DOCUMENT_START.test(text)) return false;
  if (JSON_LOG_START.test(text)) return true;
  if (JSON_FIRST_LINE.test(text) && countTimedLines(text) > 1) return true;
  if (SCENARIO_START.test(text)) return false;
  if (JSON_START.test(text)) return wrapsEntries(text) || (hasLogName(name) && !SCENARIO_FIELD.test(text));
  const hasLink = LINK_MARKER.test(text.slice(0, 1_000));
  if (hasLink && !/\s/.test(text)) return false;
  if (TABLE_START.test(text.slice(0, 10_000))) return true;
  const isTooLargeForScenario = text !== '' && bytes.length > MAX_SCENARIO_FILE_BYTES;
  return (
    hasLogName(name) || isTooLargeForScenario || countTimedLines(text) >= (hasLink ? MIN_TIMED_LINES_BESIDE_LINK : 2)
  );
}
