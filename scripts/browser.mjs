// Finds a Chromium for the tests, or installs one by the platform's means. Never pretends: without one it throws a sentence.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { chromium } from 'playwright';

const AS_ROOT = process.getuid?.() === 0;

/** Playwright switches these off. Chromium heeds only the last such list, so ours repeats them. */
const OFF_FOR_PLAYWRIGHT = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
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

/** And it switches these on. */
const ON_FOR_PLAYWRIGHT = ['CDPScreenshotNewSurface', 'SkipListAccountsWithoutGaiaCookies'];

/** With each window, Chromium would start two pages for its address bar, and a spare process. Nobody types an address here. */
const OFF_FOR_SPEED = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess'];

/**
 * Keeps Chromium from talking to anyone but the page under test.
 * As root its sandbox cannot start, so it is switched off there and only there.
 */
const BROWSER_ARGS = [
  ...(AS_ROOT ? ['--no-sandbox'] : []),
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
  `--disable-features=${[...OFF_FOR_PLAYWRIGHT, ...OFF_FOR_SPEED]}`,
];

/**
 * Tests open hundreds of pages, and each lives for seconds: fewer processes start sooner, and V8 optimises only what is very hot.
 * The bench does without these, because nobody's browser has them.
 */
const FOR_SHORT_VISITS = [
  '--in-process-gpu',
  `--enable-features=${[...ON_FOR_PLAYWRIGHT, 'NetworkServiceInProcess2']}`,
  '--js-flags=--invocation-count-for-maglev=4000 --invocation-count-for-turbofan=50000',
];

/** Chromium without its windows and menus, which Debian packs on its own. Without the flag, it rounds letter widths to pixels. */
const SHELL = { name: 'chromium-headless-shell', args: ['--font-render-hinting=none'] };

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome', 'microsoft-edge'];

/** @param {string} name */
const onPath = (name) =>
  (process.env.PATH ?? '').split(delimiter).flatMap((folder) => (folder ? [join(folder, name)] : []));

/** @returns {string[]} where the platform's browsers usually are, best first */
function usualPlaces() {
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
  const inMac = applications.map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`);
  return [...NAMES.flatMap(onPath), ...inMac, '/snap/bin/chromium'];
}

/**
 * The path of a Chromium that is already here: `CHROMIUM_PATH`, Playwright's own, or the system's.
 * @returns {string | undefined}
 */
function locateBrowser() {
  const named = process.env.CHROMIUM_PATH;
  if (named) {
    if (!existsSync(named)) throw new Error(`CHROMIUM_PATH names ${named}, and there is no such file.`);
    return named;
  }
  return [chromium.executablePath(), ...usualPlaces()].find((path) => path && existsSync(path));
}

/** @type {(command: string, ...args: string[]) => boolean} */
function run(command, ...args) {
  return spawnSync(command, args, { stdio: 'inherit', shell: process.platform === 'win32' }).status === 0;
}

function install() {
  if (AS_ROOT && existsSync('/etc/debian_version')) {
    console.log('No Chromium found. Installing it with apt-get.');
    const get = (/** @type {string[]} */ ...names) => run('apt-get', 'install', '-y', '-q', ...names);
    return run('apt-get', 'update', '-q') && (get('chromium', SHELL.name) || get('chromium'));
  }
  console.log('No Chromium found. Installing it with Playwright.');
  return run('npx', 'playwright', 'install', 'chromium');
}

/**
 * A Chromium and how to start it; installs one where there is none.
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
 * How the tests start the Chromium that is here. `findBrowser` installs one if there is none.
 * @returns {{ executablePath: string | undefined, args: string[] }}
 */
export function testBrowser() {
  const shell = process.env.CHROMIUM_PATH ? undefined : onPath(SHELL.name).find(existsSync);
  return { executablePath: shell ?? locateBrowser(), args: [...BROWSER_ARGS, ...FOR_SHORT_VISITS, ...SHELL.args] };
}
