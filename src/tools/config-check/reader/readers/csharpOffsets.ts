/* Which consumer a call of `StoreOffset` or `Commit` belongs to, by the variable that it is called on. */

const BUILT_CONSUMER = /\b(\w+)\s*=\s*new\s+(?:Confluent\.Kafka\.)?ConsumerBuilder<[^();]{0,200}>\s*\(\s*(?:this\.)?/g;
const CONSUMER_PARAMETER = /\bIConsumer<[^();]{0,200}?>\??\s+(\w+)\s*[,)]/g;
const OFFSET_CALL = /(?:\b(\w+)[?!]?\s*)?\.(StoreOffset|Commit\w*|SendOffsetsToTransaction)\s*\(/g;
const MAX_CONSUMERS = 50;

export type OffsetCall = {
  readonly kind: 'store' | 'commit';
  /** Where its consumer's builder gets the configuration. Undefined if it may be any consumer. */
  readonly configAt: number | undefined;
};

export function findOffsetCalls(masked: string): OffsetCall[] {
  const parameters = new Set([...masked.matchAll(CONSUMER_PARAMETER)].map(([, name]) => name));
  const consumers = [...masked.matchAll(BUILT_CONSUMER)]
    .slice(0, MAX_CONSUMERS)
    .map(({ index, 0: text, 1: variable }) => ({ variable, configAt: index + text.length }))
    // A parameter of the same name may hold another consumer.
    .filter(({ variable }) => !parameters.has(variable));
  return [...masked.matchAll(OFFSET_CALL)].map(({ index, 1: receiver, 2: method }) => {
    const namesakes = consumers.filter(({ variable }) => variable === receiver);
    const consumer = namesakes.findLast(({ configAt }) => configAt < index) ?? namesakes[0];
    return { kind: method === 'StoreOffset' ? 'store' : 'commit', configAt: consumer?.configAt };
  });
}
