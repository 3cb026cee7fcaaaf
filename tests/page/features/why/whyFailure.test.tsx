import { fireEvent, render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import { WhyFailure } from '#page/features/why/WhyFailure.tsx';
import { closeWhy, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import type { WhyQuery } from '#page/state/sidePanel/whyQuery.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

test('at the event limit, one press asks about the part of the run that fits', ({ onTestFinished }) => {
  const link = readLink('#/play?s=naive', catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  const { scenario } = link.value;
  const session = createSession({ world: getWorld(scenario.world)!, scenario, now: () => 0 });
  const query = { side: 'first', limit: { maxEvents: 1_000, atMicros: 12_345_678 } } as WhyQuery;
  onTestFinished(closeWhy);
  render(
    <SessionContext value={session}>
      <WhyFailure query={query} />
    </SessionContext>,
  );
  fireEvent.click(screen.getByRole('button'));
  expect(useSidePanel.getState().why).toMatchObject({ about: { kind: 'run' }, knownMicros: 12_000_000 });
});
