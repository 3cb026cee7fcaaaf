import type { ApiEntry, CodeApi } from '../protocol.ts';

/** A parameter such as `workers: Worker[]`, or the result after `)`. */
const TYPED_NAME = /(\w+|\)): ([A-Z]\w*)(\[\])?/g;

const declare = ({ sentence }: ApiEntry, text: string): string => `/** ${sentence} */\n${text};\n`;

/** Declares the types that a rule's starter names, and the rule's helper functions. A type without fields is `any`. */
export function createRuleDeclarations({ entries, starter }: CodeApi): string {
  const header = /^export function.*/m.exec(starter)![0];
  const types = new Map<string, string>();
  for (const [, name, type, isList] of header.matchAll(TYPED_NAME)) {
    // The API lists the fields of `workers` under `worker`.
    const prefix = `${isList ? name!.slice(0, -1) : name}.`;
    const fields = entries
      .filter(({ signature }) => signature.startsWith(prefix))
      .map((field) => declare(field, `${field.signature.slice(prefix.length)}: ${field.type ?? 'number'}`));
    if (!types.has(type!)) types.set(type!, fields.length > 0 ? `{\n${fields.join('')}}` : 'any');
  }
  const helpers = entries
    .filter(({ signature }) => signature.endsWith(')'))
    .map((helper) => declare(helper, `declare function ${helper.signature}: any`));
  return [...Array.from(types, ([name, body]) => `type ${name} = ${body};\n`), ...helpers].join('');
}
