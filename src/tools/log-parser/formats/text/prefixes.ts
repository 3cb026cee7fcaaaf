import { TIMESTAMP } from './timestamps.ts';

/*
 * What containers and log collectors put before a program's own line. The groups `time` and `source` are kept.
 * Repetitions are bounded, to limit backtracking on a long line.
 */

const EPOCH_MS = String.raw`1\d{12}`;
const EPOCH_SECONDS = String.raw`1\d{9}\.\d{1,9}`;
/** Kubernetes' container runtimes (CRI) add the stream, and whether the line is full or partial: `stdout F`. */
const CRI_TAGS = '(?:stdout|stderr) [FP]';
/** `aws logs tail` adds the log stream. Lambda's begins with a date, and ECS's is `prefix/container/task-id`. */
const LAMBDA_STREAM = String.raw`\d{4}/\d\d/\d\d/\S{1,200}`;
const ECS_STREAM = String.raw`[\w-]{1,60}/[\w.-]{1,60}/[0-9a-f]{32}`;
const KUBERNETES_NAME = String.raw`[a-z][a-z\d-]{0,62}`;
/** Ends in a random suffix or an ordinal: `worker-x7k2p`, `worker-0`. */
const POD_NAME = String.raw`[a-z][a-z\d-]{0,200}-(?:[a-z\d]{5}|\d{1,3})`;

const PREFIXES = [
  // A collector's or the program's own time: `2024-05-01T12:00:00Z stdout F`
  String.raw`(?<time>${TIMESTAMP}|${EPOCH_MS}|${EPOCH_SECONDS})(?: ${CRI_TAGS}| (?<source>${LAMBDA_STREAM}|${ECS_STREAM}))?(?:[ \t]|$)`,
  // docker compose and foreman: `worker-1  |`, but not a log level such as `INFO |`
  String.raw`(?!(?:INFO|WARN|WARNING|ERROR|DEBUG|CRITICAL) )(?<source>[a-zA-Z][\w.-]{0,100}) {1,60}\|(?: |$)`,
  // kubectl logs --prefix: `[pod/worker-0/app]`
  String.raw`\[pod/(?<source>[^\]\s/]{1,253})/[^\]\s]{1,63}\](?: |$)`,
  // stern, with the namespace if there are several, the pod and the container: `shop worker-0 app`
  `(?:${KUBERNETES_NAME} )?(?<source>${POD_NAME}) ${KUBERNETES_NAME}(?: |$)`,
].map((pattern) => new RegExp(`^${pattern}`));

const PREFIXES_AFTER_TIMESTAMP = [
  // Heroku: `app[worker.1]:`
  /^(?:app|heroku)\[(?<source>[\w.-]{1,100})\]:(?: |$)/,
  // syslog and journalctl, with the host, the unit and its process: `web1 sidekiq[812]:`, but not `Task resize[7]:`
  /^(?!(?:INFO|WARN|WARNING|ERROR|DEBUG|Task) )(?<source>[\w.-]{1,253} [\w./@-]{1,100}\[\d{1,10}\]):(?: |$)/,
  ...PREFIXES,
];

/** Each tool that passes a line on may add a prefix. The limit bounds the work for one line. */
const MAX_PREFIXES = 5;

export type StrippedLine = {
  readonly message: string;
  /** The prefixes' timestamps, from left to right. */
  readonly times: readonly string[];
  /** The container, pod or process that wrote the line. */
  readonly source: string | undefined;
};

function matchFirst(patterns: readonly RegExp[], text: string): RegExpExecArray | undefined {
  for (const pattern of patterns) {
    const found = pattern.exec(text);
    if (found) return found;
  }
  return undefined;
}

/** Strips the prefixes of containers and log collectors, in any order. The message keeps its indentation. */
export function stripPrefixes(line: string): StrippedLine {
  const times: string[] = [];
  let message = line;
  let source: string | undefined;
  for (let count = 0; count < MAX_PREFIXES; count++) {
    const found = matchFirst(times.length > 0 ? PREFIXES_AFTER_TIMESTAMP : PREFIXES, message);
    if (found === undefined) break;
    if (found.groups?.time !== undefined) times.push(found.groups.time);
    source ??= found.groups?.source;
    message = message.slice(found[0].length);
  }
  return { message, times, source };
}
