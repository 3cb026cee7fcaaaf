import { type ReactNode, useState } from 'react';
import { PROJECTOR_ENTRY_PREFIX } from '../../state/projectorEntry.ts';
import { useStored } from '../../state/storage.ts';
import { type Draft, deleteVersions } from '../../state/texts/draft.ts';
import { readSavedText } from '../../state/texts/savedText.ts';
import type { Version } from '../../state/texts/types.ts';
import { Button, Dialog } from '../../ui/index.ts';
import { useUndo } from '../../ui/useUndo.tsx';
import styles from './Versions.module.css';

type Props = {
  readonly draft: Draft;
  /** Says what restoring does. */
  readonly children: string;
  readonly size?: 'small';
  /** Texts that the page shows anyway. They are listed only if a work file brought them. */
  readonly hidden?: readonly string[];
  /** How a version reads, if not as code. */
  readonly toPreview?: (code: string) => string;
  readonly onRestore: (code: string) => void;
};

function describeOrigin({ linkEntry, keptFrom, wasRun }: Version): string {
  if (keptFrom === 'file') return 'From a work file';
  if (linkEntry?.startsWith(PROJECTOR_ENTRY_PREFIX)) return 'Edited on the screen';
  if (linkEntry !== undefined) return 'Edited from a link';
  return wasRun ? 'Run' : 'Replaced';
}

export const withTime = (label: string, atMs: number): string =>
  atMs === 0
    ? label
    : `${label}, ${new Date(atMs).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' })}`;

/** Newest first, each text once, and without the current one. */
function listOtherVersions({ draft, hidden = [] }: Props): readonly Version[] {
  const seen = new Set([draft.read()]);
  const newestFirst = readSavedText(draft.key).versions.toSorted((a, b) => b.savedAtMs - a.savedAtMs);
  return newestFirst
    .filter(({ code, keptFrom }) => keptFrom === 'file' || !hidden.includes(code))
    .filter(({ code }) => !seen.has(code) && seen.add(code));
}

/** A button that brings back an earlier text. It shows only if there is one. */
export function Versions(props: Props) {
  const hasVersions = useStored(() => listOtherVersions(props).length > 0);
  const [isOpen, setOpen] = useState(false);
  if (!hasVersions && !isOpen) return null;
  return (
    <>
      <Button kind="plain" size={props.size} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        Versions
      </Button>
      {isOpen && <VersionsDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

function VersionsDialog({ onClose, ...props }: Props & { readonly onClose: () => void }) {
  const { draft, children, toPreview, onRestore } = props;
  // Compared as JSON, because each read builds a new list.
  const versions: readonly Version[] = JSON.parse(useStored(() => JSON.stringify(listOtherVersions(props))));
  const { offerUndo, notice } = useUndo();
  function restore({ code }: Version): void {
    onClose();
    onRestore(code);
  }
  function remove({ code }: Version): void {
    offerUndo(
      'The version is deleted.',
      deleteVersions(draft.key, (version) => version.code === code),
    );
  }
  return (
    <Dialog title="Earlier versions" onClose={onClose}>
      <p>{children}</p>
      {notice}
      <VersionList>
        {versions.map((version) => (
          <VersionItem
            key={version.code}
            label={withTime(describeOrigin(version), version.savedAtMs)}
            preview={toPreview?.(version.code) ?? version.code}
            onRestore={() => restore(version)}
            onDelete={() => remove(version)}
          />
        ))}
      </VersionList>
    </Dialog>
  );
}

export const VersionList = ({ children }: { readonly children: ReactNode }) => (
  <ol className={styles.versions}>{children}</ol>
);

type ItemProps = {
  readonly label: string;
  readonly preview: string;
  readonly onRestore: () => void;
  readonly onDelete: () => void;
};

export function VersionItem({ label, preview, onRestore, onDelete }: ItemProps) {
  return (
    <li>
      {label}
      <span>
        <Button size="small" kind="plain" onClick={onDelete}>
          Delete
        </Button>{' '}
        <Button size="small" onClick={onRestore}>
          Restore
        </Button>
      </span>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it. */}
      <pre translate="no" tabIndex={0}>
        {preview}
      </pre>
    </li>
  );
}
