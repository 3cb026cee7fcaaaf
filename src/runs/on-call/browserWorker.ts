import { playIncident } from './playIncident.ts';
import type { Stage } from './shift.ts';

/** Handles a message of the Web Worker that plays a shift's incidents. */
export const handleMessage = ({ id, ...stage }: Stage & { readonly id: number }): void =>
  self.postMessage({ id, played: playIncident(stage) });
