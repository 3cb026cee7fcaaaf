import { createHash } from 'node:crypto';
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite';
import type { IndexedWorld } from '../src/worlds/worldIndex.prepared.ts';
import { preparedSources } from './prepared.ts';

/*
 * What the build puts first into the head of the page: what it may do, and a few lines that begin to fetch what the address names.
 */

/**
 * All that the built page may do. There is no way out: nothing is loaded from, or sent to, another origin.
 * WebAssembly is refused here, too: the sandbox for learners' code compiles it in a worker, which follows the policy of its own
 * response. A host that sends this policy as a header must add 'wasm-unsafe-eval' for the worker.
 * `style-src` needs 'unsafe-inline' because React and D3 set style attributes for what moves.
 */
const policyWith = (script: string) =>
  [
    "default-src 'none'",
    `script-src 'self' 'sha256-${createHash('sha256').update(script).digest('base64')}'`,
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
 * A link to a scenario needs the playground and its world. Without these lines the browser would learn that only when the
 * page's own code runs.
 */
function fetchesAtOnce(worldIndex: readonly IndexedWorld[], filesOf: (chunk: string) => readonly string[]): string {
  const worlds = worldIndex.map(({ world, presets }) => [filesOf(world), presets.join(' ')]);
  return `{
  const { hash } = location;
  const [, preset] = /^#\\/(?:play|learn).*?(?:[?&]s=([\\w-]+)|$)/.exec(hash) ?? [];
  const [files] = ${JSON.stringify(worlds)}.find(([, presets]) => presets.split(' ').includes(preset)) ?? [];
  const fetchFirst = (rel, href, as) => document.head.append(Object.assign(document.createElement('link'), { rel, href, as, crossOrigin: '' }));
  if (/^#\\/(play|learn)/.test(hash)) for (const href of [...${JSON.stringify(filesOf('playground'))}, ...(files ?? [])])
    href.endsWith('.css') ? fetchFirst('preload', href, 'style') : fetchFirst('modulepreload', href, 'script');
}`;
}

/** Not under `npm run dev`: Vite injects styles and scripts there. */
export function head(): Plugin {
  return {
    name: 'lockstep:head',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html, { bundle = {} }) {
        const { worldIndex } = await preparedSources();
        const chunkOf = (name: string): Rolldown.OutputChunk => {
          const chunk = Object.values(bundle).find((one) => one.type === 'chunk' && one.name === name);
          if (chunk?.type !== 'chunk') throw new Error(`The page has no file ${name}.`);
          return chunk;
        };
        const first = ['page', 'playground'].flatMap((name) => [chunkOf(name).fileName, ...chunkOf(name).imports]);
        const filesOf = (name: string): readonly string[] => {
          const { fileName, imports, viteMetadata } = chunkOf(name);
          const later = imports.filter((one) => !first.includes(one));
          return [fileName, ...later, ...(viteMetadata?.importedCss ?? [])].map((file) => `./${file}`);
        };
        const font = Object.keys(bundle).find((file) => /\/inter-latin-wght-normal-.*woff2$/.test(file));
        if (font === undefined) throw new Error('The page has no letters.');
        const script = fetchesAtOnce(worldIndex, filesOf);
        const charset = '<meta charset="utf-8" />';
        const tags: HtmlTagDescriptor[] = [
          {
            tag: 'meta',
            attrs: { 'http-equiv': 'Content-Security-Policy', content: policyWith(script) },
            injectTo: 'head-prepend',
          },
          // A browser looks for it in the first thousand letters only.
          { tag: 'meta', attrs: { charset: 'utf-8' }, injectTo: 'head-prepend' },
          // All words are in it. Coming later, it would move what stands there already.
          {
            tag: 'link',
            attrs: { rel: 'preload', as: 'font', type: 'font/woff2', crossorigin: true, href: `./${font}` },
            injectTo: 'head-prepend',
          },
          // Before the style sheets, or it would wait for them.
          { tag: 'script', children: script, injectTo: 'head-prepend' },
        ];
        return { html: html.replace(charset, ''), tags };
      },
    },
  };
}
