import { memo } from 'react';
import { createPortal } from 'react-dom';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { usePlayedCustomLesson } from '../../../state/lessonPosition.ts';
import type { OpenLesson } from '../../../state/lessonQuery.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { ScenarioByline } from '../../authoring/ScenarioByline.tsx';
import { useSession } from '../../session/useSession.ts';
import { ScenarioMenuButton, useRunTitle } from '../bar/ScenarioMenu.tsx';
import { useTitleSlot } from '../bar/titleSlot.ts';
import { ScenarioPanel } from '../guide/ScenarioPanel.tsx';
import { CustomLesson, Workshop } from '../lazyLesson.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { PlaygroundPanel } from './PlaygroundPanel.tsx';
import styles from './SidePanel.module.css';

type PanelContentProps = {
  readonly hasControls: boolean;
  /** The top bar's title menu lists the set-ups. */
  readonly hasTitleMenu: boolean;
  readonly lesson: OpenLesson | undefined;
};

/** A playground's controls, or the guide to a lesson or a scenario. */
export const PanelContent = memo(function PanelContent({ hasControls, hasTitleMenu, lesson }: PanelContentProps) {
  const custom = usePlayedCustomLesson();
  const titleSlot = useTitleSlot();
  const worldId = useSession(({ world }) => world.id);
  // A scenario that the user keeps playing has its title in place of the dares, which were made for other settings.
  const isSetup = useSession(({ opened }) => isPlaygroundPreset(opened));
  const { openSetup } = useNavigationContext();
  if (hasControls)
    return (
      <>
        {isSetup ? lesson && titleSlot && createPortal(<Workshop link={lesson} />, titleSlot) : <RunTitle />}
        <PlaygroundPanel key={worldId} onSelectSetup={isSetup && !hasTitleMenu ? openSetup : undefined} />
      </>
    );
  if (custom) return <CustomLesson position={custom} />;
  if (lesson) return <Workshop link={lesson} />;
  return (
    <>
      <RunTitle />
      <ScenarioPanel />
    </>
  );
});

/** A phone has it in the top bar. */
function RunTitle() {
  const title = useRunTitle();
  if (useIsPhone()) return null;
  return (
    <div className={styles.title}>
      <ScenarioMenuButton label="Scenario" title={title} />
      <ScenarioByline />
    </div>
  );
}
