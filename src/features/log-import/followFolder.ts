import type { GivenLog } from '../../state/givenLog.ts';

const AGAIN_MS = 2_000;

/** Asks the server that watches a folder for its latest log, and then for each next one, as long as the page lives. */
export async function followFolder(
  onLog: (log: GivenLog) => Promise<void>,
  { signal }: AbortController,
): Promise<void> {
  // An address may name a run already: after a reload, or in a link.
  let isWelcome = /^#?\/?$/.test(location.hash);
  let had: string | undefined;
  while (!signal.aborted) {
    try {
      const response = await fetch(`./watch/log${had === undefined ? '' : `?had=${had}`}`, {
        headers: { 'x-lockstep': 'the-page-that-watches' },
        cache: 'no-store',
        signal,
      });
      if (!response.ok) throw new Error(`The server answers ${response.status}.`);
      const [number, name = ''] = response.headers.get('X-Lockstep-Log')!.split(' ');
      const bytes = new Uint8Array(await response.arrayBuffer());
      had = number;
      if (response.status === 200 && isWelcome) await onLog({ name: decodeURIComponent(name), bytes });
      isWelcome = true;
    } catch {
      // Somebody has ended the command, and may start it again.
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}
