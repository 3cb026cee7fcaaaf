import { expect, test } from 'vitest';
import { createPreview, renderPreviewPage, shared, withPreviews } from '../../scripts/previews.ts';

const SITE = 'https://example.org/lockstep/';
const byId = (id: string) => shared.find(({ preset }) => preset === id)!;

test('a scenario’s page has Open Graph tags and a text summary', () => {
  const scenario = byId('naive');
  const preview = createPreview(scenario);
  const page = new Map(
    [...renderPreviewPage(preview, SITE).matchAll(/<meta property="([^"]+)" content="([^"]*)"/g)].map(
      ([, key, text]) => [key, text],
    ),
  );
  expect(page.get('og:title')).toBe(scenario.title);
  expect(page.get('og:description')).toBe(scenario.question);
  expect(page.get('og:url')).toBe(`${SITE}s/naive/`);
  expect(page.get('og:image')).toMatch(`${SITE}s/naive/`);
  expect(preview.captions.join()).toContain('wedding-1.jpg');
  for (const sentence of preview.captions) expect(renderPreviewPage(preview, SITE)).toContain(sentence);
});

test('escapes scenario text in the HTML', () => {
  const page = renderPreviewPage(
    { ...createPreview(byId('elect')), title: '"><b>', captions: ['<script>1 & 2</script>'] },
    SITE,
  );
  expect(page).not.toContain('"><b>');
  expect(page).toContain('&lt;script>1 &amp; 2&lt;/script>');
});

test('a scripted variant gets no page, but supplies the preview of its interactive scenario', () => {
  expect(shared.filter(({ preset }) => preset!.endsWith('-scripted'))).toEqual([]);
  expect(createPreview(byId('kill-the-leader')).preset).toBe('kill-the-leader-scripted');
});

test('adding preview tags to index.html is idempotent', () => {
  const once = withPreviews('<head><meta name="description" content="What it is." /></head>', SITE);
  expect(once).toContain('property="og:description" content="What it is."');
  expect(withPreviews(once, SITE)).toBe(once);
});
