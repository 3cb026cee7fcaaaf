import type { BrowserStore } from './browserStore.ts';
import type { ServedStore } from './servedStore.ts';

/** A program's store, with the actions that depend on where its code runs. */
export type PageStore = BrowserStore | ServedStore;
