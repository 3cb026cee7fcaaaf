import type { CardAnalysis } from '../../../curriculum/lesson.ts';
import type { Session } from '../../../playback/session.ts';
import { isSameScenario } from '../../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { Button } from '../../../ui/index.ts';
import { askSaved, askWeak } from '../../panels/Hindsight/asking.ts';
import { useTheSession } from '../../panels/useSession.ts';
import { useLessonRoom } from '../room.ts';
import { useScenarioOf } from './cardRun.ts';
import styles from './parts.module.css';

/** Shows the end of a run, and asks there what would have saved it, or where it is weak. */
export function Ask({ ask }: { readonly ask: CardAnalysis }) {
  const { promise, fault = 'crash', label } = ask;
  const scenario = useScenarioOf(ask);
  const session = useTheSession();
  const { onOpen } = useLessonRoom();
  if (scenario === undefined) return null;
  const show = () => {
    // The last moment is left to play, so that the run ends there by itself.
    onOpen(scenario, scenario.untilMs * 1_000 - 1);
    whenAtEnd(session, scenario, () => (promise === undefined ? askWeak(session, fault) : askSaved(session, promise)));
  };
  return (
    <Button className={styles.open} onClick={show}>
      {label ?? (promise === undefined ? 'Where is it weak?' : 'What would have saved it?')}
    </Button>
  );
}

/** Calls once when this run has been computed to its end; never if another one is opened first. */
function whenAtEnd(session: Session, scenario: Scenario, then: () => void): void {
  const before = session.getState().opened;
  const look = () => {
    const { opened, frontierMicros, untilMicros } = session.getState();
    const isHere = isSameScenario(opened, scenario);
    if (isHere && frontierMicros < untilMicros) return;
    if (!isHere && opened === before) return;
    stop();
    if (isHere) then();
  };
  const stop = session.subscribe(look);
  look();
}
