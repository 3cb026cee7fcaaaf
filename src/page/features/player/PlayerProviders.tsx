import { type ReactNode, useCallback } from 'react';
import type { SessionState } from '#runs/playback/types.ts';
import { hasBet } from '../../state/bets.ts';
import { isAnswerRevealed } from '../../state/runProgress.ts';
import { PlainProjectorContext } from '../lessons/projectorContext.ts';
import { CanRevealAnswersContext } from '../session/answerReveal.ts';
import { OpenVariantContext } from '../session/openVariant.ts';
import { useSessionStore } from '../session/useSession.ts';
import { CanSwitchViewContext } from '../session/viewSwitching.ts';
import { CanInjectFaultsContext } from '../stage/tools/toolStore.ts';
import { CanSwipeByTouchContext } from '../stage/touchSwipe.ts';
import { type Navigation, NavigationContext } from './navigationContext.ts';

type PlayerProvidersProps = {
  readonly navigation: Navigation;
  readonly isPlainProjector: boolean;
  readonly canInjectFaults: boolean;
  readonly canSwitchView: boolean;
  readonly children: ReactNode;
};

/** Tells the features below the player what they may show and do. */
export function PlayerProviders({
  navigation,
  isPlainProjector,
  canInjectFaults,
  canSwitchView,
  children,
}: PlayerProvidersProps) {
  const session = useSessionStore();
  const canRevealAnswers = useCallback(() => isOutcomeKnown(session.getState()), [session]);
  return (
    <NavigationContext value={navigation}>
      <PlainProjectorContext value={isPlainProjector}>
        <CanRevealAnswersContext value={canRevealAnswers}>
          <CanInjectFaultsContext value={canInjectFaults}>
            <CanSwipeByTouchContext value={true}>
              <CanSwitchViewContext value={canSwitchView}>
                <OpenVariantContext value={navigation.openVariant}>{children}</OpenVariantContext>
              </CanSwitchViewContext>
            </CanSwipeByTouchContext>
          </CanInjectFaultsContext>
        </CanRevealAnswersContext>
      </PlainProjectorContext>
    </NavigationContext>
  );
}

/** False while an explanation would give away the answer to a bet. */
function isOutcomeKnown(state: SessionState): boolean {
  const { opened, scenario } = state;
  return !hasBet(opened, scenario) || isAnswerRevealed(opened, state);
}
