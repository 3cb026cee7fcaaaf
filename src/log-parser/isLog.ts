/** Larger files would exhaust memory. */
export const MAX_LOG_BYTES = 100_000_000;

const LOG_EXTENSIONS = /\.(?:csv|tsv|tab|log|txt|jsonl|ndjson)$/i;
/** A JSON array of objects, traces, or JSON Lines. */
const JSON_LOG_START = /^\s*(?:\[\s*\{|\{\s*"(?:resourceSpans|scopeSpans|batches|data)"|\{[^\n]*\}\s*\n\s*\{)/;
/** A scenario, or a bare link. */
const SCENARIO_OR_LINK = /^\s*(?:\{\s*"(?:format|preset|world|title|seed)"|\S*(?:#\/|%23)\S*\s*$)/i;

const TIME = /\d:\d\d|\b\d{10,19}\b/;

/** For standard input and pasted text, which have no name: several lines with a time, and no link, indicate a log. */
const hasTimes = (text: string): boolean =>
  !/^\s*(?:\{|\[\s*[{"\]])|#\/|%23/.test(text) && text.split(/\r?\n/).filter((line) => TIME.test(line)).length > 1;

export const hasLogExtension = (name: string): boolean => LOG_EXTENSIONS.test(name);

/** Whether a file is a queue's log, judging by its first bytes and its extension. */
export function isLog(name: string, bytes: Uint8Array): boolean {
  // The encoding is still unknown; removing NUL bytes makes UTF-16 readable.
  const beginning = new TextDecoder().decode(bytes.subarray(0, 10_000)).replaceAll('\0', '');
  return (
    JSON_LOG_START.test(beginning) ||
    (hasLogExtension(name) && !SCENARIO_OR_LINK.test(beginning)) ||
    hasTimes(beginning)
  );
}
