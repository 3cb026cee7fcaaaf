import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { useScreenKeys } from '../screens/useScreenKeys.ts';
import styles from './OnCall.module.css';

type Props = {
  readonly title: ReactNode;
  /** What a clicker's *Next* does. */
  readonly onNext?: (() => void) | undefined;
  /** Stays in view above the buttons, which then stand at the window's foot, so that it can't move them. */
  readonly notice?: ReactNode;
  readonly buttons: ReactNode;
  readonly children: ReactNode;
};

/** A screen without a picture. Its heading takes the focus, because the button that led here is gone. */
export function Sheet({ title, onNext, notice, buttons, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current!.focus({ preventScroll: true }), []);
  useScreenKeys({ next: onNext, back: undefined });
  return (
    <section className={styles.sheet} data-scrolls="">
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      {children}
      <div className={styles.buttons}>
        {notice}
        {buttons}
      </div>
    </section>
  );
}
