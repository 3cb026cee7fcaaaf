import type { Limitation } from '#engine/simulation/scenarios/types.ts';
import { WORLD_IDS, type WorldId } from '#worlds/registry/ids.ts';
import { getNotModelled } from '#worlds/registry/notModelled.ts';
import { worldIndex } from '#worlds/registry/worldIndex.ts';
import { CALL_DIFFERENCES } from './callDifferences.ts';
import { KNOWN_DIFFERENCES } from './knownDifferences.ts';

type Row = Limitation & {
  readonly measured?: string;
  readonly sources?: readonly { readonly label: string; readonly url: string }[];
};
type Section = { readonly id: string; readonly title: string; readonly rows: readonly Row[] };

function getRows(id: WorldId): readonly Row[] {
  const differences = Object.values(KNOWN_DIFFERENCES).filter(({ world }) => world === id);
  return [...differences, ...getNotModelled(id)];
}

/** What each world leaves out. Evaluated at build time (`scripts/site/prepared.ts`), so that the page loads no world. */
export const limits: readonly Section[] = [
  ...WORLD_IDS.map((id) => ({ id, title: worldIndex.find(({ world }) => world === id)!.title, rows: getRows(id) })),
  { id: 'programs', title: 'Your programs in Build', rows: CALL_DIFFERENCES },
];
