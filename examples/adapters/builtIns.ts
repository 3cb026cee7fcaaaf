import { failSetup } from './setup.ts';

/** The built-ins that Lockstep's engine has, and Node 26 lacks. */
const NEWER_BUILT_INS = [
  { owner: 'Iterator', names: ['zip', 'zipKeyed'] },
  { owner: 'Iterator.prototype', names: ['chunks', 'windows', 'includes', 'join'] },
  { owner: 'ArrayBuffer.prototype', names: ['sliceToImmutable', 'transferToImmutable'] },
  { owner: 'Math', names: ['sumPrecise'] },
];

/** Code that tests for a built-in has a fallback, and a placeholder would hide that. */
function isUsedWithoutTest(name: string, code: string): boolean {
  const tests = [
    String.raw`typeof\s+[\w.]*\b${name}\b`,
    String.raw`\.${name}\s*(\?|\|\||&&|[!=]=)`,
    String.raw`if\s*\(!?[\w.]*\.${name}\)`,
    String.raw`['"]${name}['"]\s+in\b`,
  ];
  return new RegExp(String.raw`\b${name}\b`).test(code) && !new RegExp(tests.join('|')).test(code);
}

/** Makes a call to a missing built-in end the process. Otherwise, a program could catch the error and retry forever. */
export function reportMissingBuiltIns(code: string): void {
  for (const { owner, names } of NEWER_BUILT_INS) {
    const target = owner.split('.').reduce<object>((parent, name) => Reflect.get(parent, name), globalThis);
    for (const name of names) {
      if (name in target || !isUsedWithoutTest(name, code)) continue;
      function placeholder(): never {
        return failSetup(`It uses ${owner}.${name}, which needs a polyfill on Node ${process.versions.node}.`);
      }
      Object.defineProperty(target, name, { value: placeholder, writable: true, configurable: true });
    }
  }
}
