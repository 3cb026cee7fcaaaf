import { describe, expect, it } from 'vitest';
import type { Difference } from '#runs/forks/comparison.ts';
import { describeAction } from '#runs/stories/actionPhrases.ts';
import type { Action } from '#runs/stories/actions.ts';
import type { Attempt } from '#runs/stories/attempts.ts';
import { openReplays, tellStory } from '#runs/stories/draftStory.ts';
import { helps } from '#runs/stories/effects.ts';
import type { Cure } from '#runs/stories/failure.ts';
import { investigate } from '#runs/stories/findings.ts';
import type { Replay } from '#runs/stories/replays.ts';
import { SHARED_LINKS } from '../../support/sharedLinks.ts';
import { draftWithTable } from '../../support/storyTable.ts';
import { requestLink } from './support.ts';

/** A story's findings as plain values. An action goes by its last command's verb or parameter. */
function find(link: string) {
  const replays = openReplays(requestLink(link));
  const findings = investigate(replays);
  const getAmount = (replay: Replay) => replays.measure(findings.outcome, replay).amount;
  const name = ({ entries }: Action) => entries.at(-1)!.parameter ?? entries.at(-1)!.do;
  const toList = (contrast: Difference | undefined) =>
    contrast && [contrast.outcome.id, Math.round(contrast.amount), Math.round(contrast.other)];
  function toFix(fix: Attempt | Cure) {
    const { row, option } = ('fix' in fix ? fix.fix.setting : fix.action) ?? {};
    const evidence = toList(fix.evidence);
    return {
      id: option?.id,
      row: row?.label,
      verdict: fix.verdict,
      horizon: fix.horizon,
      isLate: 'isLate' in fix && fix.isLate,
      amount: getAmount(fix.replay),
      evidence,
      cost: toList(fix.cost),
    };
  }
  const { cause, shares = [] } = findings.kind === 'survival' ? {} : findings;
  const harm = findings.kind === 'harm' ? findings : undefined;
  return {
    kind: findings.kind,
    outcome: findings.outcome.id,
    amount: getAmount(replays.actual),
    claim: cause?.kind,
    causes: cause?.actions.map(name),
    rest: cause?.replay && getAmount(cause.replay),
    shares: Object.fromEntries(shares.map((share) => [name(share.action), getAmount(share.replay)])),
    others: Object.fromEntries(findings.otherHarms.map(({ outcome, amount }) => [outcome.id, amount])),
    attempt: harm?.attempts.map(toFix)[0],
    cures: harm && (harm.failure?.cures ?? []).filter(helps).map(toFix),
    continues: harm?.continues,
    hasRecovered: harm?.hasRecovered,
    story: tellStory(replays, findings),
  };
}

// What each story must hold is model-labelled, from replays.
it.each<[keyof typeof SHARED_LINKS, object]>([
  [
    'claim-timeout',
    {
      outcome: 'forgotten',
      causes: ['crash'],
      attempt: { verdict: 'improved', horizon: 'end', evidence: ['forgotten', 0, 1] },
    },
  ],
  ['breaker', { amount: 14, attempt: { verdict: 'improved', amount: 27 }, continues: true }],
  ['slow-consumer', { outcome: 'lag', amount: 13, claim: 'raised', causes: ['slow'], rest: 7 }],
  [
    'backoff-postpones',
    {
      amount: 10,
      story: { failure: { id: 'too-few-attempts' } },
    },
  ],
  [
    'late-autoscaling',
    {
      attempt: {
        verdict: 'improved',
        horizon: 'end',
        evidence: ['oldestWaitMs', expect.closeTo(1_000, -2), expect.closeTo(18_700, -2)],
      },
    },
  ],
  ['late-session', { amount: 2, attempt: { isLate: true, amount: 2 } }],
  ['two-workers', { amount: 89, claim: 'caused', causes: ['workers'], attempt: { verdict: 'unclear', amount: 89 } }],
  ['lossy-election', { outcome: 'jobsDoneTwice', amount: 18, others: { openJobs: 49 } }],
  ['outbox', { kind: 'outage', causes: ['crash'], others: { forgotten: 1 } }],
  ['many-workers', { outcome: 'gaveUp', amount: 17, causes: ['crash', 'slow'], others: { lost: 11 } }],
  ['many-raft-faults', { outcome: 'operationsUnknown', amount: 70, shares: { messageLossProbability: 37 } }],
  ['frozen-worker', { amount: 15, causes: ['pause'] }],
])('tells %s rightly', (name, expected) => {
  const found = find(SHARED_LINKS[name]);
  expect(found).toMatchObject(expected);
  const times = found.story.steps.map(({ atMicros }) => atMicros);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

it('blames several faults if no single one explains the harm', () => {
  expect(find(SHARED_LINKS['many-raft-faults']).causes!.length).toBeGreaterThan(1);
});

it('doesn’t call a fix a postponement if the harm never returns', () => {
  expect(find(SHARED_LINKS['late-session']).cures![0]).toMatchObject({ row: 'Delivery', verdict: 'prevented' });
  expect(draftWithTable(requestLink(SHARED_LINKS['late-session'])).cures).toContainEqual(
    expect.objectContaining({ mark: 'better', label: expect.stringContaining('session') }),
  );
});

const play = (setup: string, actions: string, seconds: number) =>
  find(`#/play?s=sandbox-${setup}&r=7&do=${actions}&t=${seconds * 1_000}&e=7`);

describe('the cause', () => {
  it('is not the latest action', () => {
    expect(play('uneven', 'pause:worker-4@9000,set:arrivalRatePerSecond=2@20000', 35).causes).toEqual(['pause']);
  });

  it('is both faults if either is enough', () => {
    const found = play('outbox', 'crash:worker@9000,set:processingMs=6000@9001', 55);
    expect(found).toMatchObject({ causes: ['crash', 'processingMs'] });
  });

  it('is both faults if the harm needs both', () => {
    const actions = 'set:retryStrategy=none@8000,set:failureProbability=0.45@12000,set:failureProbability=0.4@20000';
    expect(play('retries', actions, 36)).toMatchObject({
      claim: 'caused',
      causes: ['retryStrategy', 'failureProbability'],
    });
  });

  it('is both faults if the first gives only a part of the harm alone', () => {
    const found = play('leader', 'pause:leader;forMs=8000@9000.001,pause:leader;forMs=8000@26025.355', 40.391855);
    expect(found).toMatchObject({ amount: 6, claim: 'caused', causes: ['pause', 'pause'] });
  });

  it.each([
    ['slow-worker', 'uneven', 'slow:worker-3;2@9000,slow:worker-3;5@9100,slow:worker-3;8@9200'],
    ['partition', 'leader', 'partition:coordinator-1/rest@9000,partition:coordinator-1~coordinator-2/rest@9100'],
  ])('counts a drag of the %s slider as one action', (_, setup, actions) => {
    expect(play(setup, actions, 30).story.actions).toHaveLength(1);
  });

  it('is nobody’s if the setup has the harm anyway', () => {
    expect(find('#/play?s=sandbox-counter&set=apps:2&t=30000&e=7')).toMatchObject({ claim: 'setup', causes: [] });
  });
});

it('is about the overload, and not about the rejections of its fix', () => {
  const found = play('overload', 'set:arrivalRatePerSecond=8@8000,set:openJobsLimit=8@14000', 50);
  expect(found).toMatchObject({
    outcome: 'gaveUp',
    attempt: { verdict: 'improved', cost: ['turnedAway', expect.any(Number), 0] },
  });
});

it('calls the system recovered only once its clients have stopped waiting', () => {
  expect(play('raft', 'crash:leader@923.331', 1.5983).hasRecovered).toBe(false);
  expect(play('raft', 'crash:leader@923.331', 3).hasRecovered).toBe(true);
});

it('credits a fix that came before the fault', () => {
  const found = play('database', 'set:claiming=skipLocked@9000,set:apps=3@12000', 40);
  expect(found).toMatchObject({ kind: 'prevention', outcome: 'duplicates', amount: 0, causes: ['apps'] });
});

it.each([
  ['survival', 'crash:server-1@900'],
  ['calm', 'set:checkQuorum=true@900'],
])('tells a run without a harm as %s', (kind, actions) => {
  const { story } = play('raft', actions, 2);
  expect(story.kind).toBe(kind);
  expect(story.steps.some((step) => step.kind === 'survival')).toBe(kind === 'survival');
});

it.each([
  ['at the link’s moment', '&t=30000', 30e6],
  ['20 s after the last action if the link has no moment', '', 29e6],
  ['20 s after the last action if the moment is earlier', '&t=8000', 29e6],
])('ends %s', (_, key, endMicros) => {
  expect(requestLink(`#/play?s=sandbox-uneven&do=pause:worker-4@9000${key}&e=7`).endMicros).toBe(endMicros);
});

const open = (keys: string) => find(`#/play?s=${keys}&e=7`);

it.each(['figure-8&t=650', 'retry-topic&t=40000'])('doesn’t tell a violated guarantee as a success: %s', (keys) => {
  expect(open(keys).story.kind).toBe('violation');
});

it('credits no fix that leaves a client waiting for ever', () => {
  const found = play('exactly-once', 'set:delivery=atLeastOnce@1200,partition:client-1/rest@1300', 6);
  expect(found).toMatchObject({ kind: 'harm', outcome: 'clientWaitMs' });
  expect(play('exactly-once', 'crash:server-1@1300,crash:server-2@1400', 5).cures).toEqual([]);
});

it('names a safeguard that was switched off, even for a single case', () => {
  const found = play('retries', 'set:maxReceiveCount=0@7000,set:poisonItems=14@8000', 40);
  expect(found).toMatchObject({ amount: 1, causes: ['maxReceiveCount', 'poisonItems'] });
});

it('lists an action that missed its target, but doesn’t blame it', () => {
  const { causes, story } = play('raft', 'crash:leader@900,crash:leader@950', 2.5);
  expect(causes).toEqual(['crash']);
  expect(story.actions).toHaveLength(2);
  expect(play('retries', 'crash:worker-9@9000', 30).story.kind).toBe('calm');
});

it('blames the fault, and not the read that reveals it', () => {
  expect(open('stale-read&t=1600').causes).toEqual(['partition']);
});

it('names an earlier fault too if the later one does no harm without it', () => {
  const actions =
    'set:publishing=outbox@10000.001,crash:web-app@14750.001,restart:web-app@18750.002,crash:relay@23900.001,restart:relay@28900.003';
  const { rows } = draftWithTable(requestLink(`#/story?s=sandbox-outbox&r=211&do=${actions}&t=42900.003&e=7`));
  expect(rows.filter(({ id }) => ['without:14750.001:0', 'without:23900.001:0'].includes(id))).toMatchObject([
    { label: expect.stringContaining('web app'), amount: 0 },
    { label: expect.stringContaining('relay'), amount: 0 },
  ]);
});

it('shows a fix at work', () => {
  const { steps } = open(
    'sandbox-leader&r=105&do=set:storageChecksTokens=true@8000.001,pause:leader;forMs=8000@11000.002&t=36000',
  ).story;
  expect(steps.findLast(({ kind }) => kind === 'fix')!.atMicros).toBeGreaterThan(19e6);
});

it('offers pre-vote for a broken link, and not a longer election timeout, which only delays the disruption', () => {
  const { cures = [] } = open('sandbox-raft&set=servers:3&do=cut:server-1;server-3@1525&t=2142');
  expect(cures[0]).toMatchObject({ row: 'Pre-vote', verdict: 'prevented' });
  expect(cures.filter(({ amount }) => amount === 0)).toHaveLength(1);
});

it('tells the redrive of one dead letter as that of one job', () => {
  const replays = openReplays(
    requestLink('#/story?s=sandbox-retries&r=7&do=outage@5000,recover@12000,redrive:item=12@15000&t=20000'),
  );
  const text = describeAction(replays, replays.actions.at(-1)!);
  expect(text).toContain('job 12');
  expect(text).not.toContain('dead letters');
});
