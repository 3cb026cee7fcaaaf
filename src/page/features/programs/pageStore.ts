import type { BrowserStore } from './browserStore.ts';
import type { ServedStore } from './servedStore.ts';
import type { StarterStore } from './starterStore.ts';
import type { SubmittedStore } from './submittedStore.ts';

/** A program's store, with the actions that depend on where its code runs. */
export type PageStore = BrowserStore | ServedStore;

/** A workshop also shows code that is not the user's to change. */
export type RunStore = PageStore | StarterStore | SubmittedStore;
