import type { Catalogue } from './catalogue.ts';
import { textOfBytes } from './encoding.ts';
import { parseJson } from './jsonReading.ts';
import { checkScenario } from './schema.ts';
import { refuse } from './sentences.ts';
import type { Checked, Json, Scenario } from './types.ts';

/**
 * The maximum number of characters in a scenario's file. 2,000 entries fit several times, each on lines of its own.
 * Code that reads a file checks its size first.
 */
export const FILE_CHARACTERS_MOST = 1_000_000;

/** A character takes at most four bytes, so a larger file can be rejected unread. */
export const FILE_BYTES_MOST = 4 * FILE_CHARACTERS_MOST;

/** The error for a file that is too large to read. */
export function refuseLargeFile(name: string, bytes?: number) {
  const size = bytes === undefined ? 'too large' : `${bytes} bytes long`;
  return refuse('', `${name} is ${size}: expected a scenario of at most ${FILE_CHARACTERS_MOST} characters`);
}

/** Checks the size of untrusted text, and parses it as JSON. */
export function parseScenarioText(text: string, name: string): Checked<Json> {
  return text.length > FILE_CHARACTERS_MOST ? refuseLargeFile(name) : parseJson(text, name);
}

/** Checks a file's size, and decodes it. */
export function readFileText(bytes: Uint8Array, name: string): Checked<string> {
  return bytes.length > FILE_BYTES_MOST ? refuseLargeFile(name) : textOfBytes(bytes, name);
}

/** Reads a scenario from untrusted text: checks the size, parses the JSON, then validates the scenario. */
export function readScenarioText(text: string, catalogue: Catalogue, name = 'the file'): Checked<Scenario> {
  const parsed = parseScenarioText(text, name);
  return parsed.ok ? checkScenario(parsed.value, catalogue) : parsed;
}
