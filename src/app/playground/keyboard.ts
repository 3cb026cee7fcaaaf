import { tapNth } from '../../features/panels/actions.ts';
import { isEditingRemark } from '../../features/panels/remarkStore.ts';
import { shortcutOf } from '../../features/panels/shortcuts.ts';
import { thingNow } from '../../features/panels/thingNow.ts';
import { performTransport } from '../../features/panels/transportKeys.ts';
import { askWhy } from '../../features/panels/whyStore.ts';
import type { Session } from '../../playback/session.ts';

/** What the room does, beside the transport. */
export type RoomActions = {
  readonly share: () => void;
  readonly qr: () => void;
  readonly drawer: () => void;
  readonly fullscreen: () => void;
  readonly nextView: () => void;
  /** A round is being played: nobody stops its clock. */
  readonly isTimed: boolean;
  /** A round is offered, played or scored: whoever plays it only picks workers. */
  readonly isGame: boolean;
};

const NOTHING_TO_EXPLAIN = 'Nothing is wrong here. Select a worker, a server or a job to ask about it.';

/** Does what a key press means, and keeps the browser from doing something else. */
export function hearKey(event: KeyboardEvent, session: Session, room: RoomActions, singleKeys: boolean): void {
  if (event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
  const id = shortcutOf(event, singleKeys);
  // While somebody writes a remark, a letter must never act on the run.
  if (id === undefined || (isEditingRemark() && id !== 'tap')) return;
  event.preventDefault();
  if (id === 'tap') {
    const place = Number(event.code.at(-1));
    const answers = document.querySelectorAll<HTMLElement>('[data-answers] > button');
    if (event.repeat) return;
    if (answers.length > 0) answers[place - 1]?.click();
    else tapNth(session, place);
    return;
  }
  if (id === 'mainAction' ? room.isGame : room.isTimed) return;
  if (id === 'why') {
    const about = thingNow(session);
    if (about === undefined) session.setState({ notice: NOTHING_TO_EXPLAIN });
    else askWhy(session, about);
    return;
  }
  if (performTransport(session, id)) return;
  if (id === 'share' || id === 'qr' || id === 'drawer' || id === 'fullscreen' || id === 'nextView') room[id]();
}
