import { normalizeKey } from '#engine/vendors/lookup.ts';
import type { StackId } from '#engine/vendors/stacks.ts';
import type { ConfigEntry } from './entry.ts';

/* Tells a file's stacks from keys that no other stack has. Words such as `timeout` or `group.id` tell nothing. */

/** Matched against keys without case and separators. */
const OWN_KEYS = {
  'sqs-lambda': /visibilitytimeout(seconds)?$|maxreceivecount$|functionresponsetypes$|maximumbatchingwindow/,
  kubernetes: /terminationgraceperiodseconds$|prestopsleepseconds$/,
  'client-go': /renewdeadline$|leaderelect.*(leaseduration|retryperiod)$/,
} satisfies { [stack in StackId]?: RegExp };
const KAFKA_KEY = /kafka|bootstrapservers$|maxpoll(records|interval)|enableauto|autooffsetreset$|partitionassignment/;
const SPRING_KEY = /springkafka/;
// From Apache Kafka's ConsumerConfig.java, and librdkafka's CONFIGURATION.md.
const JAVA_KEY = /maxpollrecords$|(key|value)deserializer$|sasljaasconfig$|ssltruststorelocation$|fetchmaxwaitms$/;
const LIBRDKAFKA_KEY =
  /enableautooffsetstore$|enablepartitioneof$|queued(minmessages|maxmessageskbytes)$|fetchwaitmaxms$|sslcalocation$/;

/** A property of Confluent's `ConsumerConfig` for .NET, as it is written. */
const DOTNET_KEY =
  /(^|[.:]|__)(BootstrapServers|GroupId|EnableAutoCommit|AutoOffsetReset|PartitionAssignmentStrategy|(MaxPollInterval|SessionTimeout|HeartbeatInterval)Ms)$/;

function findKafkaClients(entries: readonly ConfigEntry[], keys: readonly string[]): readonly StackId[] {
  const has = (pattern: RegExp) => keys.some((key) => pattern.test(key));
  if (!has(KAFKA_KEY)) return [];
  if (has(SPRING_KEY)) return ['kafka-spring'];
  // .NET's options often have a batch size of their own, under Java's name.
  if (entries.some(({ key }) => DOTNET_KEY.test(key))) return ['librdkafka'];
  const isJava = has(JAVA_KEY) || entries.some(({ text }) => text.startsWith('org.apache.kafka.'));
  const isLibrdkafka = has(LIBRDKAFKA_KEY);
  if (isJava === isLibrdkafka) return ['kafka-java', 'librdkafka'];
  return isJava ? ['kafka-java'] : ['librdkafka'];
}

export type InferredStacks = {
  readonly stacks: readonly StackId[];
  /** It has keys of Kafka, but they fit several clients. */
  readonly hasAmbiguousKafkaKeys: boolean;
  readonly hasCloudStreamKeys: boolean;
};

export function inferStacks(entries: readonly ConfigEntry[]): InferredStacks {
  const keys = entries.map(({ key }) => normalizeKey(key));
  const others = (Object.keys(OWN_KEYS) as (keyof typeof OWN_KEYS)[]).filter((stack) =>
    keys.some((key) => OWN_KEYS[stack].test(key)),
  );
  const clients = findKafkaClients(entries, keys);
  const hasAmbiguousKafkaKeys = clients.length > 1;
  return {
    stacks: hasAmbiguousKafkaKeys ? others : [...clients, ...others],
    hasAmbiguousKafkaKeys,
    hasCloudStreamKeys: keys.some((key) => key.includes('springcloudstream')),
  };
}
