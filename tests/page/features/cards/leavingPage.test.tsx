import { render } from '@testing-library/react';
import { useLayoutEffect } from 'react';
import { afterEach, describe, expect, test } from 'vitest';
import { FloatingCard } from '#page/features/cards/FloatingCard.tsx';
import { useClosePanels } from '#page/features/player/useClosePanels.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { discardCard, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { createSession } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { preset } from '../session/testSession.tsx';

const session = createSession({ world: getWorld('work-queue')!, scenario: preset('naive') });
const JOB = { kind: 'job', id: 1 } as const;

function PlayerPanels() {
  useClosePanels(session);
  return null;
}

/** Opens its card as `PlayerPage` does if the link's seek ends at once. */
function LinkedPage() {
  useLayoutEffect(() => openCard(session, JOB), []);
  return null;
}

afterEach(discardCard);

describe.each([
  { name: 'Build', page: <FloatingCard className={undefined} /> },
  { name: 'the player', page: <PlayerPanels /> },
])('leaving $name', ({ page }) => {
  test('closes its own card', () => {
    openCard(session, JOB);
    render(page).unmount();
    expect(useSidePanel.getState().card).toBeUndefined();
  });

  test('keeps the card that the next page’s link opens', () => {
    render(page).rerender(<LinkedPage />);
    expect(useSidePanel.getState().card).toMatchObject(JOB);
  });
});
