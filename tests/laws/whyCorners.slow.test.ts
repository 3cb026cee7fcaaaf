import { describe, expect, test } from 'vitest';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { type Answer, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createScenario } from '../support/askWhy.ts';
import { openFirstSide } from '../support/openLink.ts';
import { askEverything } from '../support/overlappingFaults.ts';
import { runUpTo } from '../support/whyParsing.ts';
import { findFalseClaims, findOmissions } from '../support/whyVerifiers.ts';

const job = (id: number): WhySubject => ({ kind: 'job', id });
const address = (id: string): WhySubject => ({ kind: 'address', id });

/** Asks at the end of a link's run. `findProblems` verifies the answer, after replacing some of its words. */
function ask(link: string, about: WhySubject) {
  const scenario = openFirstSide(link);
  const world = getWorld(scenario.world)!;
  const atMicros = msToMicros(scenario.untilMs);
  const answer = explain(scenario, world, { about, atMicros, knownMicros: atMicros }).next().value as Answer;
  const run = runUpTo(scenario, world, atMicros);
  function findProblems(words = '', replacement = '') {
    const steps = answer.steps.map((step) => ({ ...step, text: step.text.replaceAll(words, replacement) }));
    return [...findFalseClaims({ ...answer, steps }, run), ...findOmissions(about, { ...answer, steps }, run)];
  }
  return { text: answer.steps.map((step) => step.text).join(' '), findProblems };
}

type Case = {
  readonly name: string;
  readonly link: string;
  readonly about: WhySubject;
  /** A part of the answer, and a false version of it. */
  readonly says: readonly [isTrue: string, isFalse: string];
};

describe.each<Case>([
  {
    name: 'a crashed load balancer, while a job is on its way to a paused worker',
    link: 'hung-worker&until=9000&do=crash:dispatcher@6000',
    about: job(4),
    says: [' The load balancer crashed at {6000000}.', ''],
  },
  {
    name: 'a poison message in the batch of another job',
    link: 'whole-batch',
    about: job(1),
    says: ['job 7 of its batch', 'job 1 of its batch'],
  },
  {
    name: 'the lengths of two faults',
    link: 'race&until=30000&set=workers:1,itemCount:1&do=crash:worker-1@100,cut:from=worker-1;to=broker@1000,restart:worker-1@2100,mend:from=worker-1;to=broker@12000',
    about: job(1),
    says: ['That lasted 11 s', 'That lasted 2 s'],
  },
  {
    name: 'a delivery that waited for a paused worker',
    link: 'sandbox-queue&r=695&until=14249&do=pause:worker-1@9092.536,resume:worker-1@11226.542',
    about: { kind: 'promise', id: 'eachJobTakesEffectOnce' },
    says: ['Worker 1 was frozen', 'Worker 2 was frozen'],
  },
  {
    name: 'a queue with two copies of a job',
    link: 'race&until=2000&set=itemCount:1,messageDuplicationProbability:1,processingMs:9000',
    about: address('broker'),
    says: ['2 copies of 1 job', '2 jobs'],
  },
  {
    name: 'a second fault that lasts minutes',
    link: 'race&until=400000&set=workers:1,itemCount:1&do=crash:worker-1@100,cut:from=worker-1;to=broker@1000,restart:worker-1@2100,mend:from=worker-1;to=broker@343000',
    about: job(1),
    says: ['That lasted 5 min 42 s', 'That lasted 5 min 12 s'],
  },
  {
    name: 'an idle worker, while jobs wait for one that is being removed',
    link: 'one-slow-worker&until=9000&set=workers:2,dispatchPolicy:roundRobin,itemCount:6&do=slow:worker-2;factor=20@1,set:workers=1@8000',
    about: address('worker-1'),
    says: ['for worker 2', 'for worker 1'],
  },
  {
    name: 'a producer at its last attempt',
    link: 'naive&until=4000&set=submitAttempts:1,submitTimeoutMs:9000&do=crash:broker@1',
    about: address('producer-1'),
    says: ['producer 1 gives up', 'producer 1 submits a job again'],
  },
  {
    name: 'a job that a replay never delivers again',
    link: 'your-queue&until=16000&do=crash:worker-2@9903',
    about: job(12),
    says: ['This run replays a log', 'The queue hides it for another 4 s, then it can deliver it again'],
  },
  {
    name: 'a job that a replayed log gives up',
    link: 'your-queue&until=16000',
    about: job(15),
    says: ['All 5 attempts failed', 'All 4 attempts failed'],
  },
  {
    name: 'a lease read on a slow clock',
    link: 'stale-read-lease-drift',
    about: { kind: 'promise', id: 'linearizable' },
    says: ['Server 1, without a quorum', 'Server 2, without a quorum'],
  },
  {
    name: 'a paused server that Raft has removed',
    link: 'membership&r=623&until=375&do=pause:server-1@170.808,partition:server-2~server-3~client-1/rest@229.645',
    about: { kind: 'noLeader' },
    says: ['crashed at {300000}', 'crashed at {229645}'],
  },
])('the answer about $name', ({ link, about, says: [isTrue, isFalse] }) => {
  test('is accepted, and a false version is rejected', () => {
    const { text, findProblems } = ask(link, about);
    expect(text).toContain(isTrue);
    expect(findProblems()).toEqual([]);
    expect(findProblems(isTrue, isFalse)).not.toEqual([]);
  });
});

test('a job board’s 101st lost job is explained as lost', () => {
  const link =
    'two-leaders&until=9000&set=coordinators:1,arrivalRatePerSecond:20,itemCount:0&do=crash:coordinator-1@1,crash:broker@8000,wipeDisk:broker@8001';
  expect(ask(link, job(101)).text).toBe(ask(link, job(30)).text.replace('30', '101'));
  expect(ask(link, job(101)).text).toMatch(/wiped/);
});

test('a pause that a crash ended doesn’t get the end of a later pause', () => {
  const faults = 'pause:worker-1@1000,crash:worker-1@2000,restart:worker-1@3000,pause:worker-1;forMs=500@4000';
  const scenario = openFirstSide(`race&until=5000&do=${faults}`);
  const run = new RunHistory(recordRun(scenario, getWorld(scenario.world)!), msToMicros(scenario.untilMs));
  const [first, second] = run.all('paused').map((pause) => run.explainFault(pause).text);
  expect(first).toMatch(/ at \{1000000\}\.$/);
  expect(second).toMatch(/ at \{4000000\}, for 500 ms\.$/);
});

test('a heartbeat of an old term doesn’t count as the end of a Raft server’s silence', () => {
  const faults = [
    'slowLink:from=leader;to=server-3;bothWays=false;byMs=740@640',
    'skew:server-1;ratePpm=5000000@820',
    'pause:server-1@840',
    'resume:server-1@900',
  ];
  const settings = 'servers:3,preVote:false,workload:readsAndWrites,readMode:leaderLocal,workers:1';
  const scenario = openFirstSide(`kill-the-leader&r=897&until=1200&set=${settings}&do=${faults.join(',')}`);
  const script = scenario.script.filter((entry) => entry.do !== 'elect');
  const texts = askEverything({ ...scenario, script }).map(({ answer }) => formatAnswer(answer).join(' '));
  const text = texts.find((answer) => answer.startsWith('Why did server 1 ask for votes?'));
  expect(text).toMatch(/clock of server 1/);
  expect(text).not.toMatch(/for 0 ms|doesn’t show/);
});

test('a step-down explains a timeout even if a hung disk held the last heartbeat until after it', () => {
  const created = createScenario(
    'replicated-queue',
    {
      servers: 3,
      duringDiskWrites: 'nothing',
      workers: 1,
      visibilityTimeoutMs: 400,
      delivery: 'atLeastOnce',
      readMode: 'leaderLocal',
      preVote: true,
      checkQuorum: true,
    },
    [
      { atMs: 680, do: 'hangDisk', target: 'leader', forMs: 420 },
      { atMs: 740, do: 'cut', from: 'server-1', to: 'server-3', bothWays: false },
      { atMs: 820, do: 'cut', from: 'server-1', to: 'server-2', bothWays: false },
    ],
    101,
  );
  const scenario = { ...created, untilMs: 1_400 };
  const end = runUpTo(scenario, getWorld(scenario.world)!, msToMicros(scenario.untilMs));
  const stepDown = end.entries.find(({ kind }) => kind === 'steppedDown')!;
  const diskFreed = end.entries.find(({ kind }) => kind === 'diskFreed')!;
  expect(stepDown.id).toBeLessThan(diskFreed.id);
  const timeoutIds = end.entries
    .filter(
      (entry) => entry.kind === 'electionStarted' && entry.id > diskFreed.id && entry.address !== stepDown.address,
    )
    .map(({ id }) => id);
  const answers = askEverything(scenario).filter(
    ({ about }) => about.kind === 'entry' && timeoutIds.includes(about.id),
  );
  expect(answers).toHaveLength(2);
  for (const { answer } of answers) {
    expect(answer.steps[0]?.text).toContain(`{${stepDown.atMicros}}`);
    expect(findFalseClaims(answer, end)).toEqual([]);
  }
});

test('a missed deadline for a new leader is explained by the gap, and not by a later change of another setting', () => {
  const link = 'defaults-consul&until=17000&set=someoneLeadsWithinMs:4000&do=set:storageDiskSyncMs=117@6000';
  const { text, findProblems } = ask(link, { kind: 'promise', id: 'someoneLeadsEventually' });
  expect(text).toContain('crashed at {5000000}');
  expect(text).not.toContain('117');
  expect(findProblems()).toEqual([]);
});
