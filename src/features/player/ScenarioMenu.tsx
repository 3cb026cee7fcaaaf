import { useEffect, useState } from 'react';
import type { Session } from '../../playback/session.ts';
import { areComparable, sideBySide } from '../../simulation/scenarios/sideBySide.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getPermanentUrl, type LiveHost } from '../../state/absoluteUrl.ts';
import { getLoadedPreset, getPairedScenarios } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import { createLink } from '../../state/links.ts';
import { useFollowing, useLiveSession } from '../../state/liveSession.ts';
import { getRepositoryLinks } from '../../state/repository.ts';
import { to } from '../../state/route.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import { lazyModule, Menu, type MenuItem, type MenuProps } from '../../ui/index.ts';
import type { ScenarioBand, ScenarioRow } from '../../worlds/registry/scenarios/scenarioBands.prepared.ts';
import { findRemarkAt, openRemarkEditor } from '../authoring/remarks.ts';
import { setOpenDrawer } from '../panels/drawerStore.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import { closeWhy } from '../panels/whyStore.ts';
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

const listModule = lazyModule(() => import('../../worlds/registry/scenarios/scenarioBands.prepared.ts'));

/** The scenario list, which is not part of the first load. Until it has arrived, the menu does without it. */
function useScenarioBands(): readonly ScenarioBand[] {
  const [list, setList] = useState(listModule.get);
  useEffect(() => {
    listModule.load().then(setList, console.warn);
  }, []);
  return list?.scenarioBands ?? [];
}

type PlaceInList = { readonly row?: ScenarioRow; readonly others: readonly ScenarioRow[] };

/** A preset's row in the scenario list, and the other rows of its topic. A scripted preset has the row of its original. */
function findInList(bands: readonly ScenarioBand[], preset = ''): PlaceInList {
  const listed = preset.replace(/-scripted$/, '');
  for (const { rows } of bands.flatMap(({ topics }) => topics)) {
    const row = rows.find((candidate) => [candidate.preset, ...candidate.variants].includes(listed));
    if (row !== undefined) return { row, others: rows.filter((other) => other !== row) };
  }
  return { others: [] };
}

/** Lists the scenario's variants, the others of its topic, and rarely used commands. Under the desk, it names no scenario. */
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
  const { row, others } = findInList(useScenarioBands(), hasDesk ? undefined : opened.preset);
  // Variants that only share the question are no counterparts: they open from their start.
  const otherVariants = (row ? [row.preset, ...row.variants] : [])
    .filter((preset) => !counterparts.some((counterpart) => counterpart.preset === preset))
    .flatMap((preset) => getLoadedPreset(preset) ?? []);
  const openPreset = (preset: string) => {
    const loaded = getLoadedPreset(preset);
    // A topic of real outages spans several worlds.
    if (loaded?.world === opened.world) onOpen(loaded);
    else location.assign(to.play(preset));
  };
  const toMenuItem = (candidate: Scenario, open: (scenario: Scenario) => void): MenuItem => ({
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
        label: `Compare with “${counterpart.title}”`,
        sentence: 'Both runs on one clock.',
        onSelect: () => onOpen(sideBySide(libraryPreset ?? opened, counterpart)),
      })),
    ...(libraryPreset !== undefined && libraryPreset.compare === undefined && opened.compare !== undefined
      ? [{ id: 'alone', label: `“${libraryPreset.title}” alone`, onSelect: () => onOpen(libraryPreset) }]
      : []),
    ...otherVariants.map((variant) => toMenuItem(variant, onOpen)),
    ...(counterparts.length + otherVariants.length === 0 ? [] : ['line' as const]),
    ...others.map(({ preset, title }) => ({
      id: preset,
      label: title,
      checked: false,
      onSelect: () => openPreset(preset),
    })),
    { id: 'all', label: 'All scenarios', onSelect: () => location.assign(to.scenarios) },
    'line',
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
