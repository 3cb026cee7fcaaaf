import type { Json } from '../kernel/types.ts';
import { isDangerousKey, MAX_JSON_DEPTH, MAX_JSON_VALUES } from './plainCopy.ts';
import type { Checked } from './types.ts';
import { accept, describeValue, refuse } from './validation.ts';

class JsonSyntaxError extends Error {
  constructor(
    readonly offset: number,
    readonly what: string,
  ) {
    super(what);
  }
}

/**
 * Parses untrusted JSON (RFC 8259). Unlike `JSON.parse`, it also rejects duplicate keys, prototype-polluting keys,
 * non-finite numbers, and nesting deeper than 32 (to prevent stack overflow). Errors give the line and column, and are
 * the same in every browser.
 */
export function parseJson(text: string, name = 'the text'): Checked<Json> {
  try {
    return accept(new Reader(text).parse());
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    const { line, column } = getLineAndColumn(text, error.offset);
    return refuse(`line ${line}, column ${column}`, `${name}, line ${line}, column ${column}: ${error.what}`);
  }
}

function getLineAndColumn(text: string, offset: number): { line: number; column: number } {
  const before = text.slice(0, offset).split('\n');
  return { line: before.length, column: before[before.length - 1]!.length + 1 };
}

const WHITESPACE = /[ \t\r\n]*/y;
const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
// JSON forbids control characters in strings.
// biome-ignore lint/suspicious/noControlCharactersInRegex: the grammar of JSON names them
const STRING = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y;

class Reader {
  private at = 0;
  private values = 0;

  constructor(private readonly text: string) {}

  parse(): Json {
    // Some editors write a byte order mark.
    if (this.text.charCodeAt(0) === 0xfeff) this.at = 1;
    this.skipWhitespace();
    if (this.at >= this.text.length) this.fail('it is empty: expected JSON');
    const value = this.value(1);
    this.skipWhitespace();
    if (this.at < this.text.length) this.fail('there is more text after the end: expected nothing');
    return value;
  }

  private value(depth: number): Json {
    this.values += 1;
    if (this.values > MAX_JSON_VALUES) this.fail(`more than ${MAX_JSON_VALUES} values: expected fewer`);
    const first = this.text[this.at];
    if (first === '{') return this.object(depth);
    if (first === '[') return this.list(depth);
    if (first === '"') return this.string();
    for (const [word, value] of LITERALS) {
      if (this.text.startsWith(word, this.at)) {
        this.at += word.length;
        return value;
      }
    }
    return this.number();
  }

  private object(depth: number): Json {
    this.checkDepth(depth);
    const result: { [key: string]: Json } = {};
    this.at += 1;
    this.skipWhitespace();
    if (this.skip('}')) return result;
    for (;;) {
      if (this.text[this.at] !== '"') this.fail(`${this.describeNext()}: expected a key in double quotes`);
      const keyAt = this.at;
      const key = this.string();
      if (isDangerousKey(key)) this.fail(`the key ${describeValue(key)} is not allowed`, keyAt);
      if (Object.hasOwn(result, key)) this.fail(`the key ${describeValue(key)} appears twice: expected it once`, keyAt);
      this.skipWhitespace();
      if (!this.skip(':')) this.fail(`${this.describeNext()}: expected a colon after the key`);
      this.skipWhitespace();
      result[key] = this.value(depth + 1);
      this.skipWhitespace();
      if (this.skip('}')) return result;
      if (!this.skip(',')) this.fail(`${this.describeNext()}: expected a comma or the closing brace`);
      this.skipWhitespace();
    }
  }

  private list(depth: number): Json {
    this.checkDepth(depth);
    const result: Json[] = [];
    this.at += 1;
    this.skipWhitespace();
    if (this.skip(']')) return result;
    for (;;) {
      result.push(this.value(depth + 1));
      this.skipWhitespace();
      if (this.skip(']')) return result;
      if (!this.skip(',')) this.fail(`${this.describeNext()}: expected a comma or the closing bracket`);
      this.skipWhitespace();
    }
  }

  private checkDepth(depth: number): void {
    if (depth > MAX_JSON_DEPTH) this.fail(`it is nested more than ${MAX_JSON_DEPTH} deep: expected less`);
  }

  private string(): string {
    STRING.lastIndex = this.at;
    // One linear match; the error does not distinguish a missing quote from a bad escape.
    const match = STRING.exec(this.text);
    if (match === null) this.fail('this text has no closing quote, or contains a character that must be escaped');
    this.at = STRING.lastIndex;
    return JSON.parse(match[0]) as string;
  }

  private number(): number {
    NUMBER.lastIndex = this.at;
    const match = NUMBER.exec(this.text);
    if (match === null) this.fail(`${this.describeNext()}: expected a value`);
    const value = Number(match[0]);
    if (!Number.isFinite(value)) this.fail('this number is too large to hold');
    this.at = NUMBER.lastIndex;
    return value;
  }

  private skipWhitespace(): void {
    WHITESPACE.lastIndex = this.at;
    WHITESPACE.exec(this.text);
    this.at = WHITESPACE.lastIndex;
  }

  private skip(character: string): boolean {
    if (this.text[this.at] !== character) return false;
    this.at += 1;
    return true;
  }

  private describeNext(): string {
    const character = this.text[this.at];
    return character === undefined ? 'the text ends here' : `found ${describeValue(character)}`;
  }

  private fail(what: string, offset = this.at): never {
    throw new JsonSyntaxError(offset, what);
  }
}

const LITERALS: readonly (readonly [string, Json])[] = [
  ['true', true],
  ['false', false],
  ['null', null],
];
