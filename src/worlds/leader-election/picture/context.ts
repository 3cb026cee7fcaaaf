import type { Audience, SceneContext } from '#engine/scene/sceneDescription.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { findProgramId } from '#engine/simulation/programs/protocol.ts';
import { STORAGE } from '../model/protocol/addresses.ts';
import { ACCEPT } from '../model/protocol/rules.ts';
import type { LeaderElection, View } from '../model/types.ts';

export type Context = SceneContext<LeaderElection>;

/** The coordinators run a learner's program, whose beliefs and deadlines nobody can see. */
export const runsProgram = ({ ruleName }: Audience): boolean => findProgramId(ruleName) !== undefined;

/** Tokens appear in a playground, once the scenario's text has introduced them, or once storage has used them. */
export function showsTokens(view: View, { isPlayground, isIntroduced, ruleName }: Audience = {}): boolean {
  if (runsProgram({ ruleName })) return (getDataOrDisk(getProcess(view, STORAGE))?.highestToken ?? 0) > 0;
  if (isPlayground || ruleName === ACCEPT.name) return true;
  if (isIntroduced === undefined || isIntroduced('fencing') || isIntroduced('token')) return true;
  return (getDataOrDisk(getProcess(view, STORAGE))?.refused ?? 0) > 0;
}

/** The leaders' own job lists appear in a scenario that is about them, once its bet is placed. */
export const showsLists = ({ isIntroduced, isBetOpen }: Audience = {}): boolean =>
  !isBetOpen && isIntroduced?.('lists') === true;

export const getShortName = (address: Address): string => `C${parseAddress(address).number}`;

export const getGrantName = ({ parameters }: View) => (parameters.strategy === 'lease' ? 'lease' : 'lock');
