import type { QueueFinding } from '#engine/simulation/log-evidence/finding.ts';
import { shortenError } from '../../values/errorMessages.ts';
import type { LogLine, TimedEvent } from './types.ts';

/*
 * Sources: sidekiq/sidekiq#3600, feedbin/feedbin#120, celery/celery#4457, alanxz/rabbitmq-c#416, rq/rq#1261 and #1968,
 * MassTransit/MassTransit#2072 and #5068, and Azure/azure-sdk-for-net#33516.
 */

/** How the workers themselves say that they can't get jobs. */
const QUEUE_ERROR =
  /Error fetching (?:job|message): |heartbeat: Error connecting to |consumer: (?:Cannot connect to|Connection to broker lost)|Could not connect to Redis instance|Redis connection timeout, quitting|Connection Failed: \w{1,30}:\/\/|Broker unreachable: |Message processing error \(Action=Receive\b/;
/** Other workers only pass on their client's exception, whose server may also be a cache or a database. */
const CONNECTION_ERROR =
  /(?:could ?n[o']t|can ?not|can't|failed to|unable to) connect|error (?:\d{1,5} )?connecting|connection (?:refused|timed out|lost)|ECONNREFUSED|went away/i;
const QUEUE_SERVER = /redis|amqp|rabbit|broker|sqs|service ?bus|beanstalk|postgrex|:6379\b|:5672\b/i;
const RECONNECTED = /Redis is online|\bConnected to (?:amqps?|rediss?|sqs):\/\//;

const MAX_SEARCHED_LENGTH = 500;
/** A worker gets over a shorter interruption without harm. */
const MIN_DURATION_MS = 10_000;
/** Errors that are further apart may be separate interruptions of an idle worker. */
const MAX_GAP_MS = 300_000;

/** One worker's connection errors, with no job in between. */
type Period = {
  readonly worker: Worker;
  readonly fromMs: number;
  toMs: number;
  lineCount: number;
  queueLineCount: number;
  error: string;
  /** The worker's `endCount` when the period began. */
  readonly endCount: number;
};

type Worker = { period?: Period | undefined; latestMs?: number | undefined; endCount: number };

const getDurationMs = ({ fromMs, toMs }: Period): number => toMs - fromMs;

/** Finds the longest period in which a worker logged that it couldn't connect, and ran no job. */
export class QueueErrors {
  private readonly workers = new Map<string | undefined, Worker>();
  private longest: Period | undefined;

  addEvent({ event: { type }, atMs, source }: TimedEvent): void {
    if (type === 'details') return;
    const worker = this.getWorker(source);
    worker.period = undefined;
    worker.latestMs = atMs;
    if (type === 'done' || type === 'failed') worker.endCount++;
  }

  /** Takes a line that is no event. Returns true if it says, in a worker's own words, that the queue is unreachable. */
  addLine({ message, source, atMs }: LogLine, mayBeAboutJob: boolean): boolean {
    const worker = this.getWorker(source);
    // A message may have its time on the line above it.
    worker.latestMs = atMs ?? worker.latestMs;
    const { latestMs } = worker;
    const head = message.slice(0, MAX_SEARCHED_LENGTH);
    if (latestMs === undefined) return false;
    if (worker.period !== undefined && RECONNECTED.test(head)) {
      this.extend(worker.period, latestMs);
      worker.period = undefined;
      return false;
    }
    const phrase = QUEUE_ERROR.exec(head);
    if (phrase === null && (mayBeAboutJob || !CONNECTION_ERROR.test(head) || !QUEUE_SERVER.test(head))) return false;

    const error = head.slice(phrase?.index ?? 0);
    const previous = worker.period;
    const period =
      previous !== undefined && Math.abs(latestMs - previous.toMs) <= MAX_GAP_MS
        ? previous
        : {
            worker,
            fromMs: latestMs,
            toMs: latestMs,
            lineCount: 0,
            queueLineCount: 0,
            error,
            endCount: worker.endCount,
          };
    worker.period = period;
    period.lineCount++;
    if (phrase !== null && period.queueLineCount++ === 0) period.error = error;
    this.extend(period, latestMs);
    return phrase !== null;
  }

  toFindings(): readonly QueueFinding[] {
    const period = this.longest;
    if (period === undefined || getDurationMs(period) < MIN_DURATION_MS) return [];
    return [
      {
        kind: 'queueUnreachable',
        jobCount: period.worker.endCount - period.endCount,
        durationMs: Math.round(getDurationMs(period)),
        lineCount: period.lineCount,
        queueLineCount: period.queueLineCount,
        error: shortenError(period.error) ?? '',
      },
    ];
  }

  private extend(period: Period, toMs: number): void {
    period.toMs = Math.max(period.toMs, toMs);
    if (this.longest === undefined || getDurationMs(period) > getDurationMs(this.longest)) this.longest = period;
  }

  private getWorker(source: string | undefined): Worker {
    if (!this.workers.has(source)) this.workers.set(source, { endCount: 0 });
    return this.workers.get(source)!;
  }
}
