import type { Session } from '#runs/playback/session.ts';
import { askWhyOfStatus } from '../../session/askWhy.ts';
import { getRecentMicros, replaySince } from '../../session/score/alarmReading.ts';
import type { Status } from './status.ts';

/** Asks *Why?* about the harm that a scenario's status names. Returns false if it names none. */
export function askAboutStatus(side: Session, status: Status): boolean {
  const state = side.getState();
  if (status.kind === 'alarm')
    askWhyOfStatus(side, status.alarm.findSubject(replaySince(side, getRecentMicros(state)), state.frame), status);
  else if (status.kind === 'violation') askWhyOfStatus(side, { kind: 'promise', id: status.id }, status);
  else return false;
  return true;
}
