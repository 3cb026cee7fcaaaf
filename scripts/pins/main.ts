import { execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { getErrorMessage, isObject, tryParseJson } from '#common/utils/values.ts';
import { getPinPath, PIN_KINDS, type PinKind, packPins, readPins } from './store.ts';

const USAGE = `expected "show KIND RELEASE" or "add KIND RELEASE FILE", where KIND is one of ${PIN_KINDS.join(', ')}`;

export function main([command, kindName, release, file]: readonly string[]): number {
  const kind = PIN_KINDS.find((name) => name === kindName);
  try {
    if (command === 'show' && kind && release) show(kind, release);
    else if (command === 'add' && kind && release && file) add(kind, release, file);
    else throw new Error(USAGE);
    return 0;
  } catch (error) {
    console.error(getErrorMessage(error));
    return 2;
  }
}

function show(kind: PinKind, release: string): void {
  const snapshots = new Map(readPins(kind));
  if (!snapshots.has(release))
    throw new Error(`${kind} has no release ${release}: expected one of ${[...snapshots.keys()].join(', ')}`);
  console.log(JSON.stringify(snapshots.get(release), null, 2));
}

function add(kind: PinKind, release: string, file: string): void {
  const snapshots = readPins(kind);
  const [latest] = snapshots.at(-1)!;
  const isLater = /^\d+\.\d+\.\d+$/.test(release) && release.localeCompare(latest, 'en', { numeric: true }) > 0;
  if (!isLater) throw new Error(`the release is "${release}": expected a version after ${latest}`);
  const content = tryParseJson(readFileSync(file, 'utf8'));
  if (!isObject(content)) throw new Error(`${file} is no snapshot: expected JSON such as "show" prints`);
  writeFileSync(getPinPath(kind), JSON.stringify(packPins(kind, [...snapshots, [release, content]])));
  execSync(`biome format --write ${getPinPath(kind)}`);
}
