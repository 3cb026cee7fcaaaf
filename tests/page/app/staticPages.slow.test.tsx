import { expect, test } from 'vitest';
import { getFixRecipe } from '#engine/recipes/fixCode.ts';
import { TECH_STACKS } from '#engine/recipes/techStack.ts';
import { failurePages } from '#page/app/failurePages.prepared.ts';
import { renderStaticFiles } from '#page/app/static/renderStaticFiles.tsx';
import { readPins } from '../../../scripts/pins/store.ts';

const SITE = 'https://example.org/lockstep/';
const INDEX_URL = `${SITE}failures/`;
const PAGE_URLS = failurePages.map(({ id }) => `${INDEX_URL}${id}/`);

const files = await renderStaticFiles({ url: SITE, stylesheetPath: 'style.css' });

function readPage(url: string) {
  const page = new DOMParser().parseFromString(files.get(`${url.slice(SITE.length)}index.html`)!, 'text/html');
  const links = [...page.querySelectorAll('a')].map((link) => new URL(link.getAttribute('href')!, url).href);
  return { page, links };
}

const withoutBackticks = (text: string) => text.replaceAll('`', '');

test.for(failurePages)('$id has its text, code and links, and nothing that needs a script', (failure) => {
  const { id, title, group, cause, confirm, confusedWith, errorTexts, fixes, run } = failure;
  const url = `${INDEX_URL}${id}/`;
  const { page, links } = readPage(url);
  expect(page.title).toBe(`${title} · Lockstep`);
  expect(page.querySelector('[name=description]')!.getAttribute('content')).toBe(withoutBackticks(cause));
  expect(page.querySelector('[rel=canonical]')!.getAttribute('href')).toBe(url);
  expect(page.querySelector('script, button, input, [http-equiv=refresh]')).toBeNull();

  const prose = [cause, ...confirm, ...fixes.map(({ name }) => name)].map(withoutBackticks);
  const blocks = fixes.flatMap((fix) =>
    fix.recipe ? TECH_STACKS.flatMap((stack) => getFixRecipe(fix, stack).main) : [],
  );
  const texts = [...prose, ...errorTexts.map(({ text }) => text), ...blocks.map(({ code }) => code)];
  const { textContent } = page.body;
  expect(texts.filter((text) => !textContent.includes(text))).toEqual([]);

  const neighbours = confusedWith.map((other) => `${INDEX_URL}${other}/`);
  expect(links).toEqual(expect.arrayContaining([INDEX_URL, `${INDEX_URL}#${group}`, SITE + run.href, ...neighbours]));
});

test('the index links to every page and to the search, and has an anchor for each group', () => {
  const { page, links } = readPage(INDEX_URL);
  expect(links).toEqual(expect.arrayContaining([...PAGE_URLS, `${SITE}#/failures?q=`]));
  expect(failurePages.filter(({ group }) => page.getElementById(group) === null)).toEqual([]);
});

test('the sitemap lists the start page, the index and every page', () => {
  const sitemap = new DOMParser().parseFromString(files.get('sitemap.xml')!, 'application/xml');
  const urls = [...sitemap.querySelectorAll('urlset > url > loc')].map(({ textContent }) => textContent);
  expect(urls).toEqual([SITE, INDEX_URL, ...PAGE_URLS]);
});

test('without the site’s URL, there is no sitemap and no canonical link', async () => {
  const unpublished = await renderStaticFiles({ url: undefined, stylesheetPath: 'style.css' });
  expect(unpublished.has('sitemap.xml')).toBe(false);
  expect(unpublished.get('failures/index.html')).not.toContain('canonical');
});

test('every released path still has a file, because search engines and other sites link to it', () => {
  const paths = readPins<{ staticPages?: readonly string[] }>('surface').flatMap(
    ([, { staticPages = [] }]) => staticPages,
  );
  expect(paths).toContain('failures/');
  expect(paths.filter((path) => !files.has(`${path}index.html`))).toEqual([]);
});
