import { readFileSync } from 'node:fs';
import { type PackedSnapshots, pack, type Snapshot, unpack } from './snapshots.ts';

/** For each kind of pin, the paths of the lists that are sets. All other lists keep their order. */
const SET_PATHS = {
  surface:
    /^\/(addresses|links|polls|servers|staticPages|previewPages|failures\/pages|names\/.+|exercises\/.+\/question|terminal\/.+\/names)$/,
  questions: undefined,
  workshops: /\/sections\//,
  'run-output': /\/(fields\/.+|scenarios)$/,
  'diagnosis-output': undefined,
  'check-output': undefined,
  programs: /\/(levels|calls\/.+|fields)$/,
};

export type PinKind = keyof typeof SET_PATHS;
export const PIN_KINDS = Object.keys(SET_PATHS) as readonly PinKind[];

/** From the project's root, where npm runs scripts and tests. */
export const getPinPath = (kind: PinKind): string => `tests/released/${kind}.json`;

/** What each release had, oldest first. A release's snapshot never changes: fix the code instead. */
export const readPins = <Content>(kind: PinKind) =>
  unpack(JSON.parse(readFileSync(getPinPath(kind), 'utf8'))) as readonly Snapshot<Content>[];

export const packPins = (kind: PinKind, snapshots: readonly Snapshot[]): PackedSnapshots =>
  pack(snapshots, SET_PATHS[kind]);
