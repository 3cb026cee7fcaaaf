// npm's `prepare` hook: builds the package when it is packed or installed from a git URL. npm also runs it after `npm
// ci` in this repository, where it does nothing.
import { realpathSync } from 'node:fs';
import process from 'node:process';

const { npm_command: command, npm_config_local_prefix: folder } = process.env;
const isLocalInstall = folder !== undefined && realpathSync(folder) === realpathSync('.');
if (command === 'pack' || !isLocalInstall) {
  const { build, buildPage } = await import('./build.mjs');
  buildPage();
  build('--config', 'scripts/terminal.config.ts');
}
