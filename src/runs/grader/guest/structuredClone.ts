import type { Fields } from './contract.ts';

type ViewConstructor = new (buffer: unknown, byteOffset: number, length: number) => object;

/**
 * Follows the HTML standard's StructuredSerializeInternal, for the types that the sandbox has. It ignores the option
 * `transfer`.
 */
export default function structuredClone(original: unknown): unknown {
  const errorTypes: { [name: string]: new (message: string) => Error } = {
    Error,
    EvalError,
    RangeError,
    ReferenceError,
    SyntaxError,
    TypeError,
    URIError,
  };
  const copies = new Map<object, object>();
  const getType = (value: unknown) => Object.prototype.toString.call(value).slice(8, -1);
  const refuse = (value: unknown) => {
    throw new DOMException(`${String(value)} could not be cloned.`, 'DataCloneError');
  };

  function createEmptyCopy(value: object): object {
    const type = getType(value);
    if (ArrayBuffer.isView(value)) {
      const View = (globalThis as Fields)[type] as ViewConstructor;
      return new View(getCopy(value.buffer), value.byteOffset, (value as Uint8Array).length ?? value.byteLength);
    }
    switch (type) {
      case 'Array':
        return new Array((value as unknown[]).length);
      case 'Map':
        return new Map();
      case 'Set':
        return new Set();
      case 'Date':
        return new Date((value as Date).getTime());
      case 'RegExp':
        return new RegExp((value as RegExp).source, (value as RegExp).flags);
      case 'ArrayBuffer':
        return (value as ArrayBuffer).slice(0);
      case 'Boolean':
      case 'Number':
      case 'String':
      case 'BigInt':
        return Object(value.valueOf());
      case 'DOMException':
        return new DOMException((value as Error).message, (value as Error).name);
      case 'Error': {
        const { name, message } = value as Error;
        return new (Object.hasOwn(errorTypes, name) ? errorTypes[name]! : Error)(message);
      }
      case 'Promise':
      case 'WeakMap':
      case 'WeakSet':
      case 'WeakRef':
      case 'Generator':
      case 'AsyncGenerator':
        return refuse(value);
      default:
        return {};
    }
  }

  function getCopy(value: unknown): unknown {
    if (typeof value === 'function' || typeof value === 'symbol') refuse(value);
    if (typeof value !== 'object' || value === null) return value;
    if (!copies.has(value)) copies.set(value, createEmptyCopy(value));
    return copies.get(value);
  }

  // An assignment to a key named __proto__ would change the prototype.
  const define = (copy: object, key: string, value: unknown, enumerable: boolean) =>
    Object.defineProperty(copy, key, { value: getCopy(value), enumerable, writable: true, configurable: true });

  const result = getCopy(original);
  // The loop also visits the entries that it adds, so deep values don't overflow the engine's small stack.
  for (const [value, copy] of copies) {
    const type = getType(copy);
    if (type === 'Map')
      for (const [key, item] of value as Map<unknown, unknown>)
        (copy as Map<unknown, unknown>).set(getCopy(key), getCopy(item));
    if (type === 'Set') for (const item of value as Set<unknown>) (copy as Set<unknown>).add(getCopy(item));
    if (type === 'Error' && 'cause' in value) define(copy, 'cause', value.cause, false);
    if (type === 'Array' || type === 'Object')
      for (const key of Object.keys(value)) define(copy, key, (value as Fields)[key], true);
  }
  return result;
}
