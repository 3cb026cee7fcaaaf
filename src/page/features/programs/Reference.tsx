import { type ReactNode, useEffect, useRef } from 'react';
import type { Program } from '#worlds/common/programs/program.ts';
import { CloseIcon, IconButton, useEscape } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import styles from './Reference.module.css';

type Props = { readonly title: string; readonly onClose: () => void; readonly children: ReactNode };

/** A non-modal sheet beside the code. It stays open while the user types. */
export function Reference({ title, onClose, children }: Props) {
  const sheet = useRef<HTMLElement>(null);
  useEffect(() => sheet.current?.focus(), []);
  useEscape(onClose);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it.
    <section ref={sheet} className={styles.sheet} aria-label={title} tabIndex={0} data-own-arrows="">
      <header>
        <h2>{title}</h2>
        <IconButton label="Close" size="small" icon={<CloseIcon />} onClick={onClose} />
      </header>
      {children}
    </section>
  );
}

export function ApiList({ entries }: { readonly entries: Program['api'] }) {
  return (
    <dl className={styles.api}>
      {entries.map(({ signature, sentence }) => (
        <div key={signature}>
          <dt translate="no">{signature}</dt>
          <dd>{renderInlineCode(sentence)}</dd>
        </div>
      ))}
    </dl>
  );
}
