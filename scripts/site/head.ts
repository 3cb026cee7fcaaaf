import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite';
import { TOURS } from '#worlds/registry/tours.ts';
import type { IndexedWorld } from '#worlds/registry/worldIndex.prepared.ts';
import { BROWSER_CHECK_SCRIPT } from './browserSupport.ts';
import { loadPreparedSources } from './prepared.ts';

/*
 * Vite plugin that prepends the Content Security Policy and a preload script for the current route to the page's head,
 * inlines its icon, and appends the check for old browsers to its body.
 */

const toHashSource = (script: string) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`;

/**
 * The page's Content Security Policy: nothing is loaded from, or sent to, another origin.
 * WebAssembly is blocked too. The sandbox for learners' code compiles it in a worker, which follows the policy of its
 * own response, so a host that sends this policy as a header must add 'wasm-unsafe-eval' for the worker.
 * `style-src` needs 'unsafe-inline' because React and D3 animate through style attributes.
 */
const createPolicy = (inlineScripts: readonly string[]) =>
  [
    "default-src 'none'",
    `script-src 'self' ${inlineScripts.map(toHashSource).join(' ')}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self'",
    "connect-src 'self'",
    "worker-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');

/**
 * An inline script that preloads what a link needs: the player and a scenario's world, or a tour with its own. Otherwise
 * the browser would discover them only after the entry chunk has run.
 */
function createPreloadScript(
  worldIndex: readonly IndexedWorld[],
  getChunkFiles: (chunk: string) => readonly string[],
): string {
  const worlds = worldIndex.map(({ world, presets }) => [getChunkFiles(world), presets.join(' ')]);
  const tours = TOURS.map(({ name, world }) => [name, getChunkFiles(`tour-${world}`)]);
  return `{
  const { hash } = location;
  const [, preset] = /^#\\/(?:play|learn).*?(?:[?&]s=([\\w-]+)|$)/.exec(hash) ?? [];
  const [files] = ${JSON.stringify(worlds)}.find(([, presets]) => presets.split(' ').includes(preset)) ?? [];
  const fetchFirst = (rel, href, as) => document.head.append(Object.assign(document.createElement('link'), { rel, href, as, crossOrigin: '' }));
  const [, tourFiles] = ${JSON.stringify(tours)}.find(([name]) => hash.startsWith('#/tour/' + name)) ?? [];
  const playerFiles = /^#\\/(play|learn)/.test(hash) ? [...${JSON.stringify(getChunkFiles('player'))}, ...(files ?? [])] : [];
  for (const href of new Set(tourFiles ? [...${JSON.stringify(getChunkFiles('tour'))}, ...tourFiles] : playerFiles))
    href.endsWith('.css') ? fetchFirst('preload', href, 'style') : fetchFirst('modulepreload', href, 'script');
}`;
}

/**
 * Chromium requests an icon file just after the load event, when a reloaded page is switching to a new service worker
 * (`src/page/ui/loadNewVersion.ts`). That request would restart the old worker, which then stays active.
 */
function inlineIcon(html: string): string {
  const icon = readFileSync(new URL('../../public/favicon.svg', import.meta.url), 'base64');
  return html.replace('./favicon.svg', `data:image/svg+xml;base64,${icon}`);
}

/** Build only: the dev server injects styles and scripts that the policy would block. */
export function headPlugin(): Plugin {
  return {
    name: 'lockstep:head',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle = {} }) {
        const { worldIndex } = await loadPreparedSources();
        const getChunk = (name: string): Rolldown.OutputChunk => {
          const chunk = Object.values(bundle).find((one) => one.type === 'chunk' && one.name === name);
          if (chunk?.type !== 'chunk') throw new Error(`The page has no file ${name}.`);
          return chunk;
        };
        const listFiles = (chunk: Rolldown.OutputChunk): readonly string[] => [
          chunk.fileName,
          ...(chunk.viteMetadata?.importedCss ?? []),
          ...chunk.imports.flatMap((file) => listFiles(bundle[file] as Rolldown.OutputChunk)),
        ];
        const entryFiles = listFiles(getChunk('page'));
        const getChunkFiles = (name: string): readonly string[] =>
          [...new Set(listFiles(getChunk(name)))]
            .filter((file) => !entryFiles.includes(file))
            .map((file) => `./${file}`);
        const font = Object.keys(bundle).find((file) => /\/inter-latin-wght-normal-.*woff2$/.test(file));
        if (font === undefined) throw new Error('The page has no letters.');
        const script = createPreloadScript(worldIndex, getChunkFiles);
        const charset = '<meta charset="utf-8" />';
        const tags: HtmlTagDescriptor[] = [
          {
            tag: 'meta',
            attrs: { 'http-equiv': 'Content-Security-Policy', content: createPolicy([script, BROWSER_CHECK_SCRIPT]) },
            injectTo: 'head-prepend',
          },
          // Browsers only look for the charset in the first 1024 bytes.
          { tag: 'meta', attrs: { charset: 'utf-8' }, injectTo: 'head-prepend' },
          // Preload the main font to avoid a layout shift.
          {
            tag: 'link',
            attrs: { rel: 'preload', as: 'font', type: 'font/woff2', crossorigin: true, href: `./${font}` },
            injectTo: 'head-prepend',
          },
          // Before the style sheets, which would block it.
          { tag: 'script', children: script, injectTo: 'head-prepend' },
          { tag: 'script', children: BROWSER_CHECK_SCRIPT, injectTo: 'body' },
        ];
        return { html: inlineIcon(html).replace(charset, ''), tags };
      },
    },
  };
}
