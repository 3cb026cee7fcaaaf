import type { ReactNode } from 'react';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { Button, CheckIcon, PlayIcon } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import { useLessonHost } from '../lessonContext.ts';
import styles from './parts.module.css';

/** Button that opens a scenario, and appears pressed while that scenario is on the stage. */
export function OpenScenarioButton({
  scenario,
  view,
  size,
  children,
}: {
  readonly scenario: Scenario;
  readonly view?: StageView | undefined;
  readonly size?: 'small';
  readonly children: ReactNode;
}) {
  const { onOpen } = useLessonHost();
  const isOpen = useSession(
    (state) => isSameScenario(state.opened, scenario) && (view === undefined || view === state.stageView),
  );
  return (
    <Button
      className={styles.open}
      size={size}
      icon={isOpen ? <CheckIcon /> : <PlayIcon />}
      pressed={isOpen}
      onClick={() => onOpen(scenario, undefined, { stageView: view })}
    >
      {children}
    </Button>
  );
}
