import { spawn } from 'node:child_process';
import process from 'node:process';

/** Opens a URL in the default browser. Calls `fallback` if that fails or if stdout is not a terminal. */
export function openInBrowser(url: string, fallback: () => void): void {
  if (!process.stdout.isTTY) return fallback();
  const [command, ...args] =
    process.platform === 'win32' ? ['cmd', '/c', 'start', '""'] : [process.platform === 'darwin' ? 'open' : 'xdg-open'];
  const browser = spawn(command!, [...args, url], { stdio: 'ignore', detached: true });
  browser.on('error', fallback);
  browser.on('exit', (status) => status !== 0 && fallback());
  browser.unref();
}
