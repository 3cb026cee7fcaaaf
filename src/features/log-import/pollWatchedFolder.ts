import type { LogFile } from '../../state/logFile.ts';

const RETRY_DELAY_MS = 2_000;

/** Long-polls the folder-watching server for its latest log and each later one, until aborted. */
export async function pollWatchedFolder(
  onLog: (log: LogFile) => Promise<void>,
  { signal }: AbortController,
): Promise<void> {
  // Skip the first log if the URL already names a run, after a reload or from a link.
  let shouldOpen = /^#?\/?$/.test(location.hash);
  let lastLogNumber: string | undefined;
  while (!signal.aborted) {
    try {
      const response = await fetch(`./watch/log${lastLogNumber === undefined ? '' : `?had=${lastLogNumber}`}`, {
        headers: { 'x-lockstep': 'the-page-that-watches' },
        cache: 'no-store',
        signal,
      });
      if (!response.ok) throw new Error(`The server answers ${response.status}.`);
      const [number, name = ''] = response.headers.get('X-Lockstep-Log')!.split(' ');
      const bytes = new Uint8Array(await response.arrayBuffer());
      lastLogNumber = number;
      if (response.status === 200 && shouldOpen) await onLog({ name: decodeURIComponent(name), bytes });
      shouldOpen = true;
    } catch {
      // The server has stopped, and may be restarted.
      await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY_MS));
    }
  }
}
