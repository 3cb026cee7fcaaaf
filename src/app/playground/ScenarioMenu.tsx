import { useState } from 'react';
import { findRemarkAt, openRemarkEditor } from '../../features/authoring/remarks.ts';
import { setOpenDrawer } from '../../features/panels/drawerStore.ts';
import { useSession, useSessionStore } from '../../features/panels/useSession.ts';
import { closeWhy } from '../../features/panels/whyStore.ts';
import type { Session } from '../../playback/session.ts';
import { areComparable, sideBySide } from '../../simulation/scenarios/sideBySide.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getPermanentUrl, type LiveHost } from '../../state/absoluteUrl.ts';
import { getCatalogue, getLoadedPreset, getPairedScenarios } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import { createLink } from '../../state/links.ts';
import { useFollowing, useLiveSession } from '../../state/liveSession.ts';
import { getRepositoryLinks } from '../../state/repository.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import { Menu, type MenuItem, type MenuProps } from '../../ui/index.ts';
import { isListed } from '../../worlds/worldIndex.ts';
import { areSingleKeysEnabled, setSingleKeysEnabled } from './useKeyboardShortcuts.ts';

export type ScenarioMenuProps = {
  readonly menu: Omit<MenuProps, 'items'>;
  readonly onOpen: (scenario: Scenario) => void;
  /** Absent under the desk, where a run has neither a question nor remarks. */
  readonly onEditQuestion?: () => void;
  readonly firstItems?: MenuProps['items'];
};

/** A link to the current run and playback time. Falls back to the page's URL if the run can't be encoded. */
function getCurrentRunUrl(session: Session, live: LiveHost): string {
  const state = session.getState();
  const link = createLink(state.scenario, { ...getViewKeys(state), viewMs: Math.round(state.viewMicros) / 1000 });
  return link === undefined ? location.href : getPermanentUrl(link, live);
}

function openEditor(): void {
  closeWhy();
  setOpenDrawer({ drawer: 'editor' });
}

/** Lists the world's other scenarios, paired ones first, and rarely used commands. Under the desk, it has only the commands. */
export function ScenarioMenu({ menu, onOpen, onEditQuestion, firstItems = [] }: ScenarioMenuProps) {
  const session = useSessionStore();
  const opened = useSession((state) => state.opened);
  const scenario = useSession((state) => state.scenario);
  const hasRemark = useSession((state) => findRemarkAt(state.scenario, state.viewMicros) !== undefined);
  const [areKeysOn, setKeysOn] = useState(areSingleKeysEnabled);
  // A following participant can't annotate the presenter's run.
  const live = useLiveSession();
  const { isFollowing } = useFollowing();
  const libraryPreset = getLoadedPreset(opened.preset);
  const hasDesk = useSession((state) => state.hasDesk);
  const counterparts = hasDesk ? [] : getPairedScenarios(opened);
  const others = (hasDesk ? [] : getCatalogue(opened.world).presets).filter(
    ({ preset }) => isListed(preset) && !counterparts.some((counterpart) => counterpart.preset === preset),
  );
  const toMenuItem = (candidate: Scenario, open: (one: Scenario) => void): MenuItem => ({
    id: candidate.preset ?? candidate.title,
    label: candidate.title,
    checked: candidate.preset === opened.preset,
    onSelect: () => open(candidate),
  });
  const repository = getRepositoryLinks();
  const items: MenuProps['items'] = [
    ...firstItems,
    ...(onEditQuestion !== undefined && scenario.compare === undefined && !isRound(scenario) && !isFollowing
      ? [
          {
            id: 'remark',
            label: hasRemark ? 'Change the remark' : 'Add a remark',
            sentence: 'At the moment in view.',
            onSelect: () => openRemarkEditor(session),
          },
          { id: 'ask', label: 'Title and question …', onSelect: onEditQuestion },
        ]
      : []),
    ...(isFollowing ? [] : [{ id: 'editor', label: 'Lesson editor', onSelect: openEditor }, 'line' as const]),
    // A paired scenario opens at the same playback time.
    ...counterparts.map((counterpart) => toMenuItem(counterpart, session.getState().openCounterpart)),
    ...counterparts
      .filter((counterpart) => counterpart !== opened && areComparable(opened, counterpart))
      .map((counterpart) => ({
        id: `beside-${counterpart.preset}`,
        label: `Beside “${counterpart.title}”`,
        sentence: 'Both runs on one clock.',
        onSelect: () => onOpen(sideBySide(libraryPreset ?? opened, counterpart)),
      })),
    ...(libraryPreset !== undefined && libraryPreset.compare === undefined && opened.compare !== undefined
      ? [{ id: 'alone', label: `“${libraryPreset.title}” alone`, onSelect: () => onOpen(libraryPreset) }]
      : []),
    ...(counterparts.length === 0 ? [] : ['line' as const]),
    ...others.map((candidate) => toMenuItem(candidate, onOpen)),
    ...(others.length === 0 ? [] : ['line' as const]),
    {
      id: 'keys',
      label: 'Single-letter shortcuts',
      sentence: areKeysOn ? 'Space, arrows, R, L … Press ? to see them all.' : 'Off. Alt+K still plays and pauses.',
      checked: areKeysOn,
      onSelect: () => {
        setSingleKeysEnabled(!areKeysOn);
        setKeysOn(!areKeysOn);
      },
    },
    ...(repository
      ? [
          {
            id: 'report',
            label: 'Report an issue with this scenario',
            sentence: 'Opens GitHub, with a link to this moment filled in.',
            onSelect: () => window.open(repository.newIssue(getCurrentRunUrl(session, live)), '_blank', 'noopener'),
          },
        ]
      : []),
  ];
  return <Menu {...menu} items={items} />;
}
