import type { Mark } from '../../../scene/scene.ts';
import styles from './Stage.module.css';

type Drawn = { readonly mark: Mark; readonly element: SVGElement };

const drawnIn = new WeakMap<Element, readonly Drawn[]>();

/**
 * Makes the children of an element look like these marks. A mark that is the same object as before is not looked at, and
 * one that has only moved keeps its element. While somebody scrubs, hundreds change in a second: as components they would cost
 * more than all else.
 */
export function drawMarks(parent: SVGElement, marks: readonly Mark[]): void {
  const before = drawnIn.get(parent) ?? [];
  const olds = new Map(before.map((one, i) => [one.mark.key ?? i, one]));
  const now = marks.map((mark, i): Drawn => {
    const name = mark.key ?? i;
    const old = olds.get(name);
    if (old === undefined || old.mark.tag !== mark.tag) return { mark, element: made(mark) };
    olds.delete(name);
    if (old.mark === mark) return old;
    change(old.element, old.mark, mark);
    return { mark, element: old.element };
  });
  for (const { element } of olds.values()) element.remove();
  // From the end: who leaves the front of a queue moves nobody else.
  let next: SVGElement | null = null;
  for (const { element } of now.toReversed()) {
    if (element.parentNode !== parent || element.nextSibling !== next) parent.insertBefore(element, next);
    next = element;
  }
  drawnIn.set(parent, now);
}

function made(mark: Mark): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', mark.tag);
  change(element, { tag: mark.tag, attributes: {} }, mark);
  return element;
}

function change(element: SVGElement, before: Mark, { attributes, text, marks }: Mark): void {
  for (const name in before.attributes) if (!(name in attributes)) element.removeAttribute(written(name));
  for (const name in attributes) {
    const value = attributes[name]!;
    if (value !== before.attributes[name])
      element.setAttribute(written(name), name === 'className' ? (styles[value] ?? '') : String(value));
  }
  if (marks !== undefined) drawMarks(element, marks);
  else if (text !== before.text) element.textContent = text ?? '';
}

const writtenAs = new Map([['className', 'class']]);

/** `strokeWidth` → `stroke-width`, as it is written in a document. */
function written(name: string): string {
  const known = writtenAs.get(name) ?? name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  writtenAs.set(name, known);
  return known;
}
