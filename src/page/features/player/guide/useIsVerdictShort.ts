import { usePositionStore } from '../../../state/positionStore.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';

/** Whether a verdict shows only its essentials. A lesson's does on a phone and on the projector, where it must not scroll. */
export function useIsVerdictShort(): boolean {
  const isInLesson = usePositionStore(({ shown }) => Boolean(shown?.lesson));
  const isPhone = useIsPhone();
  const isPlainProjector = useIsPlainProjector();
  return isPlainProjector || (isInLesson && isPhone);
}
