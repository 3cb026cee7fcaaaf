import type { LinkedRun } from '../programLink.ts';

/** Up to 1.11.0, a tab stored `own` beside a program's link, and not in it. */
export const migrateReloadedRun = <Run extends LinkedRun>(
  run: Run,
  { own }: { readonly [field: string]: unknown },
): Run => (Array.isArray(own) ? { ...run, own } : run);
