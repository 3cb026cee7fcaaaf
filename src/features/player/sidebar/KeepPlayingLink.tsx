import { canHaveDesk } from '../../../playback/freePlay.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { useSession } from '../../panels/useSession.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { PanelLink } from './PanelLink.tsx';

/** Leads from a verdict to free play: of the same run, or for a comparison in its world's playground. */
export function KeepPlayingLink() {
  const { keepPlaying, openSandbox } = useNavigationContext();
  const { isFollowing } = useFollowing();
  const scenario = useSession((state) => state.scenario);
  if (isFollowing) return null;
  if (scenario.compare !== undefined) return <PanelLink onPress={openSandbox}>Playground</PanelLink>;
  if (!canHaveDesk(scenario)) return null;
  return <PanelLink onPress={keepPlaying}>Keep playing</PanelLink>;
}
