import { expect, test } from 'vitest';
import { checkConfig, createInput } from './configs.ts';
import { checkFiles } from './reader/checkFiles.ts';

/* A fix's values agree with its reason, also after a time limit or another trigger has changed them. */

test.each([
  [0, 1_152_000],
  [5_000, 1_157_000],
])('with a batch window of %i ms, the visibility timeout follows the raised timeout', (batchWindowMs, expectedMs) => {
  const input = createInput('sqs-lambda', { jobTimeoutMs: 60_000, fetchCount: 20, batchWindowMs }, 4_000, 20_000);
  expect(checkConfig(input).findings[0]!.fixes[0]!.settings).toMatchObject({
    jobTimeoutMs: 192_000,
    visibilityTimeoutMs: expectedMs,
  });
});

test('the visibility timeout follows a timeout that another trigger raises further', () => {
  const event = (queue: string, size: number) =>
    `${queue}: {Type: SQS, Properties: {Queue: !GetAtt ${queue}.Arn, BatchSize: ${size}}}`;
  const { subjects } = checkFiles(
    `Resources:
  A: {Type: AWS::SQS::Queue}
  B: {Type: AWS::SQS::Queue}
  F: {Type: AWS::Serverless::Function, Properties: {Timeout: 40, Events: {${event('A', 5)}, ${event('B', 10)}}}}`,
    10_000,
  );
  expect(subjects[0]!.findings[0]!.fixes[0]!.settings).toMatchObject({
    jobTimeoutMs: 200_000,
    visibilityTimeoutMs: 1_200_000,
  });
});

test('a batch that shrinks below the maximum isn’t called the maximum', () => {
  const input = createInput('sqs-lambda', { fetchCount: 20_000, batchWindowMs: 1_000 }, 4_000);
  const [fix] = checkConfig(input).findings[0]!.fixes;
  expect(fix!.settings.fetchCount).toBeLessThan(10_000);
  expect(fix!.text).not.toContain('maximum');
});
