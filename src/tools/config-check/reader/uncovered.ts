import { formatList } from '#common/utils/text.ts';
import { refuseFile } from './decode.ts';
import type { ParsedFile } from './parseFile.ts';
import { getResources } from './readers/templateQueues.ts';
import { get, getItems, getPairs, getText, type Tree } from './tree.ts';
import type { Refusal } from './types.ts';

/* Says why a whole document has nothing to check. Naming a stack would help only with keys that stand alone. */

const COVERED = 'It checks Kafka consumers, SQS triggers of Lambda, Kubernetes workloads and client-go leases.';
export const CSHARP_FORMS =
  'It reads a ConsumerConfig that is created with new, and the constructor of a class that derives from it. Add the file that does either, or the appsettings.json that has the values. You can also give them yourself, as in --stack librdkafka --set MaxPollIntervalMs=60000, or type them into the form.';
const MAX_NAMED_SERVICES = 3;

const has = (tree: Tree | undefined, ...keys: readonly string[]): boolean => keys.some((key) => get(tree, key));
const getTextOf = (tree: Tree, ...path: readonly string[]): string => getText(get(tree, ...path)) ?? '';

/** Each product with the sign of its documents. */
const OTHER_PRODUCTS: { readonly [name: string]: (tree: Tree, file: ParsedFile) => boolean } = {
  'Azure Functions': (tree, { baseName }) =>
    /^(host|function)\.json$/i.test(baseName) ||
    has(tree, 'functionTimeout', 'extensionBundle') ||
    has(get(tree, 'extensions'), 'serviceBus', 'queues', 'eventHubs', 'durableTask', 'cosmosDB', 'kafka', 'blobs') ||
    has(get(tree, 'Values'), 'AzureWebJobsStorage', 'FUNCTIONS_WORKER_RUNTIME'),
  'Azure resources': (tree) =>
    [tree, ...getItems(get(tree, 'resources'))].some((resource) =>
      /^Microsoft\.\w+\//.test(getTextOf(resource, 'type')),
    ),
  'Amazon ECS': (tree) => has(tree, 'containerDefinitions', 'taskDefinition'),
  'Cloud Run or Knative': (tree) =>
    /^(serving\.knative\.dev|run\.googleapis\.com)\//.test(getTextOf(tree, 'apiVersion')),
  'Docker Compose': (tree) => getPairs(get(tree, 'services')).some(([, service]) => has(service, 'image', 'build')),
};

function describeTemplate(tree: Tree): string | undefined {
  const types = [...getResources(tree).values()].map((resource) => getTextOf(resource, 'Type'));
  const isServerless = has(tree, 'provider') && has(tree, 'functions');
  const hasFunction = isServerless || types.some((type) => /^AWS::(Lambda|Serverless)::Function$/.test(type));
  const hasQueue = types.includes('AWS::SQS::Queue');
  const expected = isServerless
    ? 'expected an sqs event among a function’s events.'
    : 'expected an event of type SQS, or an AWS::Lambda::EventSourceMapping for a queue.';
  if (hasFunction && hasQueue) return `has a queue and a function, but no trigger connects them: ${expected}`;
  if (hasFunction) return `has a function without an SQS trigger, and Lockstep checks no other trigger: ${expected}`;
  if (hasQueue) return 'has a queue, but no Lambda function with a trigger for it: add the function’s template.';
  const services = new Set(types.flatMap((type) => /^AWS::(\w{1,40})::/.exec(type)?.[1] ?? []));
  if (services.size === 0) return undefined;
  const named = services.size > MAX_NAMED_SERVICES ? 'AWS services' : formatList([...services]);
  return `is a template for ${named}, but in a template Lockstep checks only the SQS triggers of Lambda functions.`;
}

export function describeDocument(tree: Tree, file: ParsedFile): string | undefined {
  const product = Object.keys(OTHER_PRODUCTS).find((name) => OTHER_PRODUCTS[name]!(tree, file));
  if (product !== undefined) return `configures ${product}, which Lockstep doesn’t check. ${COVERED}`;
  return describeTemplate(tree);
}

function describeManifests({ trees, text }: ParsedFile): string | undefined {
  if (!trees.some((tree) => has(tree, 'apiVersion') && has(tree, 'kind'))) return undefined;
  const next = /\bcontainers"?:/.test(text)
    ? 'name the stack kubernetes to check the pods of another kind.'
    : 'give the manifest of the workload that runs your jobs.';
  return `has no Deployment, StatefulSet, DaemonSet or Pod: ${next}`;
}

/** Undefined if the file is no document that we know. */
export function refuseUncovered(file: ParsedFile): Refusal | undefined {
  if (file.isCSharp)
    return refuseFile(file.name, 'nothing', `has no consumer settings that Lockstep can read. ${CSHARP_FORMS}`);
  const predicate = file.trees.map((tree) => describeDocument(tree, file)).find(Boolean) ?? describeManifests(file);
  return predicate === undefined ? undefined : refuseFile(file.name, 'nothing', predicate);
}
