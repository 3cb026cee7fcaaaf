import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { createProgramLinks, readProgramLink } from '../../state/programLink.ts';
import { getProgramKey } from '../../state/programProgress.ts';
import { splitFragment } from '../../state/route.ts';
import { isString, readStored, writeStored } from '../../state/storage.ts';
import { getHarm, type ProgramStore } from './programStore.ts';

/*
 * For each level, the last run that the user's own faults made fail. It is stored as a link without code, so that it is
 * validated like any link, and can be tried on a later draft.
 */

const getKey = (program: Program, level: Level): string => `${getProgramKey(program.id, 'faults')}.${level.id}`;

function saveOwnFaults({ program, getState }: ProgramStore): void {
  const { run, stagedLevel: level, results, session } = getState();
  if (run === undefined || level === undefined || level.plan !== undefined || getHarm(run) === undefined) return;
  const { rule: _, ...scenario } = run.scenario;
  const failsAnyway = typeof results[level.id] === 'number';
  // A director writes its script during the run, so only the session knows which faults are the user's.
  const hasOwnFaults = level.direct
    ? session?.getState().marks.some(({ own }) => own)
    : sortedJson(scenario.script) !== sortedJson(level.getScript(scenario.seed));
  if (failsAnyway || !hasOwnFaults) return;
  const links = createProgramLinks(getLoadedWorld(program.world)!, program, { level, scenario, code: '' });
  if (links.ok) writeStored(getKey(program, level), links.value.short);
}

/**
 * Saves a run once its harm is shown, or when the returned function ends the tracking. Until then, the user's next action can
 * still prevent the harm, such as a restart after a kill.
 */
export function trackOwnFaults(store: ProgramStore): () => void {
  const unsubscribe = store.subscribe((state, before) => {
    if (state.isHarmShown && !before.isHarmShown) saveOwnFaults(store);
  });
  return () => {
    unsubscribe();
    saveOwnFaults(store);
  };
}

export function readOwnFaults(program: Program, level: Level): Scenario | undefined {
  const { query } = splitFragment(readStored(getKey(program, level), isString) ?? '');
  const link = readProgramLink(getLoadedWorld(program.world)!, program, query);
  return link.ok && link.value.problem === undefined ? link.value.scenario : undefined;
}
