import { expect, test } from 'vitest';
import { WORK_FORMAT } from '#engine/simulation/scenarios/workFileFormat.ts';
import { readWorkFile } from '#page/features/work/workFile.ts';

/* Up to version 3, a rule's entry had its code, and the list of lessons had the user's own. */

const read = (work: object) =>
  readWorkFile(new File([JSON.stringify({ format: WORK_FORMAT, version: 1, work })], 'work.json'));

test('a rule’s code and backup become entries of their own', async () => {
  expect(await read({ 'lockstep.rule.admit': { code: 'new', before: 'old', hasPassed: true } })).toEqual({
    ok: true,
    value: [
      { kind: 'ruleCode', key: 'lockstep.rule.admit.code', value: 'new' },
      { kind: 'ruleVersions', key: 'lockstep.rule.admit.versions', value: [{ code: 'old', savedAtMs: 0 }] },
      { kind: 'rule', key: 'lockstep.rule.admit', value: { hasPassed: true } },
    ],
  });
});

test.each([
  ['a rule’s code is no text', 'lockstep.rule.admit', { code: 5 }],
  ['a rule’s backup is no text', 'lockstep.rule.admit', { code: '', before: null }],
  ['an own lesson is invalid', 'lockstep.lessons', [{ key: 'mine', lesson: { format: 1 } }]],
  ['an own lesson is missing', 'lockstep.lessons', [{ key: 'mine' }]],
])('refuses the file, and names its entry, if %s', async (_, key, value) => {
  expect(await read({ [key]: value })).toMatchObject({ ok: false, problem: { where: key } });
});
