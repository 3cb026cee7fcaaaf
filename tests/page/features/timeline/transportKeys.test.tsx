import { expect, test } from 'vitest';
import { runTransportShortcut } from '#page/features/timeline/transportKeys.ts';
import { createTestSession } from '../session/testSession.tsx';

test.each([
  ['nudgeForward', { viewMicros: 1_100_000 }],
  ['nudgeBack', { viewMicros: 900_000 }],
  ['faster', { speed: 2 }],
  ['slower', { speed: 0.5 }],
] as const)('the shortcut %s leads from 1 s at normal speed to %o', (shortcut, expected) => {
  const session = createTestSession('naive', { speed: 1 });
  session.getState().seek(1_000_000);
  runTransportShortcut(session, shortcut);
  const { viewMicros, speed } = session.getState();
  expect({ viewMicros, speed }).toMatchObject(expected);
});
