import { get, getText, type Tree } from '../tree.ts';
import { type Found, REFERENCE, toDefinition } from '../values.ts';
import type { Template } from './templateQueues.ts';

const MAX_REFERENCE_DEPTH = 5;
const VARIABLE = /^\$\{(\w+):([\w.-]+)(?:, ?'?(\w+)'?)?\}$/;

/** The node that Serverless Framework's `${self:…}` names. */
export function findSelfReference(node: Tree | undefined, root: Tree): Tree | undefined {
  const [, source, path] = VARIABLE.exec(getText(node) ?? '') ?? [];
  return source === 'self' ? get(root, ...path!.split('.')) : undefined;
}

/** Follows a parameter to its default, and `${self:…}` to its value or its fallback. `template` may include `home`. */
export function resolve(node: Tree, home: Template, template = home, depth = 0): Omit<Found, 'key'> {
  const place = { file: node.file ?? home.file, line: node.line, definition: toDefinition(node) };
  if ('items' in node) {
    const texts = node.items.slice(0, 9).map((item) => getText(item) ?? REFERENCE);
    return { ...place, text: texts.join() || '[]' };
  }
  if (!('text' in node) || depth > MAX_REFERENCE_DEPTH) return { ...place, text: REFERENCE };
  const parameter = node.call?.name === 'Ref' ? get(home.root, 'Parameters', getText(node.call.argument)) : undefined;
  // The default of a parameter from Systems Manager is a path.
  const usual = getText(get(parameter, 'Type'))?.includes('SSM') ? undefined : get(parameter, 'Default');
  if (usual !== undefined) return { ...resolve(usual, home, template, depth + 1), isFallback: true };
  // In an included file, `self` is the service that includes it.
  const service = get(home.root, 'provider') ? home : template;
  const target = findSelfReference(node, service.root);
  if (target !== undefined) return resolve(target, service, template, depth + 1);
  const fallback = VARIABLE.exec(node.text)?.[3];
  return fallback === undefined ? { ...place, text: node.text } : { ...place, text: fallback, isFallback: true };
}
