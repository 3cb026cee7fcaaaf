import { useIsPhone, useMediaQuery } from '../../ui/index.ts';

/** False on a phone. A narrow or zoomed window on a laptop still has a keyboard. */
export function useCanType(): boolean {
  const isTouch = useMediaQuery('(pointer: coarse)');
  return !(useIsPhone() && isTouch);
}
