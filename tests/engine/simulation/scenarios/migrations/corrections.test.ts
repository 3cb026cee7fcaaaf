import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { ENGINE_VERSION } from '#engine/simulation/scenarios/engine.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { type Correction, isCorrected } from '#engine/simulation/scenarios/migrations/corrections.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { catalogue } from '#worlds/registry/library.ts';

const createScenario = (fields: object) => {
  const checked = checkScenario({ format: 1, preset: 'poison', ...fields }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
};

describe('a correction', () => {
  const world = 'work-queue';
  const bySetting: Correction = { since: 2, world, settings: { retryStrategy: ['exponential'] } };
  const exponential = { retryStrategy: 'exponential' };

  it.each<[string, { correction: Correction; fields: object; applies: boolean }]>([
    ['of its world', { correction: { since: 2, world }, fields: {}, applies: true }],
    ['of another world', { correction: { since: 2, world: 'replicated-queue' }, fields: {}, applies: false }],
    [
      'of a library scenario',
      { correction: { since: 2, world, presets: ['poison'] }, fields: { seed: 9 }, applies: true },
    ],
    [
      'of another library scenario',
      { correction: { since: 2, world, presets: ['naive'] }, fields: {}, applies: false },
    ],
    ['of a setting', { correction: bySetting, fields: { parameters: exponential }, applies: true }],
    [
      'of a setting that is chosen later',
      {
        correction: bySetting,
        fields: { script: [{ atMs: 9, do: 'set', parameter: 'retryStrategy', value: 'exponential' }] },
        applies: true,
      },
    ],
    [
      'of a setting of the second side',
      {
        correction: bySetting,
        fields: { compare: { first: { label: 'a' }, second: { label: 'b', parameters: exponential } } },
        applies: true,
      },
    ],
    [
      'of any other value',
      {
        correction: { since: 2, world, others: { retentionMs: 0 } },
        fields: { parameters: { retentionMs: 9_000 } },
        applies: true,
      },
    ],
    [
      'of any other value than it has',
      { correction: { since: 2, world, others: { retentionMs: 0 } }, fields: {}, applies: false },
    ],
    [
      'of a setting that it does not have',
      { correction: bySetting, fields: { parameters: { retryStrategy: 'requeue' } }, applies: false },
    ],
  ])('%s', (_, { correction, fields, applies }) => {
    expect(isCorrected(createScenario(fields), 1, [correction])).toBe(applies);
    expect(isCorrected(createScenario(fields), 2, [correction])).toBe(false);
  });
});

test('an older link shows a notice only if its world was corrected', () => {
  const noticeFor = (link: string) => {
    const opened = readLink(link, catalogue);
    return opened.ok && opened.value.notice;
  };
  expect(noticeFor('#/play?s=kill-the-leader&r=3&e=1')).toMatch(/corrected.*may turn out differently/);
  expect(noticeFor(`#/play?s=kill-the-leader&r=3&e=${ENGINE_VERSION}`)).toBeUndefined();
  expect(noticeFor('#/play?s=naive&r=3&e=1')).toBeUndefined();
});

test.each([
  's=rebalance-loop',
  's=one-more-joins&set=assignor:cooperativeSticky',
  's=hot-key&do=crash:consumer-2@6000',
])('the link %s of engine 2 shows a notice, because any streams run may empty its group', (query) => {
  expect(readLink(`#/play?${query}&e=2`, catalogue)).toMatchObject({
    value: { notice: expect.stringContaining('This version corrected something') },
  });
});

test.each([
  ['s=outbox', true],
  ['s=two-claim-one&set=task:upload', true],
  ['s=atomic-update&do=like@5000', true],
  ['s=lose-a-like&set=itemCount:4&do=step:app-1@500', true],
  ['s=lose-a-like&set=apps:1&do=step:app-1@500', true],
  ['s=delete-after', true],
  ['s=lose-a-like&do=step:app-1@500', false],
  ['s=atomic-update', false],
  ['s=unique-key', false],
  ['s=retry-topic', true],
  ['s=hot-key&set=onFailure:deadLetter', true],
  ['s=hot-key', false],
  ['s=dead-worker&do=crash:clients@4000,restart:clients@5000', true],
  ['s=dead-worker&do=restart:worker-2@5000', false],
  ['s=naive&do=crash:producer-1@4000,wipeDisk:producer-1@5000', true],
  ['s=naive&do=crash:producer-1@4000,restart:producer-1@5000', false],
  ['s=kill-the-leader&do=crash:client-1@400,wipeDisk:client-1@500', true],
  ['s=kill-the-leader&do=crash:server-1@400,wipeDisk:server-1@500', false],
])('whether the link %s of engine 3 shows a notice is %s', (query, hasNotice) => {
  const opened = readLink(`#/play?${query}&e=3`, catalogue);
  expect(opened.ok && opened.value.notice).toEqual(hasNotice ? expect.stringContaining('corrected') : undefined);
});

test.each([
  ['s=two-leaders&do=set:leaderStopsAtDeadline=true@9000', true],
  ['s=two-leaders&set=leaderStopsAtDeadline:false', false],
  ['s=two-leaders&do=set:storageChecksTokens=true@9000', false],
  ['s=timeout-too-short&set=detector:phiAccrual', true],
  ['s=kill-the-leader&do=set:clients=2@700', true],
  ['s=kill-the-leader&do=crash:client-1@400,wipeDisk:client-1@500', true],
  ['s=kill-the-leader&do=crash:server-1@400,wipeDisk:server-1@500', false],
  ['s=hot-key&do=crash:consumer-1@4000,wipeDisk:consumer-1@5000', true],
])('whether the link %s of engine 4 shows a notice is %s', (query, hasNotice) => {
  const opened = readLink(`#/play?${query}&e=4`, catalogue);
  expect(opened.ok && opened.value.notice).toEqual(hasNotice ? expect.stringContaining('corrected') : undefined);
});

test.each([
  ['s=sandbox-balancer&do=crash:worker-1@7000,set:openJobsLimit=8@24000', true],
  ['s=full-house&do=cut:worker-1;dispatcher@3000', true],
  ['s=one-queue-or-four&do=drop:kind=finished@3000', true],
  ['s=pending-pod&do=crash:worker-1@3000,restart:worker-1@5000', true],
  ['s=sandbox-balancer&do=crash:worker-1@7000', false],
  ['s=full-house', false],
])('whether the link %s of engine 5 shows a notice is %s', (query, hasNotice) => {
  const opened = readLink(`#/play?${query}&e=5`, catalogue);
  expect(opened.ok && opened.value.notice).toEqual(hasNotice ? expect.stringContaining('corrected') : undefined);
});

test.each([
  ['s=sandbox-counter&do=set:isolation=repeatableRead@8000,set:counting=atomic@9000', true],
  ['s=sandbox-counter&set=isolation:repeatableRead&do=set:counting=version@9000', true],
  ['s=sandbox-counter&do=set:counting=atomic@9000', false],
  ['s=sandbox-counter&set=counting:atomic&do=set:isolation=repeatableRead@8000', false],
  ['s=sandbox-database&set=isolation:repeatableRead&do=set:counting=atomic@9000', false],
])('whether the link %s of engine 6 shows a notice is %s', (query, hasNotice) => {
  const opened = readLink(`#/play?${query}&e=6`, catalogue);
  expect(opened.ok && opened.value.notice).toEqual(hasNotice ? expect.stringContaining('corrected') : undefined);
});

/* Each release's run digests, copied from `tests/laws/hashes.json`. Never edit a released file. */
const RELEASED = join(import.meta.dirname, '../../../../laws/released');
const readDigests = (file: string): { [preset: string]: string } => JSON.parse(readFileSync(file, 'utf8'));
const ENGINES: { readonly [file: string]: number } = {
  '1.0.0.json': 1,
  '1.1.0.json': 2,
  '1.2.0.json': 2,
  '1.3.0.json': 3,
  '1.4.0.json': 4,
  '1.5.0.json': 5,
  '1.6.0.json': 6,
  '1.7.0.json': 7,
  '1.8.0.json': 7,
  '1.9.0.json': 7,
  '1.10.0.json': 7,
  '1.11.0.json': 7,
  '1.12.0.json': 7,
  '1.13.0.json': 7,
  '1.14.0.json': 7,
};

it.each(readdirSync(RELEASED))('%s: every run that has changed since is listed in the corrections', (file) => {
  const now = readDigests(join(RELEASED, '../hashes.json'));
  const changed = Object.entries(readDigests(join(RELEASED, file))).flatMap(([id, digest]) =>
    now[id] === digest ? [] : [id],
  );
  const scenarios = catalogue.presets.filter(({ preset }) => changed.includes(preset!));
  expect(scenarios.filter((one) => !isCorrected(one, ENGINES[file]!)).map(({ preset }) => preset)).toEqual([]);
});
