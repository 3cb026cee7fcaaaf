import { findMaxReceiveCounts, type ParsedFile } from '../parseFile.ts';
import { get, getItems, getPairs, getText, type Tree } from '../tree.ts';
import type { FieldValue, StackKeys, Subject } from '../types.ts';
import { absentValue, type Found, REFERENCE, readValue, toName, unknownValue } from '../values.ts';

/* CloudFormation, SAM and Serverless Framework: each SQS trigger, with its queue and its function. */

/** Serverless Framework's guide, “Functions”. Lambda's own default is 3 s. */
const SERVERLESS_TIMEOUT_MS = 6_000;
/** SQS API reference, “SetQueueAttributes”: for a redrive policy that names no count. */
const REDRIVE_RECEIVE_COUNT = 10;
/** Bounds what aliases can multiply. */
const MAX_TRIGGERS = 250;
const MAX_REFERENCE_DEPTH = 5;

type EventKeys = Readonly<Record<'fetchCount' | 'batchWindowMs' | 'batchFailure', string>>;

const CLOUDFORMATION_KEYS: EventKeys = {
  fetchCount: 'BatchSize',
  batchWindowMs: 'MaximumBatchingWindowInSeconds',
  batchFailure: 'FunctionResponseTypes',
};
const SERVERLESS_KEYS: EventKeys = {
  fetchCount: 'batchSize',
  batchWindowMs: 'maximumBatchingWindow',
  batchFailure: 'functionResponseType',
};

/** Where a value stands: under `key` in the first owner that has it. */
type Source = { readonly key: string; readonly owners: readonly (Tree | undefined)[]; readonly usual?: number };

type Trigger = {
  readonly functionName: string;
  readonly line: number;
  readonly queue: Tree | undefined;
  readonly event: Tree | undefined;
  readonly keys: EventKeys;
  /** Undefined if the function is not in the template. */
  readonly timeout: Source | undefined;
};

export const isTemplate = (tree: Tree): boolean => Boolean(get(tree, 'Resources') ?? get(tree, 'provider'));

export const readQueueTriggers = (files: readonly ParsedFile[], stack: StackKeys): Subject[] =>
  files.flatMap(({ name, trees }) => trees.filter(isTemplate).flatMap((tree) => readTemplate(name, tree, stack)));

/** The logical id in `!Ref X`, `!GetAtt X.Arn` or `!Sub ${X.Arn}`. */
function getResourceId(node: Tree | undefined): string | undefined {
  const call = node !== undefined && 'text' in node ? node.call : undefined;
  const text = getText(getItems(call?.argument)[0] ?? call?.argument);
  if (call?.name === 'Sub') return /^\$\{(\w+)(?:\.\w+)?\}$/.exec(text ?? '')?.[1];
  return call?.name === 'Ref' || call?.name === 'GetAtt' ? text?.split('.')[0] : undefined;
}

function readTemplate(file: string, root: Tree, stack: StackKeys): Subject[] {
  const sections = [root, get(root, 'resources'), ...getItems(get(root, 'resources')).slice(0, MAX_TRIGGERS)];
  const resources = new Map([...new Set(sections)].flatMap((section) => getPairs(get(section, 'Resources'))));
  const getResource = (id: string | undefined, type: RegExp) => {
    const resource = resources.get(id ?? '');
    return type.test(getText(get(resource, 'Type')) ?? '') ? resource : undefined;
  };
  const deadLetterQueues = new Set(
    [...resources.values()].map((resource) =>
      getResourceId(get(resource, 'Properties', 'RedrivePolicy', 'deadLetterTargetArn')),
    ),
  );

  /** Follows a parameter to its default, and `${self:…}` to its value or its fallback. */
  function resolve(node: Tree, depth = 0): Omit<Found, 'key' | 'file'> {
    const { line } = node;
    if ('items' in node)
      return {
        line,
        text:
          node.items
            .slice(0, 9)
            .map((item) => getText(item) ?? REFERENCE)
            .join() || '[]',
      };
    if (!('text' in node) || depth > MAX_REFERENCE_DEPTH) return { line, text: REFERENCE };
    const parameter = node.call?.name === 'Ref' ? get(root, 'Parameters', getText(node.call.argument)) : undefined;
    // The default of a parameter from Systems Manager is a path.
    const usual = getText(get(parameter, 'Type'))?.includes('SSM') ? undefined : get(parameter, 'Default');
    if (usual !== undefined) return { ...resolve(usual, depth + 1), isFallback: true };
    const [, source, path, fallback] = /^\$\{(\w+):([\w.-]+)(?:, ?'?(\w+)'?)?\}$/.exec(node.text) ?? [];
    const target = source === 'self' ? get(root, ...path!.split('.')) : undefined;
    if (target !== undefined) return resolve(target, depth + 1);
    return fallback === undefined ? { line, text: node.text } : { line, text: fallback, isFallback: true };
  }

  function readField(id: string, { key, owners, usual }: Source): FieldValue {
    const field = stack.fields.find((candidate) => candidate.id === id)!;
    for (const owner of owners) {
      // The owner is an expression, or a file that is loaded later.
      if (getText(owner)) return unknownValue(field, key, 'it is set elsewhere', { file, line: owner!.line });
      const node = get(owner, key);
      if (node !== undefined) return readValue(field, field.rows[0], { ...resolve(node), key, file });
    }
    return { ...absentValue(field, key), ...(usual !== undefined && { value: usual }) };
  }

  function readReceiveCount(properties: Tree | undefined): FieldValue {
    const key = 'maxReceiveCount';
    const policy = get(properties, 'RedrivePolicy');
    if (policy === undefined) return readField(key, { key, owners: [getText(properties) ? properties : undefined] });
    // The policy may be JSON in a string.
    const [text] = findMaxReceiveCounts(getText(policy) ?? '');
    const { line } = policy;
    const owner: Tree = text === undefined ? policy : { line, pairs: [[key, { line, text }]] };
    return readField(key, { key, owners: [owner], usual: REDRIVE_RECEIVE_COUNT });
  }

  function toSubject({ functionName, line, queue: arn, event, keys, timeout }: Trigger): Subject {
    const queueId = getResourceId(arn);
    const queue = getResource(queueId, /^AWS::SQS::Queue$/);
    const properties = get(queue, 'Properties');
    const values = stack.fields.map((field) => {
      const { id, rows } = field;
      const key = rows[0].keys[0]!;
      if (id in keys) return readField(id, { key: keys[id as keyof EventKeys], owners: [event] });
      if (id === 'jobTimeoutMs')
        return timeout ? readField(id, timeout) : unknownValue(field, key, 'the function is not in this file');
      if (queue === undefined) return unknownValue(field, key, 'the queue is not in this file');
      return id === 'maxReceiveCount' ? readReceiveCount(properties) : readField(id, { key, owners: [properties] });
    });
    const isFifo = getText(get(properties, 'FifoQueue')) === 'true' || (getText(arn) ?? '').endsWith('.fifo');
    return {
      stack: stack.id,
      name: [toName(functionName) ?? 'function', toName(queueId)].filter(Boolean).join('/'),
      file,
      line,
      values,
      facts: { isFifo, isDeadLetterQueue: queue !== undefined && deadLetterQueues.has(queueId) },
    };
  }

  function getTimeout(id: string | undefined): Source | undefined {
    const resource = getResource(id, /^AWS::(Lambda|Serverless)::Function$/);
    const globals = getResource(id, /Serverless/) && get(root, 'Globals', 'Function');
    return resource && { key: 'Timeout', owners: [get(resource, 'Properties'), globals] };
  }

  function* findTriggers(): Generator<Trigger> {
    for (const [id, resource] of resources) {
      const properties = get(resource, 'Properties');
      for (const [, trigger] of getResource(id, /^AWS::Serverless::Function$/)
        ? getPairs(get(properties, 'Events'))
        : []) {
        const event = get(trigger, 'Properties');
        const common = { functionName: id, line: trigger.line, keys: CLOUDFORMATION_KEYS };
        if (getText(get(trigger, 'Type')) === 'SQS')
          yield { ...common, queue: get(event, 'Queue'), event, timeout: getTimeout(id) };
      }
      const queue = get(properties, 'EventSourceArn');
      // A stream's mapping has a starting position, and a broker's names its queues.
      const isForSqs = queue && !['StartingPosition', 'Queues', 'Topics'].some((key) => get(properties, key));
      if (!isForSqs || !getResource(id, /^AWS::Lambda::EventSourceMapping$/)) continue;
      const target = getResourceId(get(properties, 'FunctionName'));
      const alias = getResource(target, /^AWS::Lambda::(Alias|Version)$/);
      const functionId = alias ? getResourceId(get(alias, 'Properties', 'FunctionName')) : target;
      yield {
        functionName: functionId ?? id,
        line: resource.line,
        queue,
        event: properties,
        keys: CLOUDFORMATION_KEYS,
        timeout: getTimeout(functionId),
      };
    }
    for (const [id, definition] of getPairs(get(root, 'functions')).slice(0, MAX_TRIGGERS))
      for (const trigger of getItems(get(definition, 'events')).slice(0, MAX_TRIGGERS)) {
        const sqs = get(trigger, 'sqs');
        if (sqs === undefined) continue;
        // The event may be just the queue's ARN, or a file that is loaded later.
        const isArn = 'text' in sqs && !sqs.text.startsWith('${file');
        yield {
          functionName: id,
          line: trigger.line,
          queue: isArn ? sqs : get(sqs, 'arn'),
          event: isArn ? undefined : sqs,
          keys: SERVERLESS_KEYS,
          timeout: { key: 'timeout', owners: [definition, get(root, 'provider')], usual: SERVERLESS_TIMEOUT_MS },
        };
      }
  }

  const subjects: Subject[] = [];
  for (const trigger of findTriggers()) if (subjects.push(toSubject(trigger)) >= MAX_TRIGGERS) break;
  return subjects;
}
