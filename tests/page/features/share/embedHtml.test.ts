import { expect, test } from 'vitest';
import { embedHtml, findFrameBlockingHeader } from '#page/features/share/EmbedOption.tsx';

test('escapes the title in the embed HTML', () => {
  const html = embedHtml('"><script>1 & 2</script>', 'https://example.org/#/play?s=naive&e=5');
  expect(html.match(/[<>]/g)).toHaveLength(4);
  expect(html).toContain('title="&quot;&gt;&lt;script&gt;1 &amp; 2');
  expect(html).toContain('src="https://example.org/#/play?ui=stage&amp;s=naive&amp;e=5"');
});

test('the iframe is taller for the States view than for the picture', () => {
  expect(embedHtml('x', '#/play?s=naive&e=5')).toContain('height="430"');
  expect(embedHtml('x', '#/play?s=naive&view=states&e=5')).toContain('height="560"');
});

test.for([
  [{}, undefined],
  [{ 'X-Frame-Options': 'DENY' }, 'X-Frame-Options: DENY'],
  [{ 'X-Frame-Options': 'SAMEORIGIN' }, 'X-Frame-Options: SAMEORIGIN'],
  // Browsers no longer support ALLOW-FROM.
  [{ 'X-Frame-Options': 'ALLOW-FROM https://wiki.example' }, undefined],
  [{ 'Content-Security-Policy': "default-src 'self'" }, undefined],
  [{ 'Content-Security-Policy': "default-src 'self'; frame-ancestors 'none'" }, "frame-ancestors 'none'"],
  [{ 'Content-Security-Policy': 'frame-ancestors https://wiki.example; a' }, 'frame-ancestors https://wiki.example'],
  [{ 'Content-Security-Policy': 'frame-ancestors https:', 'X-Frame-Options': 'DENY' }, undefined],
  [{ 'Content-Security-Policy': 'frame-ancestors *' }, undefined],
] as const)('%o: framing is forbidden by %s', ([headers, forbidding]) => {
  expect(findFrameBlockingHeader(new Headers(headers))).toBe(forbidding);
});
