import { basename, resolve } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import { BUILD_TARGETS } from './browserSupport.ts';
import { importCode, preparedNestedPlugin } from './prepared.ts';

type Renderer = typeof import('#page/app/static/renderStaticFiles.tsx');

/** Emits Troubleshoot as plain HTML under `failures/`, because search engines don't index what is behind a fragment. */
export function staticPagesPlugin(siteUrl: string | undefined): Plugin {
  return {
    name: 'lockstep:static-pages',
    apply: 'build',
    transformIndexHtml: () =>
      siteUrl ? [{ tag: 'link', attrs: { rel: 'canonical', href: siteUrl }, injectTo: 'head' }] : [],
    async generateBundle() {
      const [entry, ...assets] = await bundleRenderer();
      const stylesheet = assets.find(({ fileName }) => fileName.endsWith('.css'));
      if (stylesheet?.type !== 'asset') throw new Error('The static pages have no stylesheet.');
      const stylesheetPath = `failures/${basename(stylesheet.fileName)}`;
      this.emitFile({ type: 'asset', fileName: stylesheetPath, source: stylesheet.source });

      const { renderStaticFiles } = await importCode<Renderer>(entry.code, 'renderStaticFiles.js');
      const files = await renderStaticFiles({ url: siteUrl, stylesheetPath });
      for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
    },
  };
}

/** Bundles the components for Node, and their styles into one file. */
async function bundleRenderer(): Promise<Rolldown.RolldownOutput['output']> {
  const result = await build({
    configFile: false,
    root: resolve(import.meta.dirname, '../..'),
    logLevel: 'warn',
    plugins: [preparedNestedPlugin(), systemThemePlugin()],
    ssr: { noExternal: true },
    // The fonts are named by their content, so the stylesheet can use the app's files.
    experimental: { renderBuiltUrl: (fileName) => `../${fileName}` },
    build: {
      ssr: 'src/page/app/static/renderStaticFiles.tsx',
      ssrEmitAssets: true,
      write: false,
      assetsInlineLimit: 0,
      cssCodeSplit: false,
      cssTarget: BUILD_TARGETS,
      rolldownOptions: { checks: { pluginTimings: false }, output: { codeSplitting: false } },
    },
  });
  return (result as Rolldown.RolldownOutput).output;
}

const DARK_THEME_RULE = /@media screen \{\s*:root\[data-theme="dark"\]/;

/** No script sets `data-theme` on a static page, so there the dark tokens follow the device. */
const systemThemePlugin = (): Plugin => ({
  name: 'lockstep:system-theme',
  enforce: 'pre',
  transform: {
    filter: { id: /\/ui\/tokens\.css$/ },
    handler(css) {
      if (!DARK_THEME_RULE.test(css)) throw new Error(`tokens.css has no rule that matches ${DARK_THEME_RULE}.`);
      return css.replace(DARK_THEME_RULE, '@media screen and (prefers-color-scheme: dark) { :root');
    },
  },
});
