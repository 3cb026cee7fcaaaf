import { useEffect, useReducer, useState } from 'react';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import { isOnCall } from '../../../simulation/scenarios/onCall.ts';
import { hasBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/gameRound.ts';
import { hasBegun, isAnswerRevealed } from '../../../state/runProgress.ts';
import { lazyModule } from '../../../ui/index.ts';
import { retryWithBackoff } from '../../../ui/retryWithBackoff.ts';
import { worldLoaders } from '../../../worlds/registry/loaders.ts';
import { type CurrentHarm, findCurrentHarms } from '../../panels/currentHarms.ts';
import { subscribeThrottled } from '../../panels/sessionThrottle.ts';
import { getSoleSide } from '../../panels/sides.ts';
import { useSecondSession } from '../../panels/useSecondSession.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';

/** The harms of a run, or of one side of a comparison. */
export type SideHarms = {
  readonly session: Session;
  readonly label: string | undefined;
  readonly harms: readonly CurrentHarm[];
};

const modules = new Map(
  Object.entries(worldLoaders).map(([world, { outcome }]) => [
    world,
    lazyModule(async () => (await outcome()).harmRules),
  ]),
);

/** No bet, game or on-call round is open, so naming the harm gives nothing away. */
function isFreePlay(state: SessionState): boolean {
  const { opened, scenario } = state;
  if (!hasBegun(state) || isRound(opened)) return false;
  return isOnCall(opened) ? isAnswerRevealed(opened, state) : !hasBet(opened, scenario);
}

/** In free play, the sides on the stage that have harm at the moment in view. */
export function useCurrentHarms(): readonly SideHarms[] {
  const first = useSessionStore();
  const second = useSecondSession(first);
  const isNeeded = useSession(isFreePlay);
  const module = modules.get(useSession(({ world }) => world.id));
  const rules = module?.get();
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (isNeeded && module !== undefined && rules === undefined) return retryWithBackoff(module.load, () => rerender());
  }, [module, rules, isNeeded]);

  const [sides, setSides] = useState<readonly SideHarms[]>([]);
  useEffect(() => {
    if (!isNeeded || rules === undefined) return setSides([]);
    const sessions = second ? [first, second] : [first];
    const update = () => {
      const next = sessions.flatMap((session) => {
        const state = session.getState();
        const harms = findCurrentHarms(session, rules);
        return harms.length === 0 ? [] : { session, label: state.scenario.compare?.[state.side].label, harms };
      });
      setSides((shown) => (toKey(shown) === toKey(next) ? shown : next));
    };
    update();
    const subscriptions = sessions.map((session) => subscribeThrottled(session, update));
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [first, second, rules, isNeeded]);
  const soleSide = useSession(getSoleSide);
  const isShown = ({ session }: SideHarms) => soleSide === undefined || session.getState().side === soleSide;
  return isNeeded ? sides.filter(isShown) : [];
}

const toKey = (sides: readonly SideHarms[]): string => JSON.stringify(sides.map(({ label, harms }) => [label, harms]));
