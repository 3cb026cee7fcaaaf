import { describe, expect, test } from 'vitest';
import { getFormFields, withFormFields } from '#page/app/pages/check/formFields.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { checkFiles } from './reader/checkFiles.ts';

const ID = 'reserved-concurrency';
const ARN = 'arn:aws:sqs:eu-west-1:1:jobs';
const scaling = (cap: unknown) => (cap === undefined ? {} : { ScalingConfig: { MaximumConcurrency: cap } });

function sam(reserved: unknown, ...triggers: object[]): string {
  const Events = Object.fromEntries(
    triggers.map((trigger, index) => [index, { Type: 'SQS', Properties: { Queue: ARN, ...trigger } }]),
  );
  return JSON.stringify({
    Globals: { Function: { ReservedConcurrentExecutions: reserved } },
    Resources: { F: { Type: 'AWS::Serverless::Function', Properties: { Events } } },
  });
}

const terraform = (reserved: number, block: string) =>
  `visibility_timeout_seconds = 60\nreserved_concurrent_executions = ${reserved}\n${block}`;

const FORMATS: Record<string, (reserved: number, cap?: number) => string> = {
  SAM: (reserved, cap) => sam(reserved, scaling(cap)),
  CloudFormation: (reserved, cap) =>
    JSON.stringify({
      Parameters: { N: { Default: reserved } },
      Resources: {
        F: { Type: 'AWS::Lambda::Function', Properties: { ReservedConcurrentExecutions: { Ref: 'N' } } },
        M: {
          Type: 'AWS::Lambda::EventSourceMapping',
          Properties: { FunctionName: { Ref: 'F' }, EventSourceArn: ARN, ...scaling(cap) },
        },
      },
    }),
  Serverless: (reservedConcurrency, cap) =>
    JSON.stringify({
      provider: { name: 'aws' },
      functions: { f: { reservedConcurrency, events: [{ sqs: cap ? { arn: ARN, maximumConcurrency: cap } : ARN }] } },
    }),
  Terraform: (reserved, cap) => terraform(reserved, cap ? `scaling_config {\n  maximum_concurrency = ${cap}\n}` : ''),
  'Terraform on one line': (reserved, cap) =>
    terraform(reserved, cap ? `scaling_config { maximum_concurrency = ${cap} }` : ''),
  'a dynamic block': (reserved, cap) =>
    terraform(reserved, cap ? `dynamic "scaling_config" {\ncontent {\nmaximum_concurrency = ${cap}\n}\n}` : ''),
  'the AWS CLI': (reserved, cap) =>
    JSON.stringify({
      Concurrency: { ReservedConcurrentExecutions: reserved },
      EventSourceMappings: [{ FunctionResponseTypes: [], ...scaling(cap) }],
    }),
};

/** For each trigger, its result, or the reservation and cap after its first fix. */
const judge = (text: string) =>
  checkFiles(text).subjects.map(({ findings, missing }) => {
    if (missing.some((id) => id.endsWith('Concurrency'))) return 'skipped';
    const finding = findings.find(({ id }) => id === ID);
    if (finding === undefined) return 'passed';
    const { settings } = finding.fixes[0]!;
    return [settings.reservedConcurrency, settings.maximumConcurrency];
  });

describe.each(Object.entries(FORMATS))('in %s', (_, write) => {
  test.each([
    [3, undefined, [3, 3]],
    [3, 4, [3, 3]],
    [3, 3, 'passed'],
    [1, undefined, [2, 2]],
    [0, 5, [5, 5]],
    [-1, undefined, 'passed'],
    [1_000, undefined, 'passed'],
  ])('a reservation of %s with a cap of %s gives %j', (reserved, cap, expected) => {
    expect(judge(write(reserved, cap))).toEqual([expected]);
  });
});

const HALF = [10, 5];

test.each([
  ['caps that fit together', sam(10, scaling(5), scaling(5)), ['passed', 'passed']],
  ['caps that fit only alone', sam(10, scaling(6), scaling(5)), [HALF, [10, 4]]],
  ['two triggers without caps', sam(10, {}, {}), [HALF, HALF]],
  ['a disabled trigger', sam(10, scaling(10), { Enabled: 'False' }), ['passed', 'passed']],
  ['a FIFO queue', sam(1, { Queue: `${ARN}.fifo` }), ['passed']],
  ['provisioned mode', sam(20, { ProvisionedPollerConfig: { MaximumPollers: 2 } }), ['passed']],
  ['an unresolved reservation', sam({ Ref: 'N' }, {}), ['passed']],
  ['one parameter for both', sam({ Ref: 'N' }, scaling({ Ref: 'N' })), ['passed']],
  ['AWS::NoValue', sam({ Ref: 'AWS::NoValue' }, {}), ['passed']],
])('judges %s', (_, text, expected) => {
  expect(judge(text)).toEqual(expected);
});

test('a cap of 1 is rejected', () => {
  expect(checkFiles(sam(1, scaling(1))).subjects[0]!.findings[0]).toMatchObject({
    id: 'vendor-rejects',
    fixes: [{ value: '2', also: [{ value: '2' }] }],
  });
});

test.each([
  ['3', false],
  ['4', true],
])('a cap of %s in the page’s form outruns a reservation of 3: %s', (maximumConcurrency, expected) => {
  const subject = checkFiles(sam(3, {})).subjects[0]!;
  const edited = withFormFields(subject, getFormFields(subject, { maximumConcurrency }));
  expect(checkSubject(edited, undefined).findings.some(({ id }) => id === ID)).toBe(expected);
});
