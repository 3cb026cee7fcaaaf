import { hasService } from '#engine/simulation/scenarios/services.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { canBePlayground } from '#runs/playback/playground.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { useSession } from '../../session/useSession.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { PanelLink } from './PanelLink.tsx';

export const TAKE_OVER_LABEL = 'Take over from here';

const needsOtherSetup = (scenario: Scenario): boolean => scenario.compare !== undefined || hasService(scenario);

export const canKeepPlaying = (scenario: Scenario): boolean => !needsOtherSetup(scenario) && canBePlayground(scenario);

/** Leads from a verdict to a playground: the same run, or for a comparison or a cloud service the nearest set-up. */
export function KeepPlayingLink() {
  const { keepPlaying, openPlayground } = useNavigationContext();
  const { isFollowing } = useFollowing();
  const scenario = useSession((state) => state.scenario);
  const isPrimary = usePanelStore(({ primary }) => primary?.label === TAKE_OVER_LABEL);
  if (isFollowing || isPrimary) return null;
  if (needsOtherSetup(scenario)) return <PanelLink onPress={openPlayground}>Playground</PanelLink>;
  if (!canBePlayground(scenario)) return null;
  return <PanelLink onPress={keepPlaying}>Keep playing</PanelLink>;
}
