import { expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';

const YAML = 'spring:\n  kafka:\n    consumer:\n      max-poll-records: 7';

test.each([
  ['a fence with a language', `\`\`\`yaml\n${YAML}\n\`\`\`\n`],
  ['tildes', `~~~\n${YAML}\n~~~`],
  ['only an opening fence', `\`\`\`yml\n${YAML}`],
  ['only a closing fence', `\n${YAML}\n\`\`\``],
  ['a fence in one of its texts', `\n${YAML}\nhelp: |\n  \`\`\`\n  a\n  \`\`\`\n`],
])('reads YAML with %s, and keeps its line numbers', (_, text) => {
  expect(checkFiles(text).subjects).toMatchObject([{ line: 5, fields: { maxPollRecords: 'line 7' } }]);
});

test('reads C# with a fence in a comment', () => {
  const code = '/*\n```\nusage\n```\n*/\nvar config = new ConsumerConfig { MaxPollIntervalMs = 60000 };';
  expect(checkFiles({ 'A.cs': code }).subjects).toMatchObject([{ fields: { maxPollIntervalMs: 'line 60000' } }]);
});

test('refuses a fence amid other text at the fence’s line', () => {
  const { subjects, refusals } = checkFiles(`My settings:\n\n\`\`\`yaml\n${YAML}\n\`\`\`\nWhat is wrong?`);
  expect(subjects).toEqual([]);
  expect(refusals).toMatchObject([{ reason: 'syntax', lines: [3] }]);
});
