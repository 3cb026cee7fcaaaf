/** A client library or service. Two stacks can share a key and differ in its default or meaning. */
export type Stack = {
  /** Shown beside its keys. */
  readonly vendor: string;
  /** Heads a verdict's settings, if other clients of the vendor lack some of its keys. */
  readonly client?: string;
  /** The worlds that model it. */
  readonly worlds: readonly string[];
  /** The settings with which a world models it. */
  readonly modelledWith?: { readonly [setting: string]: string };
  /** Its keys may also be written after one of these. */
  readonly prefixes?: readonly string[];
};

const KAFKA = { vendor: 'Kafka', worlds: ['streams'], modelledWith: { ownership: 'group' } } as const;
const LEASES = { worlds: ['streams'], modelledWith: { ownership: 'leases' } } as const;

const stacks = {
  'kafka-java': { ...KAFKA, client: 'Kafka’s Java client' },
  'kafka-spring': {
    ...KAFKA,
    prefixes: ['spring.kafka.properties.', 'spring.kafka.consumer.properties.'],
  },
  // Also the clients that wrap it, such as Confluent's for .NET.
  librdkafka: KAFKA,
  'event-hubs': { ...LEASES, vendor: 'Event Hubs' },
  kcl: { ...LEASES, vendor: 'Kinesis' },
  'sqs-lambda': { vendor: 'SQS/Lambda', worlds: ['work-queue'] },
  // What the sender sets. No configuration file has it.
  'sqs-sender': { vendor: 'SQS', worlds: ['work-queue'] },
  'service-bus': { vendor: 'Service Bus', worlds: ['work-queue'] },
  'cloud-tasks': { vendor: 'Cloud Tasks', worlds: ['work-queue'] },
  'pub-sub': { vendor: 'Pub/Sub', worlds: ['work-queue'] },
  kubernetes: { vendor: 'Kubernetes', worlds: ['work-queue', 'distribution'] },
  // The pods behind a Service: their readiness probe and their preStop hook.
  'kubernetes-service': { vendor: 'Kubernetes', worlds: ['distribution'], prefixes: ['readinessProbe.', 'lifecycle.'] },
  'kube-scheduler': { vendor: 'Kubernetes', worlds: ['distribution'] },
  grpc: { vendor: 'gRPC', worlds: ['distribution'] },
  alb: { vendor: 'AWS ALB', worlds: ['distribution'] },
  envoy: { vendor: 'Envoy', worlds: ['distribution'], prefixes: ['outlier_detection.'] },
  yarp: { vendor: 'YARP', worlds: ['distribution'] },
  'client-go': { vendor: 'Kubernetes', worlds: ['leader-election'] },
  etcd: { vendor: 'etcd', worlds: ['replicated-queue'] },
  consul: { vendor: 'Consul', worlds: ['leader-election'] },
  'redis-sentinel': { vendor: 'Redis Sentinel', worlds: ['leader-election'] },
  postgresql: { vendor: 'PostgreSQL', worlds: ['shared-state'] },
} as const satisfies Record<string, Stack>;

export type StackId = keyof typeof stacks;
export const STACKS: Readonly<Record<StackId, Stack>> = stacks;

export const isKafka = (stack: StackId): boolean => STACKS[stack].vendor === 'Kafka';
