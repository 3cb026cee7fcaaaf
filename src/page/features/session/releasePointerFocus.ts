/** A focused switch would take Space and the arrow keys from the run. Keyboard users keep their focus. */
export function releasePointerFocus(): void {
  const focused = document.activeElement;
  if (focused instanceof HTMLElement && !focused.matches(':focus-visible')) focused.blur();
}
