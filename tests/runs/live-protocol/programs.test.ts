import { expect, test } from 'vitest';
import { LiveSession } from '#runs/live-protocol/liveSession.ts';
import type { SubmissionChange } from '#runs/live-protocol/messages.ts';
import { applyChange, EMPTY_SUBMISSION } from '#runs/live-protocol/submissions.ts';
import { parseUpdateWith, toUpdate } from '../../support/participantUpdates.ts';

const merge = (...changes: SubmissionChange[]) => changes.reduce(applyChange, EMPTY_SUBMISSION);
const run = (code: string, passed: string[], program = 'worker') => ({ programs: [{ program, passed, code }] });
const rule = { exercise: 'rule', kept: 1, checks: 3, link: '#/play?s=naive' };

test('a passed level stays passed, and counts once, while the code is replaced', () => {
  const { programs } = merge(run('good', ['a', 'b']), run('good', ['a', 'b']), run('worse', ['a']));
  expect(programs).toEqual([{ program: 'worker', passed: ['a', 'b'], code: 'worse' }]);
});

test.each([
  ['at the limit', 'x'.repeat(10_000), true],
  ['past the limit', 'x'.repeat(10_001), false],
  ['too long as JSON', '\u0001'.repeat(10_000), false],
])('a program that is %s counts, in a valid message', (_, code, hasCode) => {
  const sent = parseUpdateWith(merge(run('old', []), run(code, ['a'])));
  expect(sent?.programs).toEqual([{ program: 'worker', passed: ['a'], code: hasCode ? code : undefined }]);
});

test('a full submission drops the oldest code, and no rule', () => {
  const tried = { ...rule, link: rule.link.padEnd(15_000, 'x') };
  const code = 'x'.repeat(9_000);
  const { results, programs } = merge({ tried }, run(code, ['a']), run(code, ['b'], 'balancer'));
  expect(results).toEqual([tried]);
  expect(programs).toEqual([
    { program: 'worker', passed: ['a'] },
    { program: 'balancer', passed: ['b'], code },
  ]);
});

test('only the projector gets the code, and the notes get its score beside the rule’s', () => {
  const session = new LiveSession('boot', 0);
  session.updateParticipant('ada', toUpdate({ name: 'Ada', tried: rule }), 0);
  session.updateParticipant('ada', toUpdate(run('her code', ['a'])), 0);
  session.tick(0);
  const [projector, notes, phone] = (['projector', 'notes', 'phone'] as const).map((role) => {
    const lines: string[] = [];
    session.notify({ role, lastVersion: 0, send: (line) => lines.push(line) > 0 });
    return lines.join('');
  });
  expect(projector).toContain('her code');
  expect(notes).not.toContain('her code');
  expect(JSON.parse(notes!)).toMatchObject({ board: [rule], programBoard: [{ name: 'Ada', passed: ['a'] }] });
  expect(phone).toBe('');
});

const failing = { program: 'worker', passed: [], code: 'mine', failure: { level: 'a', sentence: 'Job 3 is lost.' } };
const link = '#/build/worker?d=';

test('newer code takes the older code’s failure and recording away', () => {
  const recorded = { programs: [{ ...failing, link }] };
  expect(merge(recorded).programs).toEqual(recorded.programs);
  expect(merge(recorded, run('fixed', ['a'])).programs).toEqual(run('fixed', ['a']).programs);
});

test('a full submission drops a recording before any code', () => {
  const tried = { ...rule, link: rule.link.padEnd(15_000, 'x') };
  expect(merge({ tried }, { programs: [{ ...failing, link: link.padEnd(20_000, 'x') }] }).programs).toEqual([failing]);
});

test.each([{ link: 'https://example.com/' }, { link: rule.link }, { failure: { sentence: {} } }])(
  'refuses a program with %j',
  (fields) => {
    expect(parseUpdateWith({ programs: [{ ...failing, ...fields }] })).toBeUndefined();
  },
);
