import type { MouseEvent } from 'react';
import { isSandbox } from '../../../simulation/scenarios/sandbox.ts';
import { toSandboxLink } from '../../../state/links.ts';
import { openPlaygroundTab } from '../../../state/playgroundTabs.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { findForWorld, inWorldOrder } from '../../../worlds/registry/ids.ts';
import { SANDBOXES } from '../../../worlds/registry/sandboxes.ts';
import { useSession } from '../../panels/useSession.ts';
import { ScenarioMenuButton, useRunTitle } from './ScenarioMenu.tsx';
import styles from './TopBar.module.css';

type TabsProps = { readonly theme: string | undefined };

const useWorldTab = () => useSession(({ world }) => findForWorld(SANDBOXES, world.id));

/** A link to each world's playground. */
export function WorldTabs({ theme }: TabsProps) {
  const current = useWorldTab();
  const currentKind = useSession(({ opened }) => (isSandbox(opened) ? 'page' : 'true'));
  function open(event: MouseEvent, preset: string): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    openPlaygroundTab(preset, theme);
  }
  return (
    <nav className={styles.tabs} aria-label="Playgrounds">
      {inWorldOrder(SANDBOXES).map(({ preset, name }) => (
        <a
          key={preset}
          href={toSandboxLink(preset, theme)}
          aria-current={preset === current?.preset ? currentKind : undefined}
          onClick={(event) => open(event, preset)}
        >
          {name}
        </a>
      ))}
    </nav>
  );
}

/** The tabs as one menu. A phone's side panel has no room for the scenario's title, so it stands here. */
export function TitleMenu({ theme }: TabsProps) {
  const opened = useSession((state) => state.opened);
  const showsRunTitle = useIsPhone() && !isSandbox(opened);
  const runTitle = useRunTitle();
  const worldName = useWorldTab()?.name ?? runTitle;
  const tabs = inWorldOrder(SANDBOXES).map(({ preset, name }) => ({
    id: preset,
    label: name,
    checked: preset === opened.preset,
    onSelect: () => openPlaygroundTab(preset, theme),
  }));
  return (
    <ScenarioMenuButton
      className={styles.titleMenu}
      label="Playgrounds"
      title={showsRunTitle ? runTitle : worldName}
      firstItems={[...tabs, 'line']}
    />
  );
}
