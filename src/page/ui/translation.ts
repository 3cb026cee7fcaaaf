/*
 * Keeps React working on a page that the browser translates (https://github.com/facebook/react/issues/11538).
 *
 * Translators merge, replace and reorder the nodes of a sentence, while React keeps using the old ones. So we remember an
 * element's original children, and put them back just before React changes any of them. The translator then translates
 * the new sentence. Until a translator shows up, this module only observes.
 */

/** The children that React believes a translated element has. */
const originalChildren = new WeakMap<Node, readonly Node[]>();
const originalParents = new WeakMap<Node, Node>();
const originalTexts = new WeakMap<Node, string>();

let observer: MutationObserver;
let isTranslated = false;
/** The mutations since the last microtask. They come either from the page or from the translator. */
let batch: MutationRecord[] = [];
let hasPageWritten = false;

export function watchForTranslation(): void {
  observer = new MutationObserver(endBatch);
  observer.observe(document.documentElement, { attributeFilter: ['lang'] });
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
}

/** Chrome and Edge wrap their translations in `<font>`, which the page never uses. */
const isFont = (node: unknown) => node instanceof Element && node.localName === 'font';
const addsFont = ({ addedNodes }: MutationRecord) => [...addedNodes].some(isFont);

/** `normalize()` appends a text to the one before it, and then removes it. React removes first. */
function mergesTexts({ target, oldValue }: MutationRecord, next: MutationRecord | undefined): boolean {
  if (oldValue === null || next?.previousSibling !== target) return false;
  const [removed] = next.removedNodes;
  return removed instanceof Text && target.nodeValue!.startsWith(oldValue + removed.data);
}

/** React tags every text node with a property, unless the text is an element's only child. */
function isForeignText(node: Node): boolean {
  const parent = node.parentElement;
  return (
    node instanceof Text &&
    Boolean(parent?.translate) &&
    parent!.childNodes.length > 1 &&
    Object.keys(node).length === 0
  );
}

const showsTranslator = (record: MutationRecord, index: number, records: readonly MutationRecord[]) =>
  record.attributeName === 'lang' ||
  addsFont(record) ||
  [...record.addedNodes].some(isForeignText) ||
  mergesTexts(record, records[index + 1]);

function endBatch(latest = observer.takeRecords()): void {
  const records = [...batch, ...latest];
  const isByTranslator = (isTranslated && !hasPageWritten) || records.some(showsTranslator);
  batch = [];
  hasPageWritten = false;
  if (!isByTranslator) return;
  if (!isTranslated) interceptWrites();
  isTranslated = true;
  rememberOriginals(records);
}

function rememberOriginals(records: readonly MutationRecord[]): void {
  for (const { target, oldValue, removedNodes } of records) {
    const parent = target instanceof Text ? target.parentNode : target;
    // What changes in an editor is the user's typing.
    if (parent instanceof Element && parent.closest('[contenteditable]')) continue;
    if (oldValue !== null && !originalTexts.has(target)) originalTexts.set(target, oldValue);
    const changesText = [target, ...removedNodes].some((node) => node instanceof Text);
    if (!changesText || parent === null || originalChildren.has(parent)) continue;
    const children = getChildrenBefore(records, parent);
    originalChildren.set(parent, children);
    for (const child of children) if (!originalParents.has(child)) originalParents.set(child, parent);
  }
}

function getChildrenBefore(records: readonly MutationRecord[], parent: Node): Node[] {
  const children: Node[] = [...parent.childNodes];
  const latestFirst = records.filter(({ target }) => target === parent).reverse();
  for (const { previousSibling, addedNodes, removedNodes } of latestFirst) {
    const start = previousSibling === null ? 0 : children.indexOf(previousSibling) + 1;
    children.splice(start, addedNodes.length, ...removedNodes);
  }
  return children;
}

/** React changes the tree only through these five. A browser's own translator runs outside the page, and bypasses them. */
function interceptWrites(): void {
  for (const name of ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent']) {
    const descriptor = Object.getOwnPropertyDescriptor(Node.prototype, name)!;
    const kind = descriptor.set ? 'set' : 'value';
    Object.defineProperty(Node.prototype, name, {
      [kind](this: Node, ...args: unknown[]) {
        if (!isFont(this) && !isFont(args[0])) prepareWrite(this);
        return descriptor[kind].apply(this, args);
      },
    });
  }
}

function prepareWrite(node: Node): void {
  if (!hasPageWritten) queueMicrotask(endBatch);
  hasPageWritten = true;
  if (!originalChildren.has(node) && !originalParents.has(node)) return;
  batch.push(...observer.takeRecords());
  // A translator that runs as a script of the page calls the same methods as React.
  if (batch.some(addsFont)) return;
  restoreAround(node);
  observer.takeRecords();
}

/** Restores a node's children. If the node is part of a sentence or was replaced by a copy, restores its parent's too. */
function restoreAround(node: Node): void {
  const parent = originalParents.get(node);
  if (parent && (node instanceof Text || !node.isConnected)) restoreAround(parent);
  const children = originalChildren.get(node);
  if (children === undefined || !(node instanceof Element)) return;
  originalChildren.delete(node);
  for (const child of [...node.childNodes]) if (!children.includes(child)) child.remove();
  children.forEach((child, index) => {
    if (child instanceof Text) child.data = originalTexts.get(child) ?? child.data;
    originalTexts.delete(child);
    // An element that is already in place stays there, and so keeps the focus.
    const current = node.childNodes[index];
    if (current === undefined) node.append(child);
    else if (current !== child) current.before(child);
  });
}
