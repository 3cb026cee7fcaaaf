/** An IP address, a name without a dot, or a name that only a local network resolves. */
const LOCAL_HOST = /^[\d.]+$|^\[|^[^.]*\.?$|\.(?:localhost|local|localdomain|lan|home|home\.arpa|internal)\.?$/;

/**
 * The site that a saved file may link to. Undefined if we only know of someone's computer.
 * A server on such a computer, and the one-file build, name the site in `data-site`, which is empty if they know none.
 */
export function findPublishedUrl(): string | undefined {
  const url = document.documentElement.dataset.site ?? `${location.origin}${location.pathname}`;
  return /^https?:\/\/[^/]/.test(url) && !LOCAL_HOST.test(new URL(url).hostname) ? url : undefined;
}

/** Whether only this computer can open an address. A file on its disk has no host name. */
export const isLocalUrl = (url: string): boolean =>
  ['localhost', '127.0.0.1', '[::1]', ''].includes(new URL(url).hostname);
