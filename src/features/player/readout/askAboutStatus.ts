import type { Session } from '../../../playback/session.ts';
import { askWhyOfStatus } from '../../panels/whyStore.ts';
import { findAlarmSubject } from './meters.ts';
import type { Status } from './status.ts';

/** Asks *Why?* about the harm that a side's status names. Returns false if it names none. */
export function askAboutStatus(side: Session, status: Status): boolean {
  if (status.kind === 'alarm') askWhyOfStatus(side, findAlarmSubject(side, status.alarm), status);
  else if (status.kind === 'harm') askWhyOfStatus(side, status.about, status);
  else return false;
  return true;
}
