import * as fc from 'fast-check';
import { Fragment, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { afterAll, expect, test } from 'vitest';
import { watchForTranslation } from '#page/ui/translation.ts';
import { translatePage } from '../../support/translator.ts';

const descriptors = Object.getOwnPropertyDescriptors(Node.prototype);
watchForTranslation();
// The test files share one window.
afterAll(() => {
  Object.defineProperties(Node.prototype, descriptors);
  document.body.replaceChildren();
});

function mount() {
  const host = document.createElement('div');
  document.body.replaceChildren(host);
  const root = createRoot(host);
  return { host, render: (node: ReactNode) => flushSync(() => root.render(node)) };
}

test('patches nothing until a translator merges two texts', async () => {
  const { host, render } = mount();
  for (const texts of [['a', 'b'], ['ab'], ['step ', 1]]) {
    render(<p>{texts}</p>);
    await new Promise((resolve) => setTimeout(resolve));
  }
  expect(Node.prototype.removeChild).toBe(descriptors.removeChild.value);

  host.normalize();
  await Promise.resolve();
  render(<p>{['step ', 2]}</p>);
  expect(host.textContent).toBe('step 2');
});

const parts = fc.uniqueArray(
  fc.record({ key: fc.nat(5), text: fc.constantFrom('job ', 'lost ', '7 ', '12 ', ' ', '') }),
  { selector: ({ key }) => key },
);
const listWords = (text: string) => text.toLowerCase().split(' ');

test.for(['font', 'merge', 'reorder', 'copy', 'reuse', 'plain'] as const)(
  'shows the latest text after any updates, with the translator “%s”',
  async (kind) => {
    const property = fc.property(fc.array(parts, { minLength: 4, maxLength: 4 }), async (sentences) => {
      const { host, render } = mount();
      for (const sentence of sentences) {
        render(
          <p>
            {sentence.map(({ key, text }) => (
              <Fragment key={key}>{key < 2 ? <b>{text}</b> : text}</Fragment>
            ))}
          </p>,
        );
        const shown = listWords(host.textContent);
        const expected = listWords(sentence.map(({ text }) => text).join(''));
        if (kind === 'reorder') expect(shown.sort()).toEqual(expected.sort());
        else expect(shown).toEqual(expected);
        await translatePage(kind);
        expect(host.textContent).not.toMatch(/[a-z]/);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 25 });
  },
);

test('keeps the focus, and the translation of other sentences', async () => {
  const { host, render } = mount();
  const renderStep = (step: number) =>
    render(
      <>
        <h1>title</h1>
        <p>
          step {step} <input /> of 9
        </p>
      </>,
    );
  renderStep(1);
  const input = host.querySelector('input')!;
  input.focus();
  await translatePage('merge');
  renderStep(2);
  expect(host.textContent).toBe('TITLEstep 2  of 9');
  expect(document.activeElement).toBe(input);
});
