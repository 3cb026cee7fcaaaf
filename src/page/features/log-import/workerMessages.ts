import type { ImportChoices, ImportResult } from '#tools/log-parser/index.ts';

export type ImportRequest = { readonly bytes: Uint8Array; readonly choices: ImportChoices };

/** `progress` is between 0 and 1. */
export type ImportResponse = { readonly progress: number } | { readonly result: ImportResult };
