import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { readLinkedFinding } from '#tools/config-check/linkedFinding.ts';
import { STACK_CHECKS } from '#tools/config-check/stacks.ts';
import type { SubjectReport } from '#tools/config-check/types.ts';
import { checkFiles } from './reader/checkFiles.ts';

const summarize = ({ settings, findings }: SubjectReport) => ({
  settings,
  findings: findings.map(({ id, threshold, scenario }) => [id, threshold, scenario?.parameters]),
});
const readCase = (name: string) => readFileSync(join(import.meta.dirname, './reader/cases', name), 'utf8');

const QUIETED = `${readCase('framework-timeout-a.yaml').trimEnd()}
          lifecycle: {preStop: {exec: {command: [sh, -c, "kill -TSTP 1; sleep 10"]}}}`;

test.each([
  ...[
    'framework-timeout-a.yaml',
    'hook-with-sleep-a.yaml',
    'needs-stack-a.json',
    'reserved-concurrency.yaml',
    'own-key-a.properties',
    'external-queue/serverless.yml',
  ].map((name) => [name, readCase(name)]),
  ['a hook that quiets Sidekiq', QUIETED],
])('each replay of %s gives its finding again, and has no name from the file', (_, text) => {
  const original = checkFiles({ 'secret.yml': text }, 100_000).subjects[0]!;
  const replays = original.findings.flatMap((finding) =>
    [finding, ...finding.fixes].flatMap(({ scenario }) =>
      scenario ? { id: finding.id, written: scenario.finding! } : [],
    ),
  );
  expect(replays).not.toEqual([]);
  for (const { id, written } of replays) {
    const linked = readLinkedFinding(JSON.parse(JSON.stringify(written)), STACK_CHECKS)!;
    expect(linked.id).toBe(id);
    expect(summarize(checkSubject(linked.subject, linked.jobs))).toEqual(summarize(original));
    expect(JSON.stringify(written)).not.toMatch(new RegExp(`secret|${original.name}`));
  }
});

test('a link’s invalid values are unknown, and another stack gives nothing', () => {
  const values = { maxPollRecords: ['set', -1], assignor: ['set', 'visit example.org'], heartbeatMs: 5 };
  const { subject, jobs } = readLinkedFinding({ id: 'a', stack: 'kafka-java', usualMs: 'x', values }, STACK_CHECKS)!;
  const unknown = subject.values.filter(({ value }) => value === undefined).map(({ id }) => id);
  expect([unknown, jobs]).toEqual([['heartbeatMs', 'assignor', 'maxPollRecords'], undefined]);
  expect(readLinkedFinding({ id: 'a', stack: 'celery', values }, STACK_CHECKS)).toBeUndefined();
});
