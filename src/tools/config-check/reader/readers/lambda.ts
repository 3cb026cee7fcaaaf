import { refuseFile } from '../decode.ts';
import { findMaxReceiveCounts, type ParsedFile } from '../parseFile.ts';
import { get, getItems, getPairs, getText, type Tree } from '../tree.ts';
import type { FieldValue, StackKeys, Subject } from '../types.ts';
import { absentValue, parseBoolean, readValue, toDefinition, toName, unknownValue } from '../values.ts';
import { findMisplacedEvents, isSqsEvent } from './serverlessEvents.ts';
import { listFunctions } from './serverlessIncludes.ts';
import {
  getBranches,
  getQueueName,
  getResourceId,
  getResources,
  indexQueues,
  MAX_TRIGGERS,
  type Queue,
  type QueueIndex,
  type Template,
} from './templateQueues.ts';
import { findSelfReference, resolve } from './templateValues.ts';
import { type ConcurrencyKeys, readConcurrency, type ScalingTrigger } from './triggerConcurrency.ts';

/* CloudFormation, SAM and Serverless Framework: each SQS trigger, with its queue and its function. */

/** Serverless Framework's guide, “Functions”. Lambda's own default is 3 s. */
const SERVERLESS_TIMEOUT_MS = 6_000;
/** SQS API reference, “SetQueueAttributes”: for a redrive policy that names no count. */
const REDRIVE_RECEIVE_COUNT = 10;
const MAX_STRAY_KEYS = 10;

type EventKeys = ConcurrencyKeys & Readonly<Record<'fetchCount' | 'batchWindowMs' | 'batchFailure', string>>;

const CLOUDFORMATION_KEYS: EventKeys = {
  fetchCount: 'BatchSize',
  batchWindowMs: 'MaximumBatchingWindowInSeconds',
  batchFailure: 'FunctionResponseTypes',
  reservation: 'ReservedConcurrentExecutions',
  cap: 'ScalingConfig.MaximumConcurrency',
  enabled: 'Enabled',
};
const SERVERLESS_KEYS: EventKeys = {
  fetchCount: 'batchSize',
  batchWindowMs: 'maximumBatchingWindow',
  batchFailure: 'functionResponseType',
  reservation: 'reservedConcurrency',
  cap: 'maximumConcurrency',
  enabled: 'enabled',
};

/** Where a value stands: under `key` in the first owner that has it. */
type Source = {
  readonly key: string;
  readonly owners: readonly (Tree | undefined)[];
  /** The function, queue or trigger that gets the key if no owner has it. */
  readonly holder: object;
  readonly usual?: number;
};

type Trigger = ScalingTrigger & {
  readonly line: number;
  /** Set if it may be in an included file. */
  readonly file?: string | undefined;
  /** The name of the event or the mapping. Serverless Framework has none. */
  readonly name?: string;
  readonly queue: Tree | undefined;
  readonly keys: EventKeys;
  /** The keys beside Serverless Framework's `sqs`, which it doesn't read (lib/plugins/aws/package/compile/events/sqs.js). */
  readonly strayKeys?: readonly (readonly [key: string, value: Tree])[];
  /** Undefined if the function is not in the template. */
  readonly timeout: Source | undefined;
};

export const isTemplate = (tree: Tree): boolean => Boolean(get(tree, 'Resources') ?? get(tree, 'provider'));

/** A stream's mapping has a starting position, and a broker's names its queues. */
export const isSqsMapping = (resource: Tree): boolean =>
  getText(get(resource, 'Type')) === 'AWS::Lambda::EventSourceMapping' &&
  get(resource, 'Properties', 'EventSourceArn') !== undefined &&
  !['StartingPosition', 'Queues', 'Topics'].some((key) => get(resource, 'Properties', key));

export function readQueueTriggers(files: readonly ParsedFile[], stack: StackKeys): Subject[] {
  if (!files.some(({ trees }) => trees.some(isTemplate))) return [];
  const queues = indexQueues(files);
  return files.flatMap((file) =>
    file.trees
      .filter(isTemplate)
      .flatMap((root) => [
        ...readTemplate({ file: file.name, root }, queues, stack),
        ...refuseMisplacedEvents(file, files, root, stack),
      ]),
  );
}

const refuseMisplacedEvents = (
  service: ParsedFile,
  files: readonly ParsedFile[],
  root: Tree,
  stack: StackKeys,
): Subject[] =>
  findMisplacedEvents(root, service, files).map(({ functionName, file, line, mistake }) => ({
    stack: stack.id,
    name: toName(functionName) ?? 'function',
    file,
    line,
    values: stack.fields.map((field) => unknownValue(field, field.rows[0].keys[0]!, 'the event can’t be read')),
    refusal: refuseFile(file, 'syntax', MISTAKES[mistake], line),
  }));

const MISTAKES = {
  empty:
    'has an empty sqs event: expected a queue’s ARN after sqs:, or arn: on the next line, indented further than sqs.',
  outsideList: 'has an sqs event in the wrong place: expected “- sqs:” as an item of a function’s events.',
};

/** Undefined if an expression decides it. */
function isFifoQueue(queue: Queue, template: Template): boolean | undefined {
  if (getText(queue.properties)) return undefined;
  const flag = get(queue.properties, 'FifoQueue');
  return flag === undefined ? false : parseBoolean(resolve(flag, queue, template).text);
}

function hasMixedQueueTypes(queue: Queue, queues: QueueIndex, template: Template): boolean {
  const isFifo = isFifoQueue(queue, template);
  const targets = queues.findDeadLetterQueues(queue);
  if (isFifo === undefined || targets.length === 0) return false;
  return targets.every((target) => isFifoQueue(target, template) === !isFifo);
}

const hasCapacityProvider = (properties: Tree | undefined): boolean =>
  getPairs(properties).some(([key]) => /^capacityProvider(Config)?$/i.test(key));

function readTemplate(template: Template, queues: QueueIndex, stack: StackKeys): Subject[] {
  const { file, root } = template;
  const resources = getResources(root);
  const getResource = (id: string | undefined, type: RegExp) => {
    const resource = resources.get(id ?? '');
    return type.test(getText(get(resource, 'Type')) ?? '') ? resource : undefined;
  };

  function readField(id: string, { key, owners, holder, usual }: Source, home = template): FieldValue {
    const field = stack.fields.find((candidate) => candidate.id === id)!;
    for (const owner of owners) {
      // The owner is an expression, or a file that is loaded later.
      if (getText(owner))
        return unknownValue(field, key, 'it is set elsewhere', { file: owner!.file ?? home.file, line: owner!.line });
      const node = get(owner, key);
      if (node !== undefined) return readValue(field, field.rows[0], { ...resolve(node, home, template), key });
    }
    return {
      ...absentValue(field, key),
      definition: toDefinition(holder),
      ...(usual !== undefined && { value: usual }),
    };
  }

  function readReceiveCount(queue: Queue): FieldValue {
    const key = 'maxReceiveCount';
    const { properties } = queue;
    const policy = get(properties, 'RedrivePolicy');
    if (policy === undefined)
      return readField(key, { key, owners: [getText(properties) ? properties : undefined], holder: queue }, queue);
    // The policy may be JSON in a string.
    const [text] = findMaxReceiveCounts(getText(policy) ?? '');
    const { line } = policy;
    const owner: Tree = text === undefined ? policy : { line, pairs: [[key, { line, text }]] };
    return readField(key, { key, owners: [owner], holder: queue, usual: REDRIVE_RECEIVE_COUNT }, queue);
  }

  function toSubject(trigger: Trigger, arn: Tree | undefined): Subject {
    const { functionName, line, event, keys, timeout, strayKeys = [] } = trigger;
    const candidates = queues.find(arn, template);
    const queue = candidates.length === 1 ? candidates[0] : undefined;
    const whyNoQueue = candidates.length > 1 ? 'several files define the queue' : 'the queue is not in the given files';
    const values = stack.fields.map((field) => {
      const { id, rows } = field;
      const key = rows[0].keys[0]!;
      if (id in keys)
        return readField(id, { key: keys[id as keyof EventKeys], owners: [event], holder: event ?? trigger });
      if (id === 'jobTimeoutMs')
        return timeout ? readField(id, timeout) : unknownValue(field, key, 'the function is not in this file');
      if (queue === undefined) return { ...unknownValue(field, key, whyNoQueue), definition: getQueueName(arn) };
      return id === 'maxReceiveCount'
        ? readReceiveCount(queue)
        : readField(id, { key, owners: [queue.properties], holder: queue }, queue);
    });
    const queueName = getQueueName(arn) ?? getText(arn) ?? '';
    const isFifo = (queue && isFifoQueue(queue, template)) || queueName.endsWith('.fifo');
    const concurrency = readConcurrency(trigger, triggers, template, stack);
    return {
      stack: stack.id,
      name: [toName(functionName) ?? 'function', toName(getResourceId(arn))].filter(Boolean).join('/'),
      label: toName(trigger.name ?? getQueueName(arn)),
      file: trigger.file ?? file,
      line,
      values: [...values, ...concurrency.values],
      ignoredKeys: strayKeys.map(([key, value]) => ({
        fieldId: values.find(({ origin }) => origin.key === key)?.id ?? key,
        key,
        file: value.file ?? file,
        line: value.line,
      })),
      facts: {
        ...concurrency.facts,
        isOnManagedInstances: trigger.functionProperties.some(hasCapacityProvider),
        hasMixedQueueTypes: queue !== undefined && hasMixedQueueTypes(queue, queues, template),
        isFifo,
        isDeadLetterQueue: queue !== undefined && queues.isDeadLetterQueue(queue),
      },
    };
  }

  /** One for each queue that the trigger may have. */
  function toSubjects(trigger: Trigger): Subject[] {
    const arns = getBranches(findSelfReference(trigger.queue, root) ?? trigger.queue);
    if (arns.length <= 1) return [toSubject(trigger, arns[0])];
    // Branches without a logical id would have the same name.
    return arns.map((arn, index) => {
      const subject = toSubject(trigger, arn);
      return getResourceId(arn) === undefined ? { ...subject, name: `${subject.name}/branch-${index + 1}` } : subject;
    });
  }

  function getFunction(id: string | undefined): Pick<Trigger, 'timeout' | 'functionProperties'> {
    const resource = getResource(id, /^AWS::(Lambda|Serverless)::Function$/);
    const globals = getResource(id, /Serverless/) && get(root, 'Globals', 'Function');
    const owners = [get(resource, 'Properties'), globals];
    return { functionProperties: owners, timeout: resource && { key: 'Timeout', owners, holder: resource } };
  }

  function* findTriggers(): Generator<Trigger> {
    for (const [id, resource] of resources) {
      const properties = get(resource, 'Properties');
      const events = getResource(id, /^AWS::Serverless::Function$/) ? getPairs(get(properties, 'Events')) : [];
      const unconditional = new Set(events.map(([, event]) => event));
      const branches = events.flatMap(([name, event]) => getBranches(event).map((trigger) => ({ name, trigger })));
      for (const { name, trigger } of branches) {
        const event = get(trigger, 'Properties');
        const condition = unconditional.has(trigger) ? undefined : trigger;
        const common = { functionName: id, name, line: trigger.line, keys: CLOUDFORMATION_KEYS };
        if (getText(get(trigger, 'Type')) === 'SQS')
          yield { ...common, queue: get(event, 'Queue'), event, condition, ...getFunction(id) };
      }
      if (!isSqsMapping(resource)) continue;
      const target = getResourceId(get(properties, 'FunctionName'));
      const alias = getResource(target, /^AWS::Lambda::(Alias|Version)$/);
      const functionId = alias ? getResourceId(get(alias, 'Properties', 'FunctionName')) : target;
      yield {
        functionName: functionId ?? id,
        name: id,
        line: resource.line,
        queue: get(properties, 'EventSourceArn'),
        event: properties,
        keys: CLOUDFORMATION_KEYS,
        condition: getText(get(resource, 'Condition')),
        ...getFunction(functionId),
      };
    }
    for (const [id, definition] of listFunctions(root))
      for (const trigger of getItems(get(definition, 'events')).slice(0, MAX_TRIGGERS)) {
        const sqs = get(trigger, 'sqs');
        if (sqs === undefined || !isSqsEvent(trigger)) continue;
        // The event may be just the queue's ARN, or a file that is loaded later.
        const isArn = 'text' in sqs && !sqs.text.startsWith('${file');
        yield {
          functionName: id,
          file: trigger.file,
          line: trigger.line,
          queue: isArn ? sqs : get(sqs, 'arn'),
          event: isArn ? undefined : sqs,
          keys: SERVERLESS_KEYS,
          strayKeys: getPairs(trigger)
            .filter(([key]) => key !== 'sqs' && toName(key))
            .slice(0, MAX_STRAY_KEYS),
          functionProperties: [definition],
          timeout: {
            key: 'timeout',
            owners: [definition, get(root, 'provider')],
            holder: definition,
            usual: SERVERLESS_TIMEOUT_MS,
          },
        };
      }
  }

  const triggers: Trigger[] = [];
  for (const trigger of findTriggers()) if (triggers.push(trigger) >= MAX_TRIGGERS) break;
  const subjects: Subject[] = [];
  for (const trigger of triggers) if (subjects.push(...toSubjects(trigger)) >= MAX_TRIGGERS) break;
  return subjects;
}
