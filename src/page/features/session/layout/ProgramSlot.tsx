import { useCallback } from 'react';
import { create } from 'zustand';
import styles from './PlayerLayout.module.css';

export type SlotName = 'bar' | 'tools' | 'stage' | 'readout' | 'time';

export const useProgramSlots = create<{ readonly [name in SlotName]?: HTMLElement | null }>(() => ({}));

/** A portal's target. A lesson's program has a session of its own, so its step renders these parts of the layout. */
export function ProgramSlot({ name }: { readonly name: SlotName }) {
  const ref = useCallback((element: HTMLElement | null) => useProgramSlots.setState({ [name]: element }), [name]);
  return <div ref={ref} className={styles.slot} />;
}
