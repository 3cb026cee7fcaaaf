import type { Poll, PresenterLocation } from '#runs/live-protocol/messages.ts';

/** The presenter's poll while it takes answers: a goal until the projector's run starts, and a choice until its first option runs. */
export function getOpenPoll(place: PresenterLocation | undefined): Poll | undefined {
  const { poll, phase, tried = [] } = place ?? {};
  const isOpen = poll?.kind === 'goal' ? phase === 'read' : phase === 'bet' && tried.length === 0;
  return isOpen ? poll : undefined;
}
