import type { Playground } from '#worlds/common/picture/playground.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { useSession } from '../session/useSession.ts';

/** The playground of the open run. */
export const usePlayground = (): Playground => useSession(({ scenario }) => getPlayground(scenario));
