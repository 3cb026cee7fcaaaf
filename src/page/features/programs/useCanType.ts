import { useIsPhone, useIsTouchScreen } from '../../ui/index.ts';

/** False on a phone. A narrow or zoomed window on a laptop still has a keyboard. */
export function useCanType(): boolean {
  const isTouch = useIsTouchScreen();
  return !(useIsPhone() && isTouch);
}
