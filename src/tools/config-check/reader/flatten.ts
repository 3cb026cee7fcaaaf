import { type ConfigEntry, MAX_DEPTH, MAX_KEY_LENGTH, overLimit, readFlags, splitWords, tooDeep } from './entry.ts';
import { readHookTime } from './preStopHook.ts';
import type { Spend, Tree } from './tree.ts';
import { REFERENCE } from './values.ts';

type Context = Pick<ConfigEntry, 'owner' | 'isEmbedded'>;

/** Maps whose keys are complete names: Compose's and Helm's variables, and the data of a ConfigMap. */
const VARIABLES = /(^|\.)(environment|env)$|^data$/;

/** The name and value of `{ name: X, value: 5 }`. */
function asVariable(tree: Tree): readonly [string, Tree] | undefined {
  if (!('pairs' in tree) || tree.pairs.length !== 2) return undefined;
  const get = (wanted: string) => tree.pairs.find(([key]) => key.toLowerCase() === wanted)?.[1];
  const name = get('name');
  const value = get('valuefrom') ? { line: name?.line ?? tree.line, text: REFERENCE } : get('value');
  return name !== undefined && 'text' in name && value !== undefined ? [name.text, value] : undefined;
}

export const HOOK_COMMAND = /(?<=preStop\.)exec\.command$/;

/** A preStop hook's command, under the key of the `sleep` action. */
export function toHookEntry(entry: Omit<ConfigEntry, 'text'>, command: readonly string[]): ConfigEntry[] {
  const { key, line } = entry;
  const { seconds, assumption } = readHookTime(
    command.map((text) => ({ text, line })),
    line,
  );
  if (seconds === 0) return [];
  const text = Number.isFinite(seconds) ? String(seconds) : REFERENCE;
  return [{ ...entry, key: key.replace(HOOK_COMMAND, 'sleep.seconds'), text, assumption }];
}

/** All keys of a document, by their dotted paths. Variables and flags have only their own names. */
export function flatten(root: Tree, spend: Spend): ConfigEntry[] {
  const entries: ConfigEntry[] = [];

  function visit(tree: Tree, key: string, path: string, context: Context, depth: number): void {
    const { line } = tree;
    spend(line, 'text' in tree ? 1 + Math.floor(tree.text.length / 100) : 1);
    if (depth > MAX_DEPTH) throw tooDeep(line);
    if (path.length + key.length > 2 * MAX_KEY_LENGTH)
      throw overLimit(line, 2 * MAX_KEY_LENGTH, 'characters in a key and its parents');
    if ('text' in tree) return void (tree.isNull || entries.push({ ...context, key, text: tree.text, line }));
    // A variable belongs to the container or service around its list.
    const inVariables = {
      isEmbedded: true,
      owner: context.owner ?? (/^(data)?$/.test(key) ? undefined : path.replace(/\.[^.]*$/, '')),
    };

    if ('pairs' in tree) {
      for (const [name, value] of tree.pairs) {
        // Compose ignores `x-` keys, which only hold anchors.
        if (key === '' && name.startsWith('x-')) continue;
        if (VARIABLES.test(key)) visit(value, name, `${path}.${name}`, inVariables, depth + 1);
        else visit(value, key === '' ? name : `${key}.${name}`, `${path}.${name}`, context, depth + 1);
      }
      return;
    }

    const words = tree.items.filter((item) => 'text' in item);
    for (const word of words) spend(line, 1 + Math.floor(word.text.length / 100));
    if (HOOK_COMMAND.test(key)) {
      const command = words.map(({ text }) => text);
      return void entries.push(...toHookEntry({ ...context, key, line }, command));
    }
    const flags = readFlags(
      words.flatMap((word) => (/\s-/.test(word.text) ? splitWords(word.text, word.line) : [word])),
    );
    for (const flag of flags) entries.push({ ...flag, ...inVariables });
    const others = words.filter((word) => {
      const [, name, text] = /^([a-z_][\w.[\]-]{0,200})(?:=(.*))?$/is.exec(word.text) ?? [];
      const isVariable = VARIABLES.test(key);
      if (name === undefined || (text === undefined && !isVariable)) return !/(^|\s)-/.test(word.text);
      entries.push({ ...inVariables, key: name, text: text ?? REFERENCE, line: word.line });
      return false;
    });
    if (others.length > 0 || tree.items.length === 0)
      entries.push({ ...context, key, text: others.map(({ text }) => text).join(',') || '[]', line });
    for (const [index, item] of tree.items.entries()) {
      const variable = asVariable(item);
      if (variable !== undefined) visit(variable[1], variable[0], path, inVariables, depth + 1);
      else if (!('text' in item))
        visit(item, key, `${path}.${index}`, { ...context, owner: `${path}.${index}` }, depth + 1);
    }
  }

  visit(root, '', '', {}, 0);
  return entries;
}
