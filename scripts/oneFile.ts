import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/*
 * All of the built site in one HTML file, for rooms without internet. `oneFileStart.js` unpacks it in the browser.
 *
 * A page from a disk may load nothing beside itself. But it may run modules from `blob:` addresses, under names that an import map
 * gives them. Workers have no import map, so there all that is loaded stands in the code as `data:`.
 */

/** Beside the page on its host: the share dialog offers it (`features/share/SaveForOffline.tsx`). */
export const ONE_FILE = 'lockstep.html';

/** Fonts for other writings than ours are left out: the device has its own. */
const NOT_PACKED = /^(?!assets\/)|\.gz$|(?<!-latin)-wght-normal-[\w-]+\.woff2$|assets\/(live|WatchedFolder)-/;

const NONCE = 'lockstep';

/** The file runs its own code, and reaches nothing else. */
const POLICY = [
  "default-src 'none'",
  `script-src 'nonce-${NONCE}' blob: data: 'wasm-unsafe-eval'`,
  "style-src 'unsafe-inline'",
  'img-src data: blob:',
  'font-src data:',
  'connect-src data:',
  'worker-src blob:',
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

const START = readFileSync(new URL('./oneFileStart.js', import.meta.url), 'utf8');

/** Packs the site in a folder. Links that people copy from the file lead to `siteUrl`; '' where it is published nowhere. */
export function oneFile(folder: string, siteUrl: string): string {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => /\.\w+$/.test(name) && !NOT_PACKED.test(name))
    .sort();
  const files = names.map((name) => {
    const bytes = readFileSync(join(folder, name));
    if (!name.endsWith('.js')) return { name, bytes };
    const code = named(bytes.toString(), new Set(names));
    if (/Worker-/.test(name) && code.includes(',import.meta.url'))
      throw new Error(`${name} loads something that was not packed: from a disk, it could not start.`);
    return { name, bytes: Buffer.from(code) };
  });
  const index = readFileSync(join(folder, 'index.html'), 'utf8');
  const scripts = [...index.matchAll(/<script type="module"[^>]* src="\.\/([^"]+)"/g)].map(([, name]) => name);
  const styles = [...index.matchAll(/<link rel="stylesheet"[^>]* href="\.\/([^"]+)"/g)].map(([, name]) => name);
  const icon = readFileSync(join(folder, 'favicon.svg')).toString('base64');
  const start = START.replace(
    '/* what was packed */',
    `const FILES = ${JSON.stringify(files.map(({ name, bytes }) => [name, bytes.length]))};
const SCRIPTS = ${JSON.stringify(scripts)};
const STYLES = ${JSON.stringify(styles)};
const NONCE = '${NONCE}';`,
  );
  const packed = gzipSync(Buffer.concat(files.map(({ bytes }) => bytes)), { level: 9 }).toString('base64');
  const licences = readFileSync(join(folder, 'licenses.md'), 'utf8').replaceAll('</', '< /');
  const head = [
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    ...(index.match(/<meta name="(?:viewport|color-scheme|theme-color|description)"[^>]*>/g) ?? []),
    `<link rel="icon" href="data:image/svg+xml;base64,${icon}">`,
    '<title>Lockstep</title>',
  ];
  return `<!doctype html>
<html lang="en" data-site="${siteUrl}" data-opens="">
<head>
${head.join('\n')}
</head>
<body>
<div id="root"></div>
<noscript>Lockstep runs in your browser. Please allow JavaScript for this page.</noscript>
<script type="text/plain" id="packed">${packed}</script>
<script nonce="${NONCE}">
${start}</script>
<script type="text/plain" id="licences">
${licences}</script>
</body>
</html>
`;
}

/** A file's code, which names others as `oneFileStart.js` knows them. */
function named(code: string, names: ReadonlySet<string>): string {
  const isPacked = (leaf: string) => names.has(`assets/${leaf}`);
  return (
    code
      .replace(/new URL\([`"']([\w.-]+)[`"'],import\.meta\.url\)\.href/g, (whole, leaf: string) =>
        isPacked(leaf) ? `lockstep.address("${leaf}")` : whole,
      )
      .replace(/\.\/([\w.-]+\.js)\b/g, (whole, leaf: string) => (isPacked(leaf) ? `lockstep/${leaf}` : whole))
      // What the bundler would fetch ahead of a part: only its styles are missing.
      .replace(/__vite__mapDeps\(\[[^\]]*\]\)/g, 'lockstep.styled($&)')
  );
}

/** The site's own page, with the mark by which the share dialog knows of the file and its size. */
export function withOneFile(indexHtml: string, bytes: number): string {
  const before = indexHtml.replace(/<meta name="one-file"[^>]*>/, '');
  return before.replace('<title>', `<meta name="one-file" content="${bytes}"><title>`);
}
