import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '../../ui/tokens.css';
import '../../ui/base.css';
// This entry point needs none of Node's modules, so its bundle can be imported from memory.
import { renderToStaticMarkup } from 'react-dom/server.edge';
import { failurePages, type Page } from '../failurePages.prepared.ts';
import { FailurePage } from '../pages/troubleshoot/FailurePage.tsx';
import { THUMBNAIL_SETS } from '../thumbnails/Thumbnail.tsx';
import { getFailurePath, INDEX_PATH, resolveLinks } from './links.ts';
import { type Site, StaticDocument, type StaticPage } from './StaticDocument.tsx';
import { INDEX_DESCRIPTION, StaticIndex } from './StaticIndex.tsx';

const INDEX: StaticPage = {
  path: INDEX_PATH,
  title: 'Troubleshoot distributed systems',
  description: INDEX_DESCRIPTION,
  content: <StaticIndex />,
};

const toStaticPage = (failure: Page): StaticPage => ({
  path: getFailurePath(failure.id),
  title: failure.title,
  description: failure.cause.replaceAll('`', ''),
  content: <FailurePage failure={failure} />,
});

/** Troubleshoot as plain HTML, and a sitemap if the site has a URL. By file name. `scripts/site/staticPages.ts` calls it. */
export async function renderStaticFiles(site: Site): Promise<ReadonlyMap<string, string>> {
  await THUMBNAIL_SETS.failures.load();
  const pages = [INDEX, ...failurePages.map(toStaticPage)];
  const files = new Map(pages.map((page) => [`${page.path}index.html`, renderPage(page, site)]));
  if (site.url) files.set('sitemap.xml', renderSitemap([site.url, ...pages.map(({ path }) => site.url + path)]));
  return files;
}

function renderPage(page: StaticPage, site: Site): string {
  const markup = renderToStaticMarkup(<StaticDocument page={page} site={site} />);
  return `<!doctype html>\n${resolveLinks(markup, page.path)}\n`;
}

function renderSitemap(urls: readonly string[]): string {
  const entries = urls.map((url) => `  <url><loc>${url.replaceAll('&', '&amp;')}</loc></url>`);
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${entries.join('\n')}
</urlset>
`;
}
