import { createPortal } from 'react-dom';
import { capitalize } from '#common/utils/text.ts';
import { glossary } from '#engine/curriculum/glossary.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { Popover } from '../../ui/index.ts';
import styles from './Story.module.css';

type Props = { readonly term: string; readonly anchor: HTMLElement; readonly onClose: () => void };

export function getDefinition(name: string): { readonly title: string; readonly text: string } {
  const entry = glossary.find(({ term }) => term === name);
  if (entry) return { title: capitalize(entry.term), text: entry.means };
  const concept = concepts.find(({ id }) => id === name)!;
  return { title: concept.name, text: concept.what };
}

/** It's rendered outside its sentence, so that it inherits neither a heading's style nor a live region. */
export default function TermPopover({ term, anchor, onClose }: Props) {
  const { title, text } = getDefinition(term);
  return createPortal(
    <Popover label={title} anchor={anchor} onClose={onClose}>
      <p className={styles.definition}>
        <b>{`${title}.`}</b> {text}
      </p>
    </Popover>,
    anchor.closest('dialog') ?? document.body,
  );
}
