import { expect, test } from 'vitest';
import { requireDistinctIds } from '#runs/playback/recording.ts';

test('rejects two folds with the same id', () => {
  const [jobs, leaders] = ['jobs', 'leaders'].map((id) => ({ id, entryKinds: [], start: 0, step: () => 0 }));
  expect(() => requireDistinctIds([jobs!, leaders!])).not.toThrow();
  expect(() => requireDistinctIds([jobs!, leaders!, jobs!])).toThrow('two folds are called jobs');
});
