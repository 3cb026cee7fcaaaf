import { expect, test } from 'vitest';
import { toMarkdown } from '#page/features/lessons/takeaways/markdown.ts';
import { type DraftGrade, UNGRADED } from '#page/features/programs/recap/gradeDraft.ts';
import { createReport, type ProgramReport } from '#page/features/programs/recap/report.ts';
import { createReportSection } from '#page/features/programs/recap/reportSections.ts';
import { getCountedLevels } from '#page/state/fileReports.ts';
import { workerProgram as program } from '#worlds/work-queue/teaching/program/program.ts';

const { levels, starter } = program;
const poison = levels[1]!;
const failure = { level: poison, sentence: 'Job 3 is lost.', hasOwnFaults: false, links: undefined };
const PASSED: DraftGrade = { passed: levels, failures: [], isOver: true };
const FAILED: DraftGrade = { passed: levels.slice(0, 1), failures: [failure], isOver: true };

const formatReport = (report: ProgramReport) => toMarkdown(createReportSection(report), undefined);

test('counts the same levels as a room’s record, when a later level passes after a failure', () => {
  const passed = [levels[0]!, levels[2]!];
  const report = createReport(program, [], 'code', { ...FAILED, passed });
  const results = { failures: 'passed', poison: 1, outage: 'passed' } as const;
  expect(getCountedLevels({ program: program.id, results })).toHaveLength(1);
  expect(report.summary).toContain('1 of 5');
  expect(report.levels.slice(0, 3).map(({ status }) => status)).toEqual(['passed', 'failed', 'uncounted']);
});

test.each<[string, string, DraftGrade, RegExp]>([
  ['the starter', `${starter}\n\n`, FAILED, /^This is still the starter/],
  ['our solution', poison.solution, FAILED, /our solution up to “Poison”/],
  ['a phone’s wrong edit', poison.wrongEdits[0], FAILED, /our edits for “Poison”/],
  ['other code', 'code', FAILED, /^It passes 1 of 5 levels/],
  ['a full pass', 'code', PASSED, /^It passes all 5 levels, in 100 runs\.$/],
  ['own faults', 'code', { ...PASSED, failures: [{ ...failure, hasOwnFaults: true }] }, /but fails a check/],
  ['unfinished grading', 'code', { ...PASSED, isOver: false }, /incomplete/],
  ['a mistake', 'code', { ...FAILED, mistake: { line: 3, sentence: 'a typo.' } }, /stopped\. Line 3: a typo/],
])('summarises %s', (_, code, grade, expected) => {
  expect(createReport(program, [], code, grade).summary).toMatch(expected);
});

test.each([PASSED, FAILED, UNGRADED])('lists a level that the workshop leaves out once (%#)', (grade) => {
  const { failures, offered } = createReport(program, [poison], 'code', grade);
  expect([...failures, ...offered]).toMatchObject([
    { title: 'Poison (extra level)', address: '#/build/worker?level=poison' },
  ]);
});

test('without a draft, offers every level and reports no result', () => {
  const report = createReport(program, [], undefined, UNGRADED);
  expect(report.offered).toHaveLength(levels.length);
  expect(formatReport(report)).not.toMatch(/```|Grading|passes|Your worker/);
});

test('neither the code nor an error that quotes it becomes markup', () => {
  const code = '/*\n```\n<img src=x>\n*/';
  const grade = { ...FAILED, mistake: { sentence: '<b>\n# a' }, failures: [{ ...failure, sentence: '<i>' }] };
  const markdown = formatReport(createReport(program, [], code, grade));
  expect(markdown).toContain(`\n\`\`\`\`ts\n${code}\n\`\`\`\`\n`);
  expect(markdown).not.toMatch(/<b>|<i>|^# a/m);
  expect(markdown).toContain('- Failures: passes\n- Poison: fails\n- Outage: not graded');
});

test.each<[string, DraftGrade, string]>([
  ['under way', UNGRADED, 'grading'],
  ['waiting for the user', { ...UNGRADED, isHeld: true }, 'open'],
  ['stopped by a mistake', { ...UNGRADED, mistake: { sentence: 'a typo.' } }, 'open'],
  ['interrupted', { ...UNGRADED, isInterrupted: true }, 'open'],
])('while grading is %s, shows the results so far and marks the other levels', (_, grade, status) => {
  const report = createReport(program, [], 'code', { ...grade, passed: levels.slice(0, 1), failures: [failure] });
  expect(report.levels.map((level) => level.status)).toEqual(['passed', 'failed', status, status, status]);
});
