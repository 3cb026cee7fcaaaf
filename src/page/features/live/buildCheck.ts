import { hasUnsavedValues } from '../../state/storage.ts';
import { getBuildId, isReload, useNewVersion } from '../../ui/newVersion.ts';

/* Everyone in a room must run the server's build, because another one may have other steps and other runs. */

/** Keys that are pressed during a reload are lost. */
const TYPING_PAUSE_MS = 2_000;

const TEXT_FIELD_TYPES: readonly string[] = ['text', 'textarea', 'search'];

const isTextField = (target: unknown): target is HTMLInputElement | HTMLTextAreaElement =>
  (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement) &&
  TEXT_FIELD_TYPES.includes(target.type);

/** Returns a function that tells whether a reload would lose typed text. Fields within `data-autosaves` store theirs. */
function trackTyping(): () => boolean {
  const unstoredFields = new Set<HTMLInputElement | HTMLTextAreaElement>();
  let typedAtMs: number | undefined;
  document.addEventListener('input', ({ target }) => {
    const isCodeEditor = target instanceof HTMLElement && target.isContentEditable;
    if (isTextField(target) || isCodeEditor) typedAtMs = performance.now();
    if (isTextField(target) && target.closest('[data-autosaves]') === null) unstoredFields.add(target);
  });
  return () => {
    if (typedAtMs === undefined) return false;
    const isTyping = performance.now() - typedAtMs < TYPING_PAUSE_MS;
    return (
      isTyping || hasUnsavedValues() || [...unstoredFields].some((field) => field.isConnected && field.value !== '')
    );
  };
}

/**
 * Returns a function to call with the server's build id whenever the server is heard. It tells whether the page should
 * reload now. An outdated page that can't do so offers the new version instead.
 */
export function createBuildCheck(): (serverBuildId: string | null) => boolean {
  const wouldLoseText = trackTyping();
  // If a reload has just brought the wrong build, as from a proxy's cache, then so would the next one.
  let canReloadHelp = !isReload();
  return (serverBuildId) => {
    if (serverBuildId === null || getBuildId() === undefined) return false;
    const isOutdated = serverBuildId !== getBuildId();
    if (isOutdated !== useNewVersion.getState().isAvailable) useNewVersion.setState({ isAvailable: isOutdated });
    if (!isOutdated) canReloadHelp = true;
    return isOutdated && canReloadHelp && !wouldLoseText();
  };
}
