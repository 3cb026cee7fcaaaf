import { at, START_MS, toJsonLines } from '../tools/log-parser/parsedLog.ts';
import { COLLECTORS } from '../tools/log-parser/writers/collectors.ts';
import { WRITERS } from '../tools/log-parser/writers/index.ts';

/* Logs in every format, with a marker in each field. An id that must be hexadecimal has the second kind of marker. */

const MARKER = /planted[a-z]*|c0ffee/gi;

export const findMarkers = (text: string): readonly string[] => [
  ...new Set(text.match(MARKER)?.map((marker) => marker.toLowerCase())),
];

const toUuid = (number: number) => `c0ffee${String(number).padStart(2, '0')}-1111-4222-8333-444455556666`;

/** Jobs 2, 5 and 9 succeed on a retry, job 3 is done twice, and the class of jobs 7 and 8 never succeeds. */
const ATTEMPTS = '1! 12 2! 2 7! 3 3 8! 4 5! 5 7! 6 8! 10 9! 9 11 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30'
  .split(' ')
  .map((word, index, words) => {
    const job = Number.parseInt(word, 10);
    const earlier = words.slice(0, index).filter((other) => Number.parseInt(other, 10) === job);
    return {
      job,
      jobId: toUuid(job),
      attemptId: toUuid(50 + index),
      attemptNumber: earlier.length + 1,
      worker: 1 + (job % 2),
      arrivedMs: START_MS + job * 100,
      startMs: START_MS + 2_000 + index * 5_000,
      endMs: START_MS + 5_000 + index * 5_000,
      error: word.endsWith('!') ? 'no account for plantederror@example.org' : undefined,
      jobClass: job === 7 || job === 8 ? 'PlantedfailingJob' : 'PlantedclassJob',
    };
  });

const toIso = (ms: number) => at(ms - START_MS);

const ROWS = ATTEMPTS.map(({ job, jobClass, worker, arrivedMs, startMs, endMs, error }) => ({
  job_id: `plantedid${job}@example.org`,
  class: jobClass,
  queue: 'plantedqueue',
  worker: `plantedworker${worker}`,
  args: 'plantedargument',
  plantedheader: 'plantedcell',
  enqueued_at: toIso(arrivedMs),
  started_at: toIso(startMs),
  finished_at: toIso(endMs),
  status: error ? 'failed' : 'completed',
  error_message: error ?? '',
}));

const EVENTS = ROWS.flatMap(({ enqueued_at, started_at, finished_at, status, error_message, ...fields }) => [
  { timestamp: started_at, event: 'started', ...fields, error_message: '' },
  { timestamp: finished_at, event: status, ...fields, error_message },
]);

const toCsv = (rows: readonly object[]) => [Object.keys(rows[0]!), ...rows.map(Object.values)].join('\n');

const CLEF = EVENTS.map(({ timestamp, event, job_id, error_message, ...fields }) => ({
  '@t': timestamp,
  '@mt': `Job {JobId} ${event}`,
  ...(error_message && { '@l': 'Error', '@x': error_message }),
  JobId: job_id,
  ...fields,
}));

const SPANS = ATTEMPTS.map(({ job, jobClass, attemptId, worker, startMs, endMs, error }) => ({
  id: attemptId.slice(0, 8),
  startMicros: startMs * 1_000,
  duration: (endMs - startMs) * 1_000,
  service: `plantedservice${worker}`,
  error,
  tags: {
    'messaging.operation': 'process',
    'messaging.message.id': `plantedid${job}`,
    'messaging.destination.name': 'plantedqueue',
    'celery.task_name': jobClass,
    'host.name': `plantedhost${worker}`,
    plantedattribute: 'plantedvalue',
  },
}));

const toAttributes = (tags: object) =>
  Object.entries(tags).map(([key, stringValue]) => ({ key, value: { stringValue } }));

const OTLP = SPANS.map(({ id, startMicros, duration, service, error, tags }) => {
  const span = {
    spanId: id,
    name: 'plantedspan',
    kind: 'SPAN_KIND_CONSUMER',
    startTimeUnixNano: `${startMicros}000`,
    endTimeUnixNano: `${startMicros + duration}000`,
    attributes: toAttributes(tags),
    status: error ? { code: 2, message: error } : {},
  };
  const resource = { attributes: toAttributes({ 'service.instance.id': service }) };
  return { resourceSpans: [{ resource, scopeSpans: [{ scope: { name: 'plantedscope' }, spans: [span] }] }] };
});

const JAEGER = SPANS.map(({ id, startMicros, duration, service, error, tags }) => {
  const allTags = { ...tags, 'span.kind': 'consumer', error: Boolean(error), 'otel.status_description': error };
  const span = { spanID: id, operationName: 'plantedspan', processID: 'p1', startTime: startMicros, duration };
  return {
    spans: [{ ...span, tags: Object.entries(allTags).map(([key, value]) => ({ key, value })) }],
    processes: { p1: { serviceName: service } },
  };
});

const ZIPKIN = SPANS.map(({ id, startMicros, duration, service, error, tags }) => ({
  traceId: id,
  id,
  name: 'plantedspan',
  kind: 'CONSUMER',
  timestamp: startMicros,
  duration,
  localEndpoint: { serviceName: service },
  tags: { ...tags, error },
}));

const MASS_TRANSIT = ATTEMPTS.map(({ jobId, jobClass, endMs, error }) => {
  const message = `rabbitmq://plantedhost/plantedqueue ${jobId} Plantedspace.Plantedmessage Plantedspace.${jobClass}(00:00:03.0000000)`;
  const time = toIso(endMs).slice(11, 19);
  return error ? `[${time} ERR] R-FAULT ${message}\nSystem.Exception: ${error}` : `[${time} DBG] RECEIVE ${message}`;
}).join('\n');

const kubectl = COLLECTORS.find(({ name }) => name === 'kubectl')!;

const TEXT_LOGS = WRITERS.map(({ name, write }) => {
  const lines = ATTEMPTS.flatMap((attempt) =>
    write(attempt).map((line) =>
      kubectl
        .wrap(line, attempt.worker)
        .replace('pod/jobs', 'pod/plantedprefix')
        .replace(/CropJob|[Cc]rop|letters/g, attempt.jobClass)
        .replace(/\b(?:[Ss]hop|App)\b/g, 'Plantedspace')
        .replace(/\b(?:default|photos|mail)\b/g, 'plantedqueue')
        .replace('arguments: 1', 'arguments: plantedargument'),
    ),
  );
  return [name, lines.join('\n')] as const;
});

export const MARKED_CSV = toCsv(ROWS);

export const MARKED_LOGS: readonly (readonly [format: string, text: string])[] = [
  ['CSV rows', MARKED_CSV],
  ['CSV events', toCsv(EVENTS)],
  ['JSON Lines', toJsonLines(ROWS)],
  ['CLEF', toJsonLines(CLEF)],
  ['OTLP', toJsonLines(OTLP)],
  ['Jaeger', JSON.stringify({ data: JAEGER })],
  ['Zipkin', JSON.stringify(ZIPKIN)],
  ['MassTransit', MASS_TRANSIT],
  ...TEXT_LOGS,
];
