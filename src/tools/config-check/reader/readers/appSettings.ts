import type { ConfigEntry } from '../entry.ts';
import type { ParsedFile } from '../parseFile.ts';
import { agreeOn, type Found } from '../values.ts';

/** Undefined for a file that is not one of .NET's appsettings. */
export function getLayer({ baseName }: ParsedFile): 'base' | 'environment' | undefined {
  if (/^appsettings\.json$/i.test(baseName)) return 'base';
  return /^appsettings\.[\w-]+\.json$/i.test(baseName) ? 'environment' : undefined;
}

/** An environment's file beats the others, whatever their order. Where two environments disagree, the value is unknown. */
export function layerAppSettings(files: readonly ParsedFile[]): readonly (ConfigEntry & Found)[] {
  const layered = new Map<string, ConfigEntry & Found>();
  for (const isEnvironment of [false, true]) {
    const layer = new Map<string, (ConfigEntry & Found)[]>();
    for (const file of files.filter((candidate) => (getLayer(candidate) === 'environment') === isEnvironment))
      for (const entry of file.getDocuments().flat()) {
        // .NET ignores the case of keys, and takes a colon for nesting.
        const id = `${entry.owner} ${entry.key.toLowerCase().replaceAll(':', '.')}`;
        const others = (layer.get(id) ?? []).filter((other) => other.file !== file.name);
        layer.set(id, [...others, { ...entry, file: file.name }]);
      }
    for (const [id, candidates] of layer) layered.set(id, agreeOn(candidates)!);
  }
  return [...layered.values()];
}
