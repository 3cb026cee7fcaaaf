/** A system that a refused file seems to come from. */
type KnownSystem = {
  /** Also finds its export query in `logSources`. */
  readonly name: string;
  readonly signature: RegExp;
  /** Whether its jobs can be read from what it prints. */
  readonly logsJobs: boolean;
};

const KNOWN_SYSTEMS: readonly KnownSystem[] = [
  { name: 'Hangfire', signature: /\bHangfire\b|Failed to process the job '/i, logsJobs: false },
  {
    name: 'MassTransit',
    signature: /\bMassTransit\b|Bus started: \w+:|Configured endpoint \S+ Consumer/,
    logsJobs: true,
  },
  { name: 'Celery', signature: /\/(?:MainProcess|\w{0,5}PoolWorker-\d+)\]|\bcelery[@.]/, logsJobs: true },
  { name: 'ActiveJob', signature: /\[ActiveJob\]/, logsJobs: true },
  { name: 'Sidekiq', signature: /\bSidekiq\b|\bpid=\d+ tid=|\d TID-\w/, logsJobs: true },
  { name: 'RQ', signature: /\brq[:.]worker\b|\*\*\* Listening on /, logsJobs: true },
  { name: 'Laravel', signature: /\bIlluminate\\|Horizon started|Processing jobs from the \[/, logsJobs: true },
  { name: 'Oban', signature: /\bOban\b|"source": ?"oban"/, logsJobs: true },
  { name: 'Azure Functions', signature: /Azure Functions|Azure\.WebJobs|Job host started/, logsJobs: true },
  { name: 'AWS Lambda', signature: /\bINIT_START\b|\/aws\/lambda\//, logsJobs: true },
  { name: 'Azure Service Bus', signature: /\bServiceBus|\.servicebus\.windows\.net/, logsJobs: false },
  { name: 'BullMQ', signature: /\bbullmq\b/i, logsJobs: false },
  { name: 'pg-boss', signature: /\bpg-?boss\b/i, logsJobs: false },
  { name: 'SQS', signature: /\bsqs\b/i, logsJobs: false },
];

/** A line that begins with a time, perhaps after a prefix, or that is JSON. Source code and prose name systems too. */
const LOG_LINE = /^(?:[^\n"'`]{0,80}\d:\d\d:\d\d|\{")/m;

export const recognizeSystem = (sample: string): KnownSystem | undefined =>
  KNOWN_SYSTEMS.find(({ signature }) => signature.test(sample));

export const hasLogLine = (sample: string): boolean => LOG_LINE.test(sample);

/** Why a system's output holds nothing to replay. */
export const describeJoblessLog = ({ name, logsJobs }: KnownSystem): string =>
  logsJobs
    ? `This looks like a log of ${name}, but it has no job: expected lines in which jobs start or end. Check the log level and the period.`
    : `This looks like a log of ${name}, which doesn’t print when each job starts and ends: expected the result of its export query.`;
