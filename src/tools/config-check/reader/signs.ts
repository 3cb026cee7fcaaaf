import type { StackId } from '#engine/vendors/stacks.ts';
import { findPod, findWorkloadKind, getKind, WORKLOAD_KINDS } from './readers/kubernetes.ts';
import { isSqsMapping } from './readers/lambda.ts';
import { isSqsEvent } from './readers/serverlessEvents.ts';
import { get, getChildren, getItems, getPairs, getText, type Tree, walk } from './tree.ts';

/** Shows that a document has something that we check, whether or not a reader can read it there. */
export type Sign = { readonly line: number; readonly stack: StackId } & (
  | { readonly type: 'workload' | 'trigger'; readonly node: Tree }
  /** `owner` is the nearest object around it. */
  | { readonly type: 'pod'; readonly node: Tree; readonly owner: Tree | undefined }
  /** `isNested` means inside a manifest, or inside another value. */
  | { readonly type: 'text'; readonly isNested: boolean }
  /** A variable or an argument, which belongs to the pod that gets it. */
  | { readonly type: 'variable' }
);

export const GRACE_PERIOD = 'terminationGracePeriodSeconds';

/** Matches a key with its value outside a comment, in YAML, properties or JSON that may be escaped. */
const assigns = (key: string, value = '') =>
  new RegExp(String.raw`^(?![ \t]*#).*?(${key})[\\"']{0,20} {0,20}[:=][\s\\"']{0,60}${value}`, 'im');

const WORKLOAD = assigns('kind', `(${WORKLOAD_KINDS.join('|')})\\b`);
const JOB = assigns('kind', '\\w{0,20}Job\\b');
const PODS = assigns('containers|workloadRef');
const GRACE = assigns(GRACE_PERIOD);
/** As in a JSON patch, or a parameter of Helm. */
const GRACE_PATH = new RegExp(`[./]${GRACE_PERIOD}(["']|$)`, 'm');
/** A mapping, SAM's event, or that of Serverless Framework. Each needs all its keys. */
const TRIGGERS = [
  [assigns('event_?source_?arn|function_?response_?types')],
  [assigns('Type', 'SQS\\b'), assigns('Properties'), assigns('Queue')],
  [assigns('functions'), assigns('events'), assigns('\\bsqs')],
];

/** The keys that give away a consumer or a lease. Any of Kafka's clients stands for all. */
const SETTINGS: readonly (readonly [StackId, RegExp])[] = [
  ['kafka-java', assigns('max[._-]?poll[._-]?(records|interval([._-]?ms)?)|enable[._-]?auto[._-]?commit')],
  ['client-go', assigns('renew[._-]?deadline')],
];

const hasManifest = (text: string): boolean => WORKLOAD.test(text) && PODS.test(text);
const setsGracePeriod = (text: string): boolean => (GRACE.test(text) || GRACE_PATH.test(text)) && !JOB.test(text);

const findSettings = (text: string): StackId[] =>
  SETTINGS.flatMap(([stack, pattern]) => (pattern.test(text) ? stack : []));

const findResources = (text: string): StackId[] => [
  ...(hasManifest(text) || setsGracePeriod(text) ? (['kubernetes'] as const) : []),
  ...(TRIGGERS.some((keys) => keys.every((key) => key.test(text))) ? (['sqs-lambda'] as const) : []),
];

export const findSignsInText = (text: string, line: number, isNested: boolean): Sign[] =>
  [...findResources(text), ...findSettings(text)].map((stack) => ({ type: 'text', stack, line, isNested }));

/** An image with a wildcard is a policy's pattern. */
export const listImages = (pod: Tree): string[] =>
  getItems(get(pod, 'containers'))
    .flatMap((container) => getText(get(container, 'image')) ?? [])
    .filter((image) => !/[*?]/.test(image));

const isPodSpec = (node: Tree): boolean =>
  getText(get(node, GRACE_PERIOD)) !== undefined || listImages(node).length > 0;

/** A reference to an object has a kind too, but nothing besides its name. */
const isObject = (node: Tree): boolean => getKind(node) !== '' && Boolean(get(node, 'metadata') ?? get(node, 'spec'));

function listTriggers(node: Tree): readonly Tree[] {
  const isEvent = getText(get(node, 'Type')) === 'SQS' && get(node, 'Properties') !== undefined;
  return isEvent || isSqsMapping(node) ? [node] : getItems(get(node, 'events')).filter(isSqsEvent);
}

/** Looks at every node and every text of a document. */
export function* findSigns(root: Tree): Generator<Sign> {
  const owners = new Map<Tree, Tree | undefined>();
  const pods = new Set<Tree | undefined>();
  const insidePods = new Set<Tree>();

  function enter(node: Tree): readonly Tree[] {
    if (getKind(node) === 'CustomResourceDefinition') return [];
    const owner = isObject(node) ? node : owners.get(node);
    if (owner === node) pods.add(findPod(node));
    const isInPod = pods.has(node) || insidePods.has(node);
    // A workload's annotations may hold a copy of it.
    const skipped = findPod(node) && get(node, 'metadata');
    const children = getChildren(node).filter((child) => child !== skipped);
    for (const child of children) {
      owners.set(child, owner);
      if (isInPod) insidePods.add(child);
    }
    return children;
  }

  for (const node of walk(root, enter)) {
    const { line } = node;
    const owner = owners.get(node);
    if (insidePods.has(node)) {
      // A pod's probes have grace periods of their own, but a container's script may apply another manifest.
      const text = getText(node) ?? '';
      for (const stack of findResources(text)) yield { type: 'text', stack, line, isNested: true };
      for (const stack of findSettings(`${text}:`)) yield { type: 'variable', stack, line };
      continue;
    }
    if ('text' in node) yield* findSignsInText(node.text, line, true);
    if ((node === root || isObject(node)) && findWorkloadKind(node))
      yield { type: 'workload', stack: 'kubernetes', line, node };
    if (isPodSpec(node)) yield { type: 'pod', stack: 'kubernetes', line, node, owner };
    for (const trigger of listTriggers(node))
      yield { type: 'trigger', stack: 'sqs-lambda', line: trigger.line, node: trigger };
    for (const [key, value] of getPairs(node))
      for (const stack of 'text' in value ? findSettings(`${key}:`) : [])
        yield /[a-z]/.test(key)
          ? { type: 'text', stack, line: value.line, isNested: owner !== undefined }
          : { type: 'variable', stack, line: value.line };
  }
}
