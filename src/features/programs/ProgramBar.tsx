import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { microsToMs } from '../../simulation/kernel/time.ts';
import { getPermanentUrl } from '../../state/absoluteUrl.ts';
import { createVerifiedLink } from '../../state/links.ts';
import { to } from '../../state/route.ts';
import { useCopy } from '../../ui/CopyButton.tsx';
import { Button, CheckIcon, CrossIcon, LinkIcon, useIsPhone } from '../../ui/index.ts';
import styles from './Program.module.css';
import type { ProgramStore } from './programStore.ts';

/** The title, a tab for each level, and the link to the run. A level that lies ahead doesn't show that it fails. */
export function ProgramBar({ store, siteMenu }: { readonly store: ProgramStore; readonly siteMenu: ReactNode }) {
  const { title, levels } = store.program;
  const { level: current, results, ranCode } = useStore(store);
  return (
    <>
      {siteMenu}
      <h1 className={styles.title}>{title}</h1>
      <nav className={styles.levels} aria-label="Levels">
        {levels.map((level, index) => {
          const result = results[level.id];
          const hasFailed = typeof result === 'number' && index < levels.indexOf(current);
          const status = result === 'passed' ? result : hasFailed ? 'failed' : 'open';
          return (
            <button
              key={level.id}
              type="button"
              aria-current={level === current ? 'step' : undefined}
              aria-label={`Level ${index + 1}, ${level.title}: ${status}`}
              disabled={ranCode === undefined}
              onClick={() => store.selectLevel(level)}
            >
              <i data-status={status}>
                {{ passed: <CheckIcon size={12} />, failed: <CrossIcon size={12} />, open: index + 1 }[status]}
              </i>
              <span>{level.title}</span>
            </button>
          );
        })}
      </nav>
      <CopyLink store={store} />
    </>
  );
}

function CopyLink({ store }: { readonly store: ProgramStore }) {
  const { status, copy } = useCopy();
  const [isTooLong, setTooLong] = useState(false);
  const isPhone = useIsPhone();
  function copyLink(): void {
    const state = store.getState().session?.getState();
    if (state === undefined) return;
    const link = createVerifiedLink(state.scenario, { viewMs: microsToMs(state.viewMicros) });
    setTooLong(link === undefined);
    if (link !== undefined) copy(getPermanentUrl(to.build(store.program.id, link), undefined));
  }
  return (
    <Button
      kind="plain"
      icon={<LinkIcon size={18} />}
      title="Copy link"
      aria-live="polite"
      onClick={copyLink}
      onBlur={() => setTooLong(false)}
    >
      {isTooLong ? 'Too many calls for a link' : (status ?? (isPhone ? undefined : 'Copy link'))}
    </Button>
  );
}
