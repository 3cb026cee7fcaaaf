// Finds or installs a Chromium for the tests. Without one it throws, so that browser tests are never skipped silently.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { chromium } from 'playwright';

const AS_ROOT = process.getuid?.() === 0;

/** Features that Playwright disables. Chromium only honours the last `--disable-features`, so ours must repeat them. */
const PLAYWRIGHT_DISABLED_FEATURES = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'SuppressFullscreenFromUnfocusedView',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'TcpPortRandomizationWin',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
  'msForceBrowserSignIn',
  'msEdgeUpdateLaunchServicesPreferredVersion',
];

/** Features that Playwright enables. */
const PLAYWRIGHT_ENABLED_FEATURES = ['CDPScreenshotNewSurface', 'SkipListAccountsWithoutGaiaCookies'];

/** Otherwise Chromium starts two pages for the address bar and a spare renderer process for every window. */
const SLOW_FEATURES = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess'];

/**
 * Disables Chromium's background network traffic. The sandbox cannot start as root, so it is disabled in that case
 * only.
 */
const BROWSER_ARGS = [
  ...(AS_ROOT ? ['--no-sandbox'] : []),
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
  `--disable-features=${[...PLAYWRIGHT_DISABLED_FEATURES, ...SLOW_FEATURES]}`,
];

/**
 * Stands for a laptop's address on a room's network. Unlike loopback, it is not a secure context, so pages there have no
 * clipboard API, service worker or WebCodecs. The address is reserved for documentation, and the tests' Chromium maps it
 * to loopback.
 */
export const INSECURE_HOST = '192.0.2.1';

/**
 * Tests open hundreds of short-lived pages, so use fewer processes and let V8 optimise only very hot code. Benchmarks
 * omit these flags, because real browsers don't have them.
 */
const TEST_ARGS = [
  '--in-process-gpu',
  // Otherwise a service worker compiles every script that it caches.
  '--v8-cache-options=none',
  `--enable-features=${[...PLAYWRIGHT_ENABLED_FEATURES, 'NetworkServiceInProcess2']}`,
  '--js-flags=--invocation-count-for-maglev=4000 --invocation-count-for-turbofan=50000',
];

/** Debian's separate package of headless Chromium. Without the flag, it rounds glyph widths to whole pixels. */
const HEADLESS_SHELL = { name: 'chromium-headless-shell', args: ['--font-render-hinting=none'] };

const EXECUTABLE_NAMES = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'chrome',
  'microsoft-edge',
];

/** @param {string} name */
const getPathCandidates = (name) =>
  (process.env.PATH ?? '').split(delimiter).flatMap((folder) => (folder ? [join(folder, name)] : []));

/** @returns {string[]} where the platform's browsers usually are, best first */
function getDefaultLocations() {
  if (process.platform === 'win32') {
    const roots = [process.env.PROGRAMFILES, process.env['PROGRAMFILES(X86)'], process.env.LOCALAPPDATA];
    const programs = [
      'Chromium\\Application\\chrome.exe',
      'Google\\Chrome\\Application\\chrome.exe',
      'Microsoft\\Edge\\Application\\msedge.exe',
    ];
    return programs.flatMap((program) => roots.flatMap((root) => (root ? [join(root, program)] : [])));
  }
  const applications = ['Chromium', 'Google Chrome', 'Microsoft Edge'];
  const macPaths = applications.map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`);
  return [...EXECUTABLE_NAMES.flatMap(getPathCandidates), ...macPaths, '/snap/bin/chromium'];
}

/**
 * The path of an installed Chromium: `CHROMIUM_PATH`, Playwright's own, or the system's.
 * @returns {string | undefined}
 */
function locateBrowser() {
  const configured = process.env.CHROMIUM_PATH;
  if (configured) {
    if (!existsSync(configured)) throw new Error(`CHROMIUM_PATH names ${configured}, and there is no such file.`);
    return configured;
  }
  return [chromium.executablePath(), ...getDefaultLocations()].find((path) => path && existsSync(path));
}

/** @type {(command: string, ...args: string[]) => boolean} */
function run(command, ...args) {
  return spawnSync(command, args, { stdio: 'inherit', shell: process.platform === 'win32' }).status === 0;
}

function install() {
  if (AS_ROOT && existsSync('/etc/debian_version')) {
    console.log('No Chromium found. Installing it with apt-get.');
    const get = (/** @type {string[]} */ ...names) => run('apt-get', 'install', '-y', '-q', ...names);
    return run('apt-get', 'update', '-q') && (get('chromium', HEADLESS_SHELL.name) || get('chromium'));
  }
  console.log('No Chromium found. Installing it with Playwright.');
  return run('npx', 'playwright', 'install', 'chromium');
}

/**
 * Returns Chromium's launch options, and installs it if needed.
 * @returns {{ executablePath: string, args: string[] }}
 * @throws a sentence that says what to do, if there is no browser and none can be installed
 */
export function findBrowser() {
  if (!locateBrowser()) install();
  const executablePath = locateBrowser();
  if (!executablePath) {
    throw new Error(
      'The browser tests need Chromium, and it could not be installed: install Chromium or Chrome yourself, or set CHROMIUM_PATH to it.',
    );
  }
  return { executablePath, args: BROWSER_ARGS };
}

/**
 * Launch options for tests. Unlike `findBrowser`, this never installs Chromium.
 * @returns {{ executablePath: string | undefined, args: string[] }}
 */
export function testBrowser() {
  const shell = process.env.CHROMIUM_PATH ? undefined : getPathCandidates(HEADLESS_SHELL.name).find(existsSync);
  // A system proxy would bypass the mapping.
  const hostArgs = [`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`, '--no-proxy-server'];
  return {
    executablePath: shell ?? locateBrowser(),
    args: [...BROWSER_ARGS, ...TEST_ARGS, ...HEADLESS_SHELL.args, ...hostArgs],
  };
}
