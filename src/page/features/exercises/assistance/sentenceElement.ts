/** Shows the text between backticks as code, like `renderInlineCode` but without React. */
export function createSentenceElement(sentence: string): HTMLElement {
  const toCode = (textContent: string) => Object.assign(document.createElement('code'), { textContent });
  const element = document.createElement('div');
  element.append(...sentence.split('`').map((part, index) => (index % 2 === 1 ? toCode(part) : part)));
  return element;
}
