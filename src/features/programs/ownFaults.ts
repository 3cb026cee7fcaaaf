import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { createProgramLinks, readProgramLink } from '../../state/programLink.ts';
import { getProgramKey } from '../../state/programProgress.ts';
import { splitFragment } from '../../state/route.ts';
import { isString, readStored, writeStored } from '../../state/storage.ts';
import type { Level, Program } from '../../worlds/shared/programs/program.ts';

/*
 * For each level, the last run that the user's own faults made fail. It is stored as a link without code, so that it is
 * validated like any link, and can be tried on a later draft.
 */

const getKey = (program: Program, level: Level): string => `${getProgramKey(program.id, 'faults')}.${level.id}`;

export function saveOwnFaults(program: Program, level: Level, scenario: Scenario): void {
  const links = createProgramLinks(getLoadedWorld(program.world)!, program, { level, scenario, code: '' });
  if (links.ok) writeStored(getKey(program, level), links.value.short);
}

export function readOwnFaults(program: Program, level: Level): Scenario | undefined {
  const { query } = splitFragment(readStored(getKey(program, level), isString) ?? '');
  const link = readProgramLink(getLoadedWorld(program.world)!, program, query);
  return link.ok && link.value.problem === undefined ? link.value.scenario : undefined;
}
