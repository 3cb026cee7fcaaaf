import type { ProductNote } from '#engine/failures/failureTexts.ts';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import styles from './ProductNotes.module.css';
import { SourceLinks } from './SourceLinks.tsx';

export function ProductNotes({ notes }: { readonly notes: readonly ProductNote[] }) {
  return (
    <ul className={styles.notes}>
      {notes.map(({ product, check, fix, sources }) => (
        <li key={product}>
          <h3>{product}</h3>
          {check && (
            <p>
              <b>Check:</b> {renderInlineCode(check)}
            </p>
          )}
          {fix && (
            <p>
              <b>Fix:</b> {renderInlineCode(fix)}
            </p>
          )}
          {sources && <SourceLinks urls={sources} />}
        </li>
      ))}
    </ul>
  );
}
