import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import { clamp } from '#common/utils/math.ts';
import { setCodeWidth, useCodeWidth } from './codeWidth.ts';
import styles from './Divider.module.css';

const KEY_STEP_REM = 2;

/** An ARIA window splitter between the picture and the code. Its value is the code's share of the window. */
export function Divider({ panelId }: { readonly panelId: string }) {
  const { codeRem, minRem, maxRem, windowRem, pxPerRem } = useCodeWidth();
  const dragStart = useRef({ clientX: 0, codeRem });
  const resize = (widthRem: number) => setCodeWidth(clamp(widthRem, minRem, maxRem));
  const reset = () => setCodeWidth(undefined);
  const toPercent = (widthRem: number) => Math.round((100 * widthRem) / windowRem);

  function startDrag({ button, clientX, currentTarget, pointerId }: PointerEvent): void {
    if (button !== 0) return;
    dragStart.current = { clientX, codeRem };
    currentTarget.setPointerCapture(pointerId);
  }

  function drag({ clientX, currentTarget, pointerId }: PointerEvent): void {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const start = dragStart.current;
    resize(start.codeRem + (start.clientX - clientX) / pxPerRem);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const perform = {
      ArrowLeft: () => resize(codeRem + KEY_STEP_REM),
      ArrowRight: () => resize(codeRem - KEY_STEP_REM),
      Home: () => resize(minRem),
      End: () => resize(maxRem),
      Enter: reset,
    }[event.key];
    if (perform === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    perform();
  }

  if (minRem === maxRem) return null;
  return (
    // biome-ignore lint/a11y/useSemanticElements: an `hr` is a break in the content, and this is a control.
    <div
      role="separator"
      className={styles.divider}
      tabIndex={0}
      title="Drag or use the arrow keys to resize. Double-click or press Enter to reset."
      aria-label="Width of the code"
      aria-controls={panelId}
      aria-orientation="vertical"
      aria-valuenow={toPercent(codeRem)}
      aria-valuemin={toPercent(minRem)}
      aria-valuemax={toPercent(maxRem)}
      aria-valuetext={`${toPercent(codeRem)}% of the window`}
      onPointerDown={startDrag}
      onPointerMove={drag}
      onDoubleClick={reset}
      onKeyDown={onKeyDown}
    />
  );
}
