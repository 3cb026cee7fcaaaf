import { useRef } from 'react';
import floating from '../../ui/floating.module.css';
import { type AnchorSide, cx } from '../../ui/index.ts';
import { topLayer, useFloating } from '../../ui/useFloating.ts';
import styles from './FixTip.module.css';

const SIDES: readonly AnchorSide[] = ['top', 'bottom'];

type FixTipProps = { readonly text: string; readonly anchor: HTMLElement; readonly onClose: () => void };

/** The sentence that says what a fix is. It never takes the focus. */
export function FixTip({ text, anchor, onClose }: FixTipProps) {
  const tip = useRef<HTMLDivElement>(null);
  useFloating(tip, anchor, SIDES, onClose);
  return (
    <div ref={tip} className={cx(floating.floating, styles.tip)} popover={topLayer} role="tooltip">
      {text}
    </div>
  );
}
