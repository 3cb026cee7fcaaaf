import type { ParsedFile } from '../parseFile.ts';
import { get, getCall, getItems, getPairs, getText, type Tree } from '../tree.ts';

/* The SQS queues of all given templates, and the ways in which a trigger names one. */

/** Bounds what aliases can multiply. */
export const MAX_TRIGGERS = 250;
const MAX_BRANCHES = 16;

export type Template = { readonly file: string; readonly root: Tree };

export type Queue = Template & { readonly id: string; readonly properties: Tree | undefined };

/** A template's resources by their logical ids. Serverless Framework has them in a section, or in a list of sections. */
export const getResources = (root: Tree): ReadonlyMap<string, Tree> =>
  new Map(getSections(root).flatMap((section) => getPairs(get(section, 'Resources'))));

function getSections(root: Tree): readonly (Tree | undefined)[] {
  const resources = get(root, 'resources');
  return [...new Set([root, resources, ...getItems(resources).slice(0, MAX_TRIGGERS)])];
}

/** What a node can be: itself, or each branch of its `!If` that is not `AWS::NoValue`. */
export function getBranches(node: Tree | undefined): readonly Tree[] {
  const branches: Tree[] = [];
  const open = node === undefined ? [] : [node];
  for (let count = 0; open.length > 0 && count < MAX_BRANCHES; count++) {
    const branch = open.shift()!;
    const call = getCall(branch);
    if (call?.name === 'If') open.push(...getItems(call.argument).slice(1, 3));
    else if (getResourceId(branch) !== 'AWS::NoValue') branches.push(branch);
  }
  return [...branches, ...open];
}

/** The logical id in `!Ref X`, `!GetAtt X.Arn` or `!Sub ${X.Arn}`. */
export function getResourceId(node: Tree | undefined): string | undefined {
  const call = getCall(node);
  const text = getText(getItems(call?.argument)[0] ?? call?.argument);
  if (call?.name === 'Sub') return /^\$\{(\w+)(?:\.\w+)?\}$/.exec(text ?? '')?.[1];
  return call?.name === 'Ref' || call?.name === 'GetAtt' ? text?.split('.')[0] : undefined;
}

/** A text, or that of a `!Sub` with its placeholders. Undefined for other calls, and for what differs between stacks. */
function getLiteral(node: Tree | undefined): string | undefined {
  const call = getCall(node);
  if (call !== undefined && call.name !== 'Sub') return undefined;
  const text = getText(call?.argument ?? node);
  return text?.includes('AWS::StackName') ? undefined : text;
}

/** The last part of a queue's ARN. */
export const getQueueName = (arn: Tree | undefined): string | undefined =>
  /^arn:(?:\$\{[^}]*\}|[^:$])*:sqs:(?:(?:\$\{[^}]*\}|[^:$])*:){2}(.+)$/.exec(getLiteral(arn) ?? '')?.[1];

const isQueue = (resource: Tree | undefined): boolean => getText(get(resource, 'Type')) === 'AWS::SQS::Queue';

export type QueueIndex = {
  /** The queues that an ARN in this template may mean. */
  find(arn: Tree | undefined, template: Template): readonly Queue[];
  isDeadLetterQueue(queue: Queue): boolean;
  /** The queues that its redrive policy may name. */
  findDeadLetterQueues(queue: Queue): readonly Queue[];
};

export function indexQueues(files: readonly ParsedFile[]): QueueIndex {
  const templates = files.flatMap(({ name, trees }) => trees.map((root) => ({ file: name, root })));

  function listQueues(template: Template): Queue[] {
    // A file that Serverless Framework includes may hold a bare map of resources, or one resource.
    return [...getResources(template.root), ...getPairs(template.root)].flatMap(([id, resource]) => {
      const includedName = /^\$\{file\((?:.*\/)?([^/]+)\)\}$/.exec(getText(resource) ?? '')?.[1];
      const included = files.find(({ baseName }) => baseName === includedName);
      const definition = included?.trees[0] ?? resource;
      const file = included?.name ?? template.file;
      return isQueue(definition) ? { file, root: template.root, id, properties: get(definition, 'Properties') } : [];
    });
  }
  const queues = templates.flatMap(listQueues);

  const outputs = templates.flatMap((template) =>
    getSections(template.root)
      .flatMap((section) => getPairs(get(section, 'Outputs')))
      .map(([, output]) => ({ template, name: getLiteral(get(output, 'Export', 'Name')), arn: get(output, 'Value') })),
  );

  function findMatches(arn: Tree | undefined, { root }: Template): readonly Queue[] {
    const call = getCall(arn);
    if (call?.name === 'ImportValue') {
      const name = getLiteral(call.argument);
      const exported = outputs.filter((output) => name !== undefined && output.name === name);
      return queues.filter((queue) =>
        exported.some((output) => queue.root === output.template.root && queue.id === getResourceId(output.arn)),
      );
    }
    const id = getResourceId(arn);
    // A parameter is not the resource of the same name in another template.
    if (id !== undefined) return get(root, 'Parameters', id) ? [] : queues.filter((queue) => queue.id === id);
    const name = getQueueName(arn);
    return name === undefined
      ? []
      : queues.filter(({ properties }) => getLiteral(get(properties, 'QueueName')) === name);
  }

  function find(arn: Tree | undefined, template: Template): readonly Queue[] {
    const matches = findMatches(arn, template);
    const own = matches.filter(({ root }) => root === template.root);
    return own.length > 0 ? own : matches;
  }

  const findDeadLetterQueues = (queue: Queue) =>
    getBranches(get(queue.properties, 'RedrivePolicy'))
      .flatMap((policy) => getBranches(get(policy, 'deadLetterTargetArn')))
      .flatMap((arn) => find(arn, queue));
  const deadLetterQueues = new Set(queues.slice(0, 2 * MAX_TRIGGERS).flatMap(findDeadLetterQueues));
  return { find, findDeadLetterQueues, isDeadLetterQueue: (queue) => deadLetterQueues.has(queue) };
}
