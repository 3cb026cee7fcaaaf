import type { Mark } from '#engine/scene/scene.ts';
import styles from './Stage.module.css';

type RenderedMark = { readonly mark: Mark; readonly element: SVGElement };

const renderedMarks = new WeakMap<Element, readonly RenderedMark[]>();

/**
 * Reconciles an element's children with these marks. An identical mark is skipped, and a changed one keeps its element.
 * Hundreds of marks change per second during scrubbing, and as React components they would dominate the frame time.
 */
export function reconcileMarks(parent: SVGElement, marks: readonly Mark[]): void {
  const before = renderedMarks.get(parent) ?? [];
  const previous = new Map(before.map((entry, i) => [entry.mark.key ?? i, entry]));
  const rendered = marks.map((mark, i): RenderedMark => {
    const name = mark.key ?? i;
    const old = previous.get(name);
    if (old === undefined || old.mark.tag !== mark.tag) return { mark, element: createElement(mark) };
    previous.delete(name);
    if (old.mark === mark) return old;
    updateElement(old.element, old.mark, mark);
    return { mark, element: old.element };
  });
  for (const { element } of previous.values()) element.remove();
  // Insert from the end, so that removing the head of a queue moves no other element.
  let next: SVGElement | null = null;
  for (const { element } of rendered.toReversed()) {
    if (element.parentNode !== parent || element.nextSibling !== next) parent.insertBefore(element, next);
    next = element;
  }
  renderedMarks.set(parent, rendered);
}

function createElement(mark: Mark): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', mark.tag);
  updateElement(element, { tag: mark.tag, attributes: {} }, mark);
  return element;
}

function updateElement(element: SVGElement, before: Mark, { attributes, text, marks }: Mark): void {
  for (const name in before.attributes) if (!(name in attributes)) element.removeAttribute(toAttributeName(name));
  for (const name in attributes) {
    const value = attributes[name]!;
    if (value !== before.attributes[name])
      element.setAttribute(toAttributeName(name), name === 'className' ? (styles[value] ?? '') : String(value));
  }
  if (marks !== undefined) reconcileMarks(element, marks);
  else if (text !== before.text) element.textContent = text ?? '';
}

const attributeNames = new Map([['className', 'class']]);

/** `strokeWidth` → `stroke-width`. */
function toAttributeName(name: string): string {
  const known = attributeNames.get(name) ?? name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  attributeNames.set(name, known);
  return known;
}
