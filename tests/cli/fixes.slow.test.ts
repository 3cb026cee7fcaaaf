import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { CALM_AND_FAILING } from '../support/calmAndFailing.ts';
import { CSV_WITH_FAILURES } from '../support/csvLog.ts';
import { runCli } from '../support/runCli.ts';

const runFixes = (args: readonly string[], stdin = '') => runCli(['fixes', ...args], stdin);

const getViolations = (stdout: string) => [...stdout.matchAll(/^ *(.+): violated at /gm)].map(([, title]) => title);

test('prints the violation, the failure, and each fix with its effect, price and keys', async () => {
  const { status, stdout, stderr } = await runFixes(['naive']);
  expect([status, stderr]).toEqual([0, '']);
  expect(stdout.trimEnd().split('\n')).toEqual([
    'No job is lost: violated at 2.5 s',
    '',
    'At-most-once delivery (ack-before-work)',
    expect.stringMatching(/^ {2}22 jobs were lost\. The workers delete/),
    expect.stringMatching(/^ {2}1\. Delete a job only after [^.]+\. Change “Retry strategy” /),
    expect.stringMatching(/^ {5}No lost jobs \(was 22\).* retries \(was 0\)/),
    expect.stringMatching(/^ {5}The cost: /),
    '     SQS/Lambda: maxReceiveCount · Service Bus: MaxDeliveryCount',
    expect.stringMatching(/^ {5}Apply with: --set retryStrategy=exponential /),
    '  How to confirm and fix it in your own system: #/failures/work-queue/ack-before-work',
    '',
    '--recipes azure|aws|java prints the code.',
  ]);
});

const LONG_JOB = fileURLToPath(new URL('../cases/reports/q1-long-job-servicex-893.json', import.meta.url));

test('names a vendor’s limit, and never a value for its key', async () => {
  const { stdout } = await runFixes([LONG_JOB]);
  expect(stdout).toContain(
    'SQS/Lambda: VisibilityTimeout · Service Bus: LockDuration (at most 5 min) · Pub/Sub: ackDeadlineSeconds (at most 10 min)',
  );
  expect(stdout.replace(/Apply with: .*/g, '')).not.toMatch(/=|PT\d/);
});

describe('--json', () => {
  test('prints the failure and its fixes, each of which --set and its link reproduce', async () => {
    const { status, stdout } = await runFixes([LONG_JOB, '--json']);
    const [failure] = JSON.parse(stdout).failures;
    expect([status, failure]).toMatchObject([0, { world: 'work-queue', id: 'visibility-too-short', advice: null }]);
    expect(failure.fixes.map(({ id }: { id: string }) => id)).toContain('longer-visibility');
    for (const { set, link, outcome } of failure.fixes) {
      const settings = Object.entries(set).map(([name, value]) => `${name}=${value}`);
      const bySet = await runCli(['run', LONG_JOB, '--fail-on-broken', '--set', ...settings]);
      const byLink = await runCli(['run', link]);
      expect([outcome, bySet.status]).toEqual(['ends', 0]);
      expect(JSON.parse(byLink.stdout).measures).toEqual(JSON.parse(bySet.stdout).measures);
    }
  });

  test('prints no failures for a run without harm, and exits with 1', async () => {
    const { status, stdout } = await runFixes(['elect', '--json', '--guarantee', 'electionSafety']);
    expect([status, JSON.parse(stdout)]).toEqual([1, { failures: [] }]);
  });

  test('prints the second side of a comparison in a field of its own', async () => {
    const { second } = JSON.parse((await runFixes(['-', '--json'], CALM_AND_FAILING)).stdout);
    expect(second.failures[0].id).toBe('ack-before-work');
  });
});

test('only --all prints deadlines, and what a late change still saves', async () => {
  const late = /^ {5}Works if done within .*\n {5}At .+: \d+ lost jobs \(was 22\)\.$/m;
  expect((await runFixes(['naive'])).stdout).not.toContain('Works if');
  expect((await runFixes(['naive', '--all'])).stdout).toMatch(late);
});

test('only --all prints the operator’s actions, and the fixes that were rejected', async () => {
  const args = ['dead-worker', '--side', 'first'];
  expect((await runFixes(args)).stdout).not.toContain('Restart worker 2');
  expect((await runFixes([...args, '--all'])).stdout).toMatch(/could have done:\n +- Restart worker 2\.\n.*\n +Works /);
  expect((await runFixes(['aws-2015'])).stdout).not.toContain('rejected:');
  expect((await runFixes(['aws-2015', '--all'])).stdout).toMatch(
    /Tried and rejected:\n +- .*\n +It (backfires|doesn’t help)/,
  );
});

test('lists every violation, and --guarantee selects one', async () => {
  const { stdout } = await runFixes(['paused-zombie']);
  expect(getViolations(stdout)).toEqual(
    expect.arrayContaining(['No write is accepted after a newer leader’s', 'At most one leader']),
  );
  const duplicates = await runFixes(['paused-zombie', '--guarantee', 'eachJobTakesEffectOnce']);
  expect(getViolations(duplicates.stdout)).toEqual(['No duplicate effects']);
  expect(duplicates.stdout).toMatch(/^ {2}There (was|were) \d+ duplicate/m);
});

test('answers for both sides of a comparison, with the status of the first', async () => {
  const both = await runFixes(['-'], CALM_AND_FAILING);
  expect(both.status).toBe(1);
  expect(both.stdout).toMatch(/^Calm:\n {2}This run violates no guarantee\.\n.*\nFailing:\n {2}No job is lost: /s);
  const second = await runFixes(['-', '--side', 'second'], CALM_AND_FAILING);
  expect([second.status, second.stdout.split('\n')[0]]).toEqual([0, 'Failing:']);
});

test.each([
  ['dead-worker', 'left', '--side is "left": expected first or second'],
  ['naive', 'second', '--side is "second", but the scenario has one side only: expected a comparison'],
])('%s refuses --side %s', async (id, side, message) => {
  expect(await runFixes([id, '--side', side])).toEqual({ status: 2, stdout: '', stderr: `${message}\n` });
});

test.each([
  CSV_WITH_FAILURES,
  readFileSync(new URL('../tools/log-parser/logs/gives-up-at-the-end-a.jsonl', import.meta.url), 'utf8'),
])('offers no fix for log %# in which no retry helped', async (log) => {
  const { status, stdout } = await runFixes(['-', '--json'], log);
  expect(status).toBe(0);
  expect(JSON.parse(stdout).failures).toMatchObject([{ id: null, fixes: [] }]);
});

test('reports that no invariant, or not the requested one, is violated', async () => {
  expect(await runFixes(['idempotent'])).toMatchObject({ status: 1, stderr: '' });
  const other = await runFixes(['naive', '--guarantee', 'queueBounded']);
  expect(other).toEqual({ status: 1, stdout: '', stderr: 'This run does not violate queueBounded.\n' });
});

test('prints fixes and vendor keys for a run that violates no invariant, and still exits with 1', async () => {
  const report = readFileSync(new URL('../cases/reports/kafka-poison-220.json', import.meta.url), 'utf8');
  const { status, stdout } = await runFixes(['-'], report);
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /“Maximum deliveries” from off to \d+\.\n.*1 dead letter.*\n.*\n +SQS\/Lambda: maxReceiveCount · /,
  );
});

test('rejects an unknown invariant, and a run with a recorded rule', async () => {
  const unknown = await runFixes(['naive', '--guarantee', 'noPhotoLost']);
  expect([unknown.status, unknown.stdout]).toEqual([2, '']);
  expect(unknown.stderr).toContain('--guarantee is "noPhotoLost": expected noJobLost, ');
  const naive = catalogue.presets.find(({ preset }) => preset === 'naive')!;
  const file = JSON.parse(exportScenario(naive, getWorld('work-queue')!));
  const withRule = JSON.stringify({ ...file, rule: { name: 'afterFailure', decisions: [] } });
  const { status, stderr } = await runFixes(['-'], withRule);
  expect([status, stderr]).toEqual([
    2,
    'This run follows a recorded rule, which can’t answer new questions: expected a run without a rule\n',
  ]);
});
