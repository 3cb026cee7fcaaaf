import { importAgain } from './importAgain.ts';
import { NewVersion } from './newVersion.ts';

/*
 * The parts of the page that load on their own. They are registered by name, so that all of them can be fetched after the first
 * paint: in a room with bad wifi everything is then here before it is needed.
 */

type Part = { readonly name: string; readonly load: () => Promise<unknown>; state: 'waiting' | 'here' | 'failed' };

/**
 * `fetched` of `known` are here; `failed` could not be fetched, and will be tried again when they are needed: in vain once
 * the page `isReplaced` by a new version. `isKept` says whether all of it is on this device, for use without a network; undefined
 * before that is known.
 */
export type PartsProgress = {
  readonly known: number;
  readonly fetched: number;
  readonly failed: number;
  readonly isReplaced: boolean;
  readonly isKept: boolean | undefined;
};

/** A part that has just come gets this long to ask for the parts that it needs. */
const NEXT_NEED_MS = 300;

const parts: Part[] = [];
/** How many reasons there are to fetch nothing ahead just now. */
let holds = 0;
let releasedAtMs = Number.NEGATIVE_INFINITY;
const whenNobodyWaits: (() => void)[] = [];
const listeners = new Set<() => void>();
let isReplaced = false;
let isKept: boolean | undefined;
let showNewVersion = () => location.reload();
let progress: PartsProgress = { known: 0, fetched: 0, failed: 0, isReplaced, isKept };

function tell() {
  progress = {
    known: parts.length,
    fetched: parts.filter((part) => part.state === 'here').length,
    failed: parts.filter((part) => part.state === 'failed').length,
    isReplaced,
    isKept,
  };
  for (const listener of listeners) listener();
}

/** Nothing is fetched ahead until what this returns is called: somebody waits for a part, or watches a run that would stutter. */
export function holdParts(): () => void {
  holds++;
  return () => {
    releasedAtMs = performance.now();
    if (--holds === 0) for (const goOn of whenNobodyWaits.splice(0)) goOn();
  };
}

/**
 * Makes a loader known, and returns one that retries for real (`importAgain`). Names are unique; a second one replaces the first.
 * `keep` gets what came, whoever fetched it.
 */
export function registerPart<T>(name: string, load: () => Promise<T>, keep?: (loaded: T) => void): () => Promise<T> {
  const retrying = importAgain(load);
  const part: Part = { name, state: 'waiting', load: loadAndTell };
  const loadNow = async (): Promise<T> => {
    const release = holdParts();
    try {
      return await loadAndTell();
    } finally {
      release();
    }
  };
  const at = parts.findIndex((other) => other.name === name);
  if (at >= 0) parts[at] = part;
  else parts.push(part);
  async function loadAndTell(): Promise<T> {
    try {
      const loaded = await retrying();
      keep?.(loaded);
      part.state = 'here';
      return loaded;
    } catch (error) {
      part.state = 'failed';
      isReplaced ||= error instanceof NewVersion;
      throw error;
    } finally {
      tell();
    }
  }
  tell();
  return loadNow;
}

/**
 * Fetches every part that is not here yet, one after the other, with those that register meanwhile, and never while they are
 * held. Never throws.
 */
export async function fetchParts(): Promise<PartsProgress> {
  for (;;) {
    while (holds > 0) await new Promise<void>((resolve) => whenNobodyWaits.push(resolve));
    const leftMs = releasedAtMs + NEXT_NEED_MS - performance.now();
    if (leftMs > 0) {
      await new Promise((resolve) => setTimeout(resolve, leftMs));
      continue;
    }
    const next = parts.find((part) => part.state === 'waiting');
    if (!next || isReplaced) return progress;
    // It has told of its failure itself.
    await next.load().catch(() => {});
  }
}

/** The host has a new version of the page; `show` brings it. */
export function tellNewVersion(show: () => void): void {
  isReplaced = true;
  showNewVersion = show;
  tell();
}

/** Shows the new version. */
export const goToNewVersion = (): void => showNewVersion();

/** Whether the whole page is on this device; undefined while somebody tries. */
export function tellKept(is: boolean | undefined): void {
  isKept = is;
  tell();
}

/** Lets those that failed be fetched again, at once: somebody may have asked for it. */
export async function retryFailedParts(): Promise<PartsProgress> {
  const failed = parts.filter(({ state }) => state === 'failed');
  for (const part of failed) part.state = 'waiting';
  tell();
  for (const part of failed) if (!isReplaced) await part.load().catch(() => {});
  return fetchParts();
}

export const partsStore = {
  subscribe(listener: () => void) {
    listeners.add(listener);
    return () => {
      listeners.delete(listener);
    };
  },
  get: () => progress,
};
