import { CONSOLE_METHODS } from '../guest/contract.ts';
import type { CodeError } from '../ruleCodeError.ts';

/*
 * QuickJS reports a missing built-in like a typo. We reword its error afterwards, instead of defining stubs that throw,
 * so that code can still test for a built-in with `typeof` or `?.`.
 */

const NETWORK_AND_STORAGE = new Set(
  'fetch XMLHttpRequest WebSocket EventSource localStorage sessionStorage indexedDB window document'.split(' '),
);

/** The globals of Node.js and of browsers that programs lack, and then those that only rules lack. */
const OTHER_GLOBALS = new Set(
  `Atomics Blob BroadcastChannel Buffer ByteLengthQueuingStrategy CompressionStream CountQueuingStrategy Crypto CryptoKey
  CustomEvent DecompressionStream File FormData Headers Intl MessageChannel MessageEvent MessagePort Performance
  PerformanceObserver ReadableStream Request Response SubtleCrypto Temporal TextDecoder TextDecoderStream TextEncoder
  TextEncoderStream TransformStream URL URLPattern URLSearchParams WebAssembly Worker WritableStream __dirname __filename
  alert global module navigator reportError requestAnimationFrame requestIdleCallback scheduler self
  AbortController AbortSignal Event EventTarget clearImmediate clearInterval clearTimeout crypto process setImmediate
  setInterval setTimeout`.split(/\s+/),
);

/** The objects and modules that we supply only in part, with the members that they have. */
export const SUPPLIED_MEMBERS: { readonly [owner: string]: readonly string[] } = {
  console: CONSOLE_METHODS,
  crypto: ['randomUUID'],
  performance: ['now'],
  process: ['exit', 'env'],
  'timers/promises': ['setTimeout'],
};

const UNDEFINED_VALUE_ERROR = /not a (function|constructor)|of undefined|convert undefined/i;
const GLOBAL_MEMBER = /(?<![\w.])(?:globalThis\.)?(console|crypto|performance|process)\.(\w+)/g;
const NAMED_IMPORTS = /\{([\w\s,:]*)\}\s*(?:from|=\s*require\()\s*['"](?:node:)?(crypto|timers\/promises)['"]/g;

type Member = { readonly owner: string; readonly name: string };

/** Says so if a missing built-in has caused the engine's error. */
export function explainMissingBuiltIn({ sentence, line }: CodeError, code: string): string | undefined {
  const global = /^(\w+) is not defined/.exec(sentence)?.[1] ?? '';
  if (NETWORK_AND_STORAGE.has(global))
    return `There is no ${global} here, because your code runs without a network or storage.`;
  if (OTHER_GLOBALS.has(global)) return `Lockstep doesn’t provide the built-in \`${global}\`.`;
  // The transpiler drops a namespace together with the types.
  if (global !== '' && new RegExp(`\\bnamespace\\s+${global}\\b`).test(code))
    return `Lockstep doesn’t support namespaces. Make \`${global}\` an object instead.`;
  if (!UNDEFINED_VALUE_ERROR.test(sentence)) return undefined;

  const members = listUsedMembers(code.split('\n')[(line ?? 0) - 1] ?? '', code);
  const missing = members.find(({ owner, name }) => !SUPPLIED_MEMBERS[owner]!.includes(name));
  if (missing === undefined) return undefined;
  const supplied = SUPPLIED_MEMBERS[missing.owner]!.map((name) => `\`${name}\``).join(', ');
  return `Lockstep doesn’t provide \`${missing.name}\`. Its \`${missing.owner}\` has only ${supplied}.`;
}

function listUsedMembers(line: string, code: string): Member[] {
  const members = Array.from(line.matchAll(GLOBAL_MEMBER), ([, owner, name]) => ({ owner: owner!, name: name! }));
  const words: readonly string[] = line.match(/\w+/g) ?? [];
  for (const [, specifiers, owner] of code.matchAll(NAMED_IMPORTS))
    for (const specifier of specifiers!.split(',')) {
      const [name, localName = name] = specifier.trim().split(/\s+as\s+|\s*:\s*/);
      if (words.includes(localName!)) members.push({ owner: owner!, name: name! });
    }
  return members;
}
