import { playIncident } from './playIncident.ts';
import type { Deal } from './shift.ts';

/** Handles a message of the Web Worker that plays a shift's incidents. */
export const handleMessage = ({ id, ...deal }: Deal & { readonly id: number }): void =>
  self.postMessage({ id, played: playIncident(deal) });
