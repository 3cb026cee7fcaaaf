/*
 * Parses messaging spans from OpenTelemetry's JSON format (OTLP). Attribute names have changed over the years, and old
 * ones are still in use.
 */

export type Span = {
  readonly kind: 'send' | 'process';
  readonly id: string;
  readonly parentId: string;
  readonly linkIds: readonly string[];
  /** Empty if the broker gave none. */
  readonly messageId: string;
  /** The message's destination. */
  readonly queue: string;
  readonly startMs: number;
  readonly endMs: number;
  readonly worker: string;
  readonly isFailed: boolean;
};

type Json = { readonly [key: string]: unknown };
type Attributes = ReadonlyMap<string, string>;

const OPERATION = ['messaging.operation.type', 'messaging.operation', 'messaging.operation.name'];
const MESSAGE_ID = ['messaging.message.id', 'messaging.message_id', 'messaging.masstransit.message_id'];
const DESTINATION = ['messaging.destination.name', 'messaging.destination'];
const ROUTING_KEY = ['messaging.rabbitmq.destination.routing_key', 'messaging.rabbitmq.routing_key'];
const WORKER = ['service.instance.id', 'k8s.pod.name', 'host.name', 'process.pid', 'service.name'];
const KIND_BY_OPERATION: { readonly [operation: string]: Span['kind'] } = {
  send: 'send',
  publish: 'send',
  create: 'send',
  process: 'process',
  deliver: 'process',
  consume: 'process',
};
/** Fallback for spans without an operation attribute. */
const KIND_BY_SPAN_KIND: { readonly [kind: string]: Span['kind'] } = {
  4: 'send',
  SPAN_KIND_PRODUCER: 'send',
  5: 'process',
  SPAN_KIND_CONSUMER: 'process',
};

const toObjectArray = (value: unknown): readonly Json[] =>
  Array.isArray(value) ? value.filter((item) => typeof item === 'object' && item !== null) : [];

function parseAttributes(holder: unknown): Attributes {
  const list = toObjectArray((holder as Json | undefined)?.attributes);
  return new Map(list.map(({ key, value }) => [String(key), String(Object.values(value ?? {})[0] ?? '')]));
}

const firstAttribute = (attributes: Attributes, names: readonly string[]): string =>
  names.map((name) => attributes.get(name)).find((value) => value) ?? '';

/** Nanoseconds exceed a double's precision, so drop the last three digits first. */
const nanosToMs = (nanos: unknown): number => Number(String(nanos ?? '').slice(0, -3)) / 1_000;

function parseSpan(span: Json, resource: Attributes): Span | undefined {
  const attributes = parseAttributes(span);
  const isAboutMessages = [...attributes.keys()].some((key) => key.startsWith('messaging.'));
  const operation = firstAttribute(attributes, OPERATION);
  const kind = operation === '' ? KIND_BY_SPAN_KIND[String(span.kind)] : KIND_BY_OPERATION[operation];
  const [startMs, endMs] = [nanosToMs(span.startTimeUnixNano), nanosToMs(span.endTimeUnixNano)];
  if (!isAboutMessages || kind === undefined || !(startMs > 0 && endMs >= startMs)) return undefined;
  const code = (span.status as Json | undefined)?.code;
  return {
    kind,
    id: String(span.spanId),
    parentId: String(span.parentSpanId ?? ''),
    linkIds: toObjectArray(span.links).map(({ spanId }) => String(spanId)),
    messageId: firstAttribute(attributes, MESSAGE_ID),
    queue: [firstAttribute(attributes, DESTINATION), firstAttribute(attributes, ROUTING_KEY)]
      .filter((name) => name !== '')
      .join('/'),
    startMs,
    endMs,
    worker: attributes.get('messaging.client.id') ?? firstAttribute(resource, WORKER),
    isFailed: code === 2 || code === 'STATUS_CODE_ERROR',
  };
}

/** The resources in one JSON value; undefined if it holds no traces. */
function getResources(value: unknown): readonly Json[] | undefined {
  const { resourceSpans, batches } = (value ?? {}) as Json;
  return resourceSpans === undefined && batches === undefined ? undefined : toObjectArray(resourceSpans ?? batches);
}

export const isTrace = (value: unknown): boolean => getResources(value) !== undefined;

export function parseSpans(values: readonly unknown[]): readonly Span[] {
  return values
    .flatMap((value) => getResources(value) ?? [])
    .flatMap((resourceSpans) => {
      const resource = parseAttributes(resourceSpans.resource);
      const scopes = toObjectArray(resourceSpans.scopeSpans ?? resourceSpans.instrumentationLibrarySpans);
      return scopes.flatMap(({ spans }) => toObjectArray(spans).flatMap((span) => parseSpan(span, resource) ?? []));
    });
}
