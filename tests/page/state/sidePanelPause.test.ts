import { afterEach, describe, expect, test } from 'vitest';
import type { SidePanelEvent } from '#page/state/sidePanel/sidePanel.machine.ts';
import { discardCard, sendToPanel } from '#page/state/sidePanel/sidePanel.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

/** A playing run, which a message's card then pauses. */
function openPausingCard(): Session {
  const session = createSession({ world: tokenWorld, scenario: tokenScenario(), now: () => 0 });
  session.getState().play();
  session.getState().autoPause();
  const card = { kind: 'message', session };
  sendToPanel({ type: 'card.open', card, pausesRun: true, effect: () => () => {} } as SidePanelEvent);
  return session;
}

afterEach(() => {
  discardCard();
  sendToPanel({ type: 'sheet.reset' });
});

describe.each<SidePanelEvent>([{ type: 'card.close' }, { type: 'sheet.open' }, { type: 'uncover' }])(
  '$type',
  (event) => {
    test('resumes a run that only the card has paused', () => {
      const session = openPausingCard();
      sendToPanel(event);
      expect(session.getState().playing).toBe(true);
    });

    test('leaves a run paused that the user has paused since', () => {
      const session = openPausingCard();
      session.getState().play();
      session.getState().pause();
      sendToPanel(event);
      expect(session.getState()).toMatchObject({ playing: false, isPausedByUser: true });
    });
  },
);
