import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { type SlotName, useProgramSlots } from '../session/layout/ProgramSlot.tsx';

/** Fills one of the player's slots from the side panel. */
export function Portal({ to, children }: { readonly to: SlotName; readonly children: ReactNode }) {
  const slot = useProgramSlots((slots) => slots[to]);
  return slot && createPortal(children, slot);
}
