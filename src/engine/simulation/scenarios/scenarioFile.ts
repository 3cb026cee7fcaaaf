import type { Catalogue } from './catalogue.ts';
import { decodeText } from './encoding.ts';
import { parseJson } from './parseJson.ts';
import { checkScenario } from './schema.ts';
import type { Checked, Json, Scenario } from './types.ts';
import { refuse } from './validation.ts';

/**
 * The maximum number of characters in a scenario's file. 2,000 entries fit several times, each on lines of its own.
 * Code that reads a file checks its size first.
 */
export const MAX_SCENARIO_FILE_CHARACTERS = 1_000_000;

/** A character takes at most four bytes, so a larger file can be rejected unread. */
export const MAX_SCENARIO_FILE_BYTES = 4 * MAX_SCENARIO_FILE_CHARACTERS;

/** The error for a file that is too large to read. */
export function refuseLargeFile(name: string, bytes?: number) {
  const size = bytes === undefined ? 'too large' : `${bytes} bytes long`;
  return refuse('', `${name} is ${size}: expected a scenario of at most ${MAX_SCENARIO_FILE_CHARACTERS} characters`);
}

/** Checks the size of untrusted text, and parses it as JSON. */
export function parseScenarioText(text: string, name: string): Checked<Json> {
  return text.length > MAX_SCENARIO_FILE_CHARACTERS ? refuseLargeFile(name) : parseJson(text, name);
}

/** Checks a file's size, and decodes it. */
export function readFileText(bytes: Uint8Array, name: string): Checked<string> {
  return bytes.length > MAX_SCENARIO_FILE_BYTES ? refuseLargeFile(name) : decodeText(bytes, name);
}

/** Reads a scenario from untrusted text: checks the size, parses the JSON, then validates the scenario. */
export function readScenarioText(text: string, catalogue: Catalogue, name = 'the file'): Checked<Scenario> {
  const parsed = parseScenarioText(text, name);
  return parsed.ok ? checkScenario(parsed.value, catalogue) : parsed;
}
