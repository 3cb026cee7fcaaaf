import { usePositionStore } from '../../../state/positionStore.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { useIsPlainWall } from '../../lessons/wallContext.ts';

/** Whether a verdict shows only its essentials. A lesson's does on a phone and on the wall, where it must not scroll. */
export function useIsVerdictShort(): boolean {
  const isInLesson = usePositionStore(({ shown }) => Boolean(shown?.lesson));
  const isPhone = useIsPhone();
  const isPlainWall = useIsPlainWall();
  return isPlainWall || (isInLesson && isPhone);
}
