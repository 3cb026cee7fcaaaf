import { describe, expect, test } from 'vitest';
import { runCli } from '../support/runCli.ts';

test.each(['why', 'fixes'])(
  '%s prints the recipe for a stack, unindented, with its trap and its check',
  async (command) => {
    const { stdout } = await runCli([command, 'dual-write', '--recipes', 'azure']);
    expect(stdout).toContain('\n```csharp\ndb.Photos.Add(photo);\n');
    expect(stdout).toContain('The trap: The relay can send a job twice');
    expect(stdout).toContain('Run against EF Core 10 with PostgreSQL 15, not SQL Server');
    expect((await runCli([command, 'dual-write', '--recipes=java'])).stdout).toContain('\n```sql\nBEGIN;\n');
    expect((await runCli([command, 'dual-write'])).stdout).not.toContain('```');
  },
);

test('a stack without a block gets no code', async () => {
  const { stdout } = await runCli(['why', 'whole-batch', '--recipes', 'java']);
  expect(stdout).toContain('We have no code for Java on AWS here.');
  expect(stdout).not.toContain('```');
});

describe('two fixes of which a stack’s block does only one', () => {
  test('the text says which fix the code is for', async () => {
    const { stdout } = await runCli(['fixes', 'rebalance-loop', '--recipes', 'java']);
    expect(stdout).toContain('For “Poll smaller batches”:\nRecipe: Return to poll in time (max-poll)\n');
    expect(stdout).toContain('For “Raise the max poll interval”:\nWe have no code for Java on AWS here.\n');
  });

  test('the JSON has no blocks for the other', async () => {
    const { stdout } = await runCli(['fixes', 'rebalance-loop', '--recipes', 'azure', '--json']);
    expect(JSON.parse(stdout).failures[0].fixes).toMatchObject([
      { id: 'smaller-batch', recipe: { id: 'max-poll', title: 'Return to poll in time', blocks: [], note: null } },
      { id: 'longer-poll-interval', recipe: { blocks: [{ code: expect.stringContaining('600_000') }] } },
    ]);
  });
});

test('the fix for a .NET consumer stores its offsets, and keeps auto-commit', async () => {
  expect((await runCli(['why', 'dotnet-auto-commit'])).stdout).toMatch(/EnableAutoOffsetStore = false.*StoreOffset/);
  const { stdout } = await runCli(['fixes', 'dotnet-auto-commit', '--recipes', 'aws', '--json']);
  const { recipe } = JSON.parse(stdout).failures[0].fixes[0];
  expect(recipe).toMatchObject({ id: 'commit-after', blocks: [{ code: expect.stringContaining('StoreOffset') }] });
});

test('refuses an unknown stack', async () => {
  expect(await runCli(['why', 'naive', '--recipes', 'go'])).toEqual({
    status: 2,
    stdout: '',
    stderr: '--recipes is "go": expected azure, aws or java\n',
  });
});
