import type { Session } from '../../playback/session.ts';
import { isSameScenario } from '../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { askSaved } from '../panels/Hindsight/asking.ts';

/** The promise that a queue breaks when it loses a job. */
const PROMISE = 'noJobLost';

let room: Session | undefined;
let waiting: Scenario | undefined;

/** Plays a run to its end at once, and asks there what would have saved its jobs. */
function askAtEnd(session: Session, scenario: Scenario): void {
  const look = () => {
    const { opened, frontierMicros, untilMicros, goingMicros, seek } = session.getState();
    if (!isSameScenario(opened, scenario)) return;
    if (frontierMicros < untilMicros) {
      if (goingMicros === undefined) seek(untilMicros);
      return;
    }
    stop();
    askSaved(session, PROMISE);
  };
  const stop = session.subscribe(look);
  look();
}

/** "What would have saved them?", asked of a log before its run stands anywhere: the room that opens it answers. */
export const savedQuestion = {
  ask(scenario: Scenario): void {
    if (room === undefined) waiting = scenario;
    else askAtEnd(room, scenario);
  },
  /** A room answers. Returns how it leaves. */
  answerIn(session: Session): () => void {
    room = session;
    if (waiting !== undefined) askAtEnd(session, waiting);
    waiting = undefined;
    return () => {
      if (room === session) room = undefined;
    };
  },
};
