import { decodeLeniently } from '#common/utils/decodeLeniently.ts';
import { capitalize } from '#common/utils/text.ts';
import { IS_WORK_FILE, isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';
import { type ConfigFile, formatPlace, type Refusal, type StackKeys, UNNAMED } from './types.ts';

export const MAX_CONFIG_BYTES = 1_048_576;
export const MAX_CONFIG_FILES = 10;

export const TOO_LARGE = 'is larger than 1 MB: expected a configuration file, or the part with the client’s settings.';

/** The names that a user should look for in a folder. */
export const FILES_TO_CHOOSE =
  'application.yml, appsettings.json with the C# file of its consumer, serverless.yml, template.yaml or a Kubernetes manifest';

/** `predicate` follows the file's name and line. */
export function refuseFile(file: string, reason: Refusal['reason'], predicate: string, line?: number): Refusal {
  const where = line === undefined ? file : formatPlace({ file, line });
  const subject = file !== UNNAMED ? where : line === undefined ? 'The text' : capitalize(where);
  return { reason, lines: line === undefined ? [] : [line], settings: [], sentence: `${subject} ${predicate}` };
}

/** For files without a subject. `next` is the next step. */
export function refuseNothing(files: readonly string[], stack: StackKeys | undefined, next: string): Refusal {
  const wanted =
    stack === undefined
      ? 'consumer, queue trigger, workload or lease that Lockstep recognises'
      : `key of ${stack.id}, such as ${stack.spell(stack.fields[0]!.rows[0], [])}`;
  if (files.length === 1) return refuseFile(files[0]!, 'nothing', `has no ${wanted}: ${next}`);
  return refuseFile('The files', 'nothing', `have no ${wanted}: ${next}`);
}

export function decodeConfig(name: string, bytes: Uint8Array): ConfigFile | Refusal {
  if (isWorkFile(bytes)) return refuseFile(name, 'syntax', `${IS_WORK_FILE}.`);
  if (bytes.length > MAX_CONFIG_BYTES) return refuseFile(name, 'size', TOO_LARGE);
  const text = decodeLeniently(bytes);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they mark a binary file
  const isBinary = /[\x01-\x08\x0e-\x19]/.test(text);
  return isBinary
    ? refuseFile(name, 'syntax', 'is not text: expected properties, YAML, JSON or C#, in UTF-8 or UTF-16.')
    : { name, text };
}
