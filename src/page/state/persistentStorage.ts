/* https://developer.mozilla.org/docs/Web/API/Storage_API/Storage_quotas_and_eviction_criteria */

/**
 * Safari and Chromium decide by themselves, whereas Firefox prompts. The Permissions API can't tell them apart, because
 * Chromium reports "prompt" too, and Safari doesn't know the permission. Firefox's engine doesn't name AppleWebKit.
 */
async function decidesWithoutPrompt(): Promise<boolean> {
  if (navigator.userAgent.includes('AppleWebKit')) return true;
  const { state } = await navigator.permissions.query({ name: 'persistent-storage' });
  return state === 'granted';
}

let hasAsked = false;

/** Asks the browser not to evict the user's work, once per page load. It never prompts or rejects. */
export async function requestPersistentStorage(): Promise<void> {
  if (hasAsked) return;
  hasAsked = true;
  try {
    if (await decidesWithoutPrompt()) await navigator.storage.persist();
  } catch {
    // A page on plain HTTP has no `navigator.storage`.
  }
}
