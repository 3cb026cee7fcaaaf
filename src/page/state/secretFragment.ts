import { findSecretFragment } from '#common/utils/trainerLink.ts';

/** The route of a trainer's link that has reached a server without a live session. */
export const HIDDEN_SECRET_PATH = '/trainer-link';

/**
 * Moves a trainer's secret from the URL to `history.state`, where it survives a reload until a live session has stored
 * it. Returns whether there was one.
 */
export function hideSecretFragment(): boolean {
  const secret = findSecretFragment(location.hash);
  if (secret === undefined) return false;
  const isLive = document.documentElement.dataset.live !== undefined;
  history.replaceState({ secret }, '', isLive ? location.pathname : `#${HIDDEN_SECRET_PATH}`);
  return true;
}
