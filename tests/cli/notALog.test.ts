import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NOT_A_LOG } from '#tools/log-parser/file/isLog.ts';
import { runCli } from '../support/runCli.ts';
import { createFolderWith } from '../support/tempFolder.ts';

/** What `why` says of a text under its own name, under a log's name, and on standard input. */
async function listRefusals(name: string, text: string): Promise<readonly string[]> {
  const folder = createFolderWith({ [name]: text, 'worker.log': text });
  const operands = [join(folder, name), join(folder, 'worker.log'), '-'];
  const results = await Promise.all(operands.map((operand) => runCli(['why', operand], text)));
  expect(results).toMatchObject(operands.map(() => ({ status: 2, stdout: '' })));
  return results.map(({ stderr }) => stderr);
}

test.each([
  ['scan.pdf', '%PDF-1.4\n%\u00e2\u00e3\n1 0 obj\n<< /CreationDate (D:20260309101500) >>\n0000000015 00000 n\n'],
  ['page.html', '<!DOCTYPE html>\n<a href="https://x.example/#/">Sidekiq</a>\n10:15:00 ERROR a\n10:15:01 ERROR b\n'],
  ['photo.gif', 'GIF89a\u0001\u0000\u0001\u0000'],
  ['book.xlsx', 'PK\u0003\u0004\u0014\u0000'],
  [
    'job.rb',
    '# See https://sidekiq.org\nclass MailJob\n  include Sidekiq::Job\n  AT = ["10:15:00",\n"10:30:00"]\nend\n',
  ],
  ['notes.md', 'Sidekiq was slow at 10:15,\nand again at 10:45.\n'],
  ['letter', 'Dear team,\nthe queue was slow today, and nobody knows why.\n'],
])('%s is not a log', async (name, text) => {
  for (const refusal of await listRefusals(name, text)) expect(refusal).toContain(NOT_A_LOG);
});

test('JSON of another kind is not a log', async () => {
  expect((await runCli(['why', '-'], '{"name": "shop", "version": "1.0.0"}')).stderr).toContain(NOT_A_LOG);
});

test.each(['job_id,status\na,done\nb,failed\n', 'job_id;customer\na;Kim\n'])(
  'a CSV without times lacks a column: %j',
  async (text) => {
    for (const refusal of await listRefusals('export', text)) expect(refusal).toContain('when a job started or ended');
  },
);
