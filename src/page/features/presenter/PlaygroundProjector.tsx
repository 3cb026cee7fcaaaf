import { getDetourDepth, useIsLessonDetour } from '../../state/lessonPosition.ts';
import { usePanelControls } from '../lessons/panelStore.ts';
import { useIsPlaying, useSessionStore } from '../session/useSession.ts';
import { togglePlayback } from '../timeline/togglePlayback.ts';
import { FacilitatorMenu } from './FacilitatorMenu.tsx';
import { PictureOnlyButton } from './PictureOnlyButton.tsx';

const BACK_TO_STEP = { label: 'Back to the step', onPress: () => history.go(-getDetourDepth()) };

/**
 * In a playground, a clicker and the notes' remote pause and resume the run. If a lesson has led here, they also lead back,
 * and the facilitator keeps the menu with its clock.
 */
export function PlaygroundProjector() {
  const session = useSessionStore();
  const isPlaying = useIsPlaying();
  const isDetour = useIsLessonDetour();
  usePanelControls({
    layout: 'text',
    primary: { label: isPlaying ? 'Pause' : 'Resume', isPlayback: true, onPress: () => togglePlayback(session) },
    back: isDetour ? BACK_TO_STEP : undefined,
  });
  const { label, onPress } = BACK_TO_STEP;
  return (
    <>
      {isDetour && <FacilitatorMenu firstItems={[{ id: 'lesson', label, onSelect: onPress }]} />}
      <PictureOnlyButton />
    </>
  );
}
