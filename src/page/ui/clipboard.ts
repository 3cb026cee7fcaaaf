/**
 * Copies text, and resolves to whether that worked. Call it directly from the click: browsers allow copying only then.
 * The Clipboard API is missing over plain HTTP, as in a live session, and a frame may be denied it.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyBySelection(text);
  }
}

function copyBySelection(text: string): boolean {
  const focused = document.activeElement;
  const field = document.createElement('textarea');
  field.value = text;
  // On iOS, an editable field would open the keyboard.
  field.readOnly = true;
  field.style.cssText = 'position: fixed; top: 0; left: 0; opacity: 0; pointer-events: none';
  // Everything outside a modal dialog is inert, and a popover closes when the focus leaves it. Safari doesn't focus a
  // clicked button, so the focus may not lead to the dialog.
  const dialog = focused?.closest('dialog, [role="dialog"]') ?? [...document.querySelectorAll('dialog[open]')].at(-1);
  (dialog ?? document.body).append(field);
  try {
    field.focus({ preventScroll: true });
    // iOS ignores `select()`.
    field.setSelectionRange(0, field.value.length);
    // Without a selection, `execCommand` may report success although it has copied nothing.
    return document.activeElement === field && document.execCommand('copy');
  } catch {
    return false;
  } finally {
    field.remove();
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  }
}

/** Whether the browser can copy pictures at all. Over plain HTTP, none can. */
export const canCopyPictures = (): boolean => typeof ClipboardItem === 'function' && 'clipboard' in navigator;

/** Copies a PNG, and resolves to whether that worked. */
export async function copyPicture(png: Blob): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
    return true;
  } catch {
    return false;
  }
}

/** What to say when copying has failed and the text is selected instead. `name` is for example "the link". */
export function describeManualCopy(name: string): string {
  const isTouchScreen = window.matchMedia?.('(pointer: coarse)').matches;
  return isTouchScreen
    ? `Your browser blocked copying. Touch and hold ${name}, then choose Copy.`
    : `Your browser blocked copying, so ${name} is selected. Press Ctrl+C to copy it (⌘C on a Mac).`;
}
