import { useEffect, useMemo } from 'react';
import type { Phase } from '#engine/curriculum/step.ts';
import type { VerdictFix } from '#engine/curriculum/verdict.ts';
import { findReplayKind } from '#tools/config-check/replayTexts.ts';
import { lessonDefaults } from '#worlds/registry/workshops/lessonDefaults.prepared.ts';
import { getCatalogue, getLoadedPreset } from '../../../state/catalogues.ts';
import { setShownPlace } from '../../../state/positionStore.ts';
import { differsFromBaseline } from '../../../state/scenarioChanges.ts';
import { lazyExport, lazyModule, RestartIcon } from '../../../ui/index.ts';
import type { PanelAction } from '../../lessons/panelStore.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { getScenarioAuthor } from '../../share/scenarioAuthor.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { findNextScenario } from '../nextScenario.ts';
import { canKeepPlaying, TAKE_OVER_LABEL } from './KeepPlayingLink.tsx';
import { PanelLink } from './PanelLink.tsx';
import { RunPanel } from './RunPanel.tsx';
import { useRunKey } from './useRunKey.ts';

const replayPanel = lazyModule(() => import('./ReplayPanel.tsx'));
const ReplayPanel = lazyExport('the replay', replayPanel, (module) => module.ReplayPanel);

const showPhase = (phase: Phase) => setShownPlace({ lesson: '', stage: '', step: '', phase });

/** The panel outside a lesson. Its verdict leads to the fix, or else to the next scenario, and finally to the workshop. An author's run stays with their story. */
export function ScenarioPanel() {
  const session = useSessionStore();
  const opened = useSession((state) => state.opened);
  const { openScenario, openLesson, keepPlaying } = useNavigationContext();
  useEffect(() => () => setShownPlace(undefined), []);
  const workshop = lessonDefaults.find(({ world }) => world === opened.world) ?? lessonDefaults[0]!;
  const openWorkshop = () => openLesson(workshop.id);

  const isAuthored = useMemo(() => getScenarioAuthor(opened) !== undefined, [opened]);
  const endsWithReplay = isAuthored && !canKeepPlaying(opened);

  function getNext(fix: VerdictFix | undefined): PanelAction {
    if (endsWithReplay && !fix) return watchAgain;
    if (isAuthored && !fix) return { label: TAKE_OVER_LABEL, leadsOn: true, onPress: keepPlaying };
    const next = getLoadedPreset(fix?.preset) ?? findNextScenario(opened, getCatalogue(opened.world).presets);
    if (next === undefined) return { label: `Next: Workshop ${workshop.number}`, leadsOn: true, onPress: openWorkshop };
    return { label: fix ? 'Try the fix' : 'Next scenario', leadsOn: true, onPress: () => openScenario(next) };
  }
  const watchAgain: PanelAction = {
    label: 'Watch it again',
    icon: <RestartIcon size={20} />,
    onPress() {
      session.getState().restart();
      session.getState().play();
    },
  };
  const key = useRunKey();
  const replayKind = useSession((state) =>
    differsFromBaseline(state.opened, state.scenario)
      ? undefined
      : findReplayKind(state.opened.title, state.opened.watch),
  );
  if (replayKind !== undefined)
    return <ReplayPanel key={key} kind={replayKind} watchAgain={watchAgain} onPhase={showPhase} />;
  return (
    <RunPanel
      key={key}
      betting="optional"
      links={<PanelLink onPress={openWorkshop}>{`Workshop ${workshop.number}`}</PanelLink>}
      getExits={(fix) => ({ next: getNext(fix) })}
      getBack={(phase) => (phase === 'verdict' && !endsWithReplay ? watchAgain : undefined)}
      onPhase={showPhase}
    />
  );
}
