import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { Popover } from '../../../ui/index.ts';
import styles from './parts.module.css';

type ConceptPopoverProps = { readonly id: string; readonly anchor: HTMLElement; readonly onClose: () => void };

/** A concept's definition, with a link to its full entry. */
export default function ConceptPopover({ id, anchor, onClose }: ConceptPopoverProps) {
  const entry = concepts.find((concept) => concept.id === id);
  return (
    entry && (
      <Popover label={entry.name} anchor={anchor} onClose={onClose}>
        <div className={styles.meaning}>
          <strong>{entry.name}</strong>
          <p>{entry.what}</p>
          <a href={`#/concepts/${id}`}>When to use it, and what it costs</a>
        </div>
      </Popover>
    )
  );
}
