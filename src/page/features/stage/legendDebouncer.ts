import type { LegendEntry } from '#engine/scene/scene.ts';

/** Wall-clock time, so that an entry can be read at any playback speed. */
const LINGER_MS = 6_000;

/** Adds entries at once, and debounces their removal. So a mark that comes and goes doesn't make the legend flicker. */
export function createLegendDebouncer(clock: () => number) {
  const recent = new Map<string, { readonly entry: LegendEntry; goneAtMs?: number }>();
  return {
    /** Takes the entries of the current scene, and returns those to show. */
    update(entries: readonly LegendEntry[]): readonly LegendEntry[] {
      const nowMs = clock();
      for (const [label, seen] of recent) {
        seen.goneAtMs ??= nowMs;
        if (nowMs - seen.goneAtMs >= LINGER_MS) recent.delete(label);
      }
      for (const entry of entries) recent.set(entry.label, { entry });
      return Array.from(recent.values(), ({ entry }) => entry);
    },
    reset: () => recent.clear(),
  };
}
