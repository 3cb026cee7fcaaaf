import { CONSOLE_METHODS, type Fields, type Method } from './contract.ts';
import structuredClone from './structuredClone.ts';

const MAX_PRINTED_LINE_LENGTH = 300;

/**
 * Runs before a learner's rule. It passes the question in and the decision out, both as JSON text. Code that overwrites
 * any of it can only harm its own decisions, because grading happens outside the sandbox.
 */
export default function createRuleGuest(randomError: string, print: (line: string) => void) {
  const { parse, stringify } = JSON;
  const { isArray } = Array;
  const { keys, setPrototypeOf } = Object;
  const { apply } = Reflect;
  const { slice } = String.prototype;
  const asText = String;
  const globals = globalThis as Fields;
  // An arrow function couldn't stand in for a constructor.
  const refuse = (sentence: string) =>
    function refused(): never {
      throw new Error(sentence);
    };

  Math.random = refuse(randomError);
  const noClock = refuse('A rule can’t read the clock. Any times that it needs are in its arguments.');
  const clock = new Proxy(noClock, { get: noClock, apply: noClock, construct: noClock });
  globals.Date = clock;
  globals.performance = clock;
  globals.require = refuse('A rule can’t import modules.');

  // A field that the question doesn't have gives a sentence instead of undefined.
  const withStrictFields = (name: string, value: unknown) => {
    if (value === null || typeof value !== 'object' || isArray(value)) return value;
    const fields = keys(value)
      .map((field) => `${name}.${field}`)
      .join(', ');
    const get = (target: Fields, field: string | symbol) => {
      if (typeof field === 'symbol' || field in target || field === 'toJSON') return target[field];
      throw new TypeError(`There is no ${name}.${field}. You can use ${fields}.`);
    };
    return setPrototypeOf(value, new Proxy(Object.prototype as Fields, { get }));
  };

  // JSON has no word for these.
  const toJsonValue = (_: string, value: unknown) =>
    typeof value === 'bigint'
      ? `${value}n`
      : typeof value === 'number' && !Number.isFinite(value)
        ? String(value)
        : value;

  // JSON would print all of these as {}.
  const toPrintableValue = (key: string, value: unknown) => {
    if (value instanceof Map || value instanceof Set) return [...value];
    return value instanceof Error || value instanceof RegExp ? asText(value) : toJsonValue(key, value);
  };
  const formatValue = (value: unknown) => {
    try {
      const isData = typeof value === 'object' && !(value instanceof Error);
      return (isData && stringify(value, toPrintableValue)) || asText(value);
    } catch {
      return '(no text)';
    }
  };
  const log = (...values: unknown[]) => {
    let line = '';
    for (let at = 0; at < values.length; at++) line += (at > 0 ? ' ' : '') + formatValue(values[at]);
    print(apply(slice, line, [0, MAX_PRINTED_LINE_LENGTH]));
  };
  globals.console = Object.fromEntries(CONSOLE_METHODS.map((name) => [name, log]));
  globals.structuredClone = structuredClone;

  return (rule: Method) => (text: string) => {
    const question: Fields = parse(text);
    const decision = rule(...keys(question).map((name) => withStrictFields(name, question[name])));
    if (typeof decision === 'function') return 'function';
    if (typeof decision === 'object' && decision !== null && typeof (decision as Fields).then === 'function')
      return 'promise';
    return stringify(decision, toJsonValue);
  };
}
