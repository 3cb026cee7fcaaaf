import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderInlineCode } from '#page/ui/inlineCode.tsx';

test.for([
  { text: 'Lower max.poll.records. Then run `npm test`.', kept: ['max.poll.records', 'npm test'] },
  { text: 'DeleteMessage, maxSurge and proxy_read_timeout', kept: ['DeleteMessage', 'maxSurge', 'proxy_read_timeout'] },
  { text: 'SQS waits, e.g. for 2.5 s. Then it retries.', kept: [] },
])('keeps translators away from the names in “$text”', ({ text, kept }) => {
  const { container } = render(<p>{renderInlineCode(text)}</p>);
  expect([...container.querySelectorAll('[translate="no"]')].map(({ textContent }) => textContent)).toEqual(kept);
  expect(container.textContent).toBe(text.replaceAll('`', ''));
});
