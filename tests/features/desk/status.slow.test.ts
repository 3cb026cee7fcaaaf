
it.each(['poison', 'slow-disk', 'six-consumers', 'lock-convoy'])('never calls %s harmless, whose verdict is bad', (preset) => {
  const session = createTestSession(preset);
import { playToVerdict } from '../../../src/features/panels/playToVerdict.ts';
  const { world, scenario, seek } = session.getState();
  seek(playToVerdict(world, scenario, undefined).atMicros);
  expect(readStatus(session, false).kind).toBe('unmeasured');
});
