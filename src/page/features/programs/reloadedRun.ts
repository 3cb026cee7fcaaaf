import { isObject } from '#common/utils/values.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { createLevelScenario } from '#worlds/common/programs/levelScenario.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { migrateReloadedRun } from '../../state/migrations/reloadedRun.ts';
import { createProgramLinks, type LinkedRun, readProgramLink } from '../../state/programLink.ts';
import { getProgramKey } from '../../state/programProgress.ts';
import { splitFragment } from '../../state/route.ts';
import { isString } from '../../state/storage.ts';
import { readTabValue, writeTabValue } from '../../state/tabStorage.ts';
import { getOwnPlaces } from './ownEdits.ts';
import type { ProgramState, ProgramStore } from './programStore.ts';

/*
 * The tab keeps a found run, or one with the user's own faults, over a reload. It is stored as a link without code, and
 * validated like one.
 */

const getKey = ({ id }: Program): string => getProgramKey(id, 'faults');

function findRunWithOwnFaults({ session, stagedLevel: level, code }: ProgramState): LinkedRun | undefined {
  if (session === undefined || level === undefined) return undefined;
  const { marks, scenario: recorded, viewMicros, pendingSeekMicros } = session.getState();
  // A reload runs the editor's code, and a director's script only fits the code that it watched.
  if (!marks.some(({ own }) => own) || (level.direct && code !== recorded.code)) return undefined;
  const { rule: _, ...scenario } = recorded;
  return {
    level,
    scenario,
    code: '',
    viewMs: microsToMs(pendingSeekMicros ?? viewMicros),
    ...getOwnPlaces(level, session.getState()),
  };
}

function save({ program, getState }: ProgramStore): void {
  const { level, stagedLevel, ranCode } = getState();
  // The stored run may still be waiting to be shown.
  if (ranCode === undefined || (stagedLevel === undefined && level.plan === undefined)) return;
  const world = getLoadedWorld(program.world)!;
  const found = level.plan && {
    level,
    scenario: createLevelScenario(world, program, level, level.plan.seed),
    code: '',
  };
  const run: LinkedRun | undefined = findRunWithOwnFaults(getState()) ?? found;
  const links = run && createProgramLinks(world, program, run);
  writeTabValue(getKey(program), links?.ok ? { page: location.hash, link: links.value.short } : undefined);
}

/** Returns a function that forgets the run, for when the user goes elsewhere in the app. */
export function keepRunForReload(store: ProgramStore): () => void {
  const onHide = () => save(store);
  window.addEventListener('pagehide', onHide);
  // A phone may discard a hidden tab without a `pagehide`.
  document.addEventListener('visibilitychange', onHide);
  return () => {
    window.removeEventListener('pagehide', onHide);
    document.removeEventListener('visibilitychange', onHide);
    writeTabValue(getKey(store.program), undefined);
  };
}

export function readReloadedRun(program: Program): LinkedRun | undefined {
  const stored = readTabValue(getKey(program), isObject);
  if (stored?.page !== location.hash || !isString(stored.link)) return undefined;
  const run = readProgramLink(getLoadedWorld(program.world)!, program, splitFragment(stored.link).query);
  if (!run.ok || run.value.problem !== undefined) return undefined;
  return migrateReloadedRun(run.value, stored);
}
