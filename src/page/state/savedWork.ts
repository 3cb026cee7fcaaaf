import { noteOutsideWork } from './migrations/outsideWork.ts';
import { writeStored } from './storage.ts';

let onWorkshopWork: (() => void) | undefined;

/** For the open workshop: calls `listener` whenever the learner saves work. Returns a function that unsubscribes. */
export function subscribeToWorkshopWork(listener: () => void): () => void {
  onWorkshopWork = listener;
  return () => {
    onWorkshopWork = undefined;
  };
}

/** Tells the open workshop, if there is one, that the learner is working in it. */
export const reportWork = (): void => onWorkshopWork?.();

/** Call it before saving a rule's results, a slider or a written answer under this key. */
export function noteWork(key: string): void {
  if (onWorkshopWork === undefined) noteOutsideWork(key);
  reportWork();
}

/** Like `writeStored`, for a rule's results or a slider. */
export function saveWork(key: string, value: unknown): void {
  noteWork(key);
  writeStored(key, value);
}
