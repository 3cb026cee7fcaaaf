import { type MouseEvent, useMemo } from 'react';
import { openAfresh } from '../../state/navigation.ts';
import { useStored } from '../../state/storage.ts';
import { ChevronRightIcon } from '../../ui/index.ts';
import styles from './FrontPage.module.css';
import { findLatestWork, type UnfinishedWork } from './unfinishedWork.ts';

/** Leads back to the latest unfinished work, if there is any. */
export default function ContinueLink() {
  // A string, because the snapshot is compared by identity.
  const json = useStored(() => JSON.stringify(findLatestWork() ?? null));
  const work = useMemo<UnfinishedWork | null>(() => JSON.parse(json), [json]);
  if (work === null) return null;
  const { kind, name, href, entryState } = work;
  function open(event: MouseEvent): void {
    if (entryState === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    openAfresh(href, entryState);
  }
  return (
    <a className={styles.resume} href={href} onClick={open}>
      <span>{`Continue your ${kind}`}</span> <b dir="auto">{name}</b>
      <ChevronRightIcon size={20} />
    </a>
  );
}
