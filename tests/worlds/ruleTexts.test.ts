import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { getRuleVersions } from '../../src/worlds/exercise.ts';
import { exercises } from '../../src/worlds/exercises.ts';

/** Rules saved on users' devices are compared with these texts. */
test('the source text of every exercise rule is unchanged', () => {
  const rules = exercises.flatMap((exercise) => getRuleVersions(exercise).map(({ code }) => code));
  expect(createHash('sha256').update(rules.join('\n')).digest('hex')).toMatchInlineSnapshot(
    `"7d29058ca8b05d7f09fb7bd7993986dee7e21ae6c51748e583ccaf0cd05ab7a8"`,
  );
});
