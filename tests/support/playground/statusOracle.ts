import { expect } from 'vitest';
import { getProcesses } from '../../../src/simulation/kernel/processLookup.ts';
import { msToMicros } from '../../../src/simulation/kernel/time.ts';
import type { WorldView } from '../../../src/simulation/kernel/types.ts';
import { isPlaygroundPreset } from '../../../src/simulation/scenarios/playgroundPreset.ts';
import type { World } from '../../../src/simulation/scenarios/types.ts';
import { sumBy } from '../../../src/utils/math.ts';
import { type ByWorld, getForWorld } from '../../../src/worlds/registry/ids.ts';
import type { ProducerData } from '../../../src/worlds/shared/model/producer.ts';
import type { AppData } from '../../../src/worlds/shared-state/model/protocol/app.ts';
import { freshUncheckedRun } from '../freshRun.ts';
import type { PlaygroundDriver } from './driver.ts';

/* An independent account of the status line, from a run without snapshots, samples or the playgrounds' data. */

type Facts = {
  readonly view: WorldView;
  level(metricId: string): number;
  /** In the last five seconds of viewing. */
  rise(metricId: string): number;
};

type Line = {
  /** Its group is the number that it claims. */
  readonly text: RegExp;
  /** The number that it must claim. Without a group, any but 0 makes it true. */
  readonly amount: (facts: Facts) => number;
  /** In a set-up, this amount must raise an alarm. Absent if that takes more than an amount. */
  readonly alarmsAt?: number;
  /** What *Why?* may ask. */
  readonly why: RegExp;
};

const total = (text: RegExp, metricId: string, why: RegExp): Line => ({
  text,
  amount: ({ rise }) => rise(metricId),
  alarmsAt: 1,
  why,
});

const level = (text: RegExp, metricId: string, why: RegExp, alarmsAt?: number): Line => ({
  text,
  amount: (facts) => facts.level(metricId),
  ...(alarmsAt !== undefined && { alarmsAt }),
  why,
});

const getStatuses = (view: WorldView, kind: string) =>
  view.addresses().flatMap((address) => (view.process(address)!.kind === kind ? view.process(address)!.status : []));

const outage = (kind: string, name: string): Line => ({
  text: new RegExp(`^(?:No (?:${name}) is|The (?:${name}) is not) running\\.$`),
  amount: ({ view }) => Number(getStatuses(view, kind).length > 0 && !getStatuses(view, kind).includes('up')),
  alarmsAt: 1,
  why: /^Why is .* (not running|paused)\?$/,
});

const lost = (metricId: string) => total(/^(\d+) \w+ (?:was|were) just lost\.$/, metricId, /lost/);
const duplicates = (metricId: string) => total(/^(\d+) duplicates? (?:was|were) just/, metricId, /twice|times|again/);
const deadLetters = (metricId: string) => total(/^(\d+) .* just dead-lettered\.$/, metricId, /dead.letter/);

const NO_LEADER: Line = {
  text: /^There is no leader\.$/,
  amount: (facts) => Number(facts.level('leadersNow') === 0),
  alarmsAt: 1,
  why: /^Why (is there no leader( with a quorum)?|does nobody lead)\?$/,
};

const WAIT = /wait|^Where is|[Pp]ending/;

const CUT_OFF_UPLOADS: Line = {
  text: /^Uploads can’t reach the [a-z ]+\.$/,
  amount: ({ view }) =>
    view.rules().length *
    sumBy(getProcesses(view, 'producer'), ({ data }) => (data as ProducerData | undefined)?.pending.length ?? 0),
  why: /(job|record) \d+/,
};

const LINES: ByWorld<readonly Line[]> = {
  'work-queue': [
    lost('lost'),
    duplicates('duplicates'),
    outage('broker', 'queue'),
    outage('worker', 'worker'),
    outage('photo-store', 'photo store'),
    {
      text: /^The photo store is down, and refuses every call\.$/,
      amount: ({ view }) => getProcesses(view, 'photo-store').filter(({ state }) => state === 'outage').length,
      alarmsAt: 1,
      why: /refuse every call/,
    },
    total(/^(\d+) jobs? just failed to reach the queue\.$/, 'submissionsFailed', /job \d+/),
    CUT_OFF_UPLOADS,
    level(/^(\d+) jobs are waiting\.$/, 'ready', WAIT, 5),
    deadLetters('deadLettered'),
  ],
  distribution: [
    lost('lost'),
    {
      text: /^Retries outnumber new jobs\.$/,
      // Its period is not the oracle's, so `queueSetups.test.ts` compares the two counts.
      amount: (facts) => facts.level('calls') - facts.level('arrivals'),
      why: /give up|reject|fail|wait|^Where is|paused|get \w+ \d+|clients/,
    },
    total(/^(\d+) clients? just timed out\.$/, 'gaveUp', /give up/),
    total(/^(\d+) \w+ just failed\.$/, 'failures', /fail/),
    outage('dispatcher', 'load balancer|scheduler'),
    outage('worker', 'worker|node'),
    level(/^(\d+) \w+ are unfinished\.$/, 'openJobs', /wait|^Where is|[Pp]ending|paused|get \w+ \d+/, 10),
    total(/^(\d+) .* just rejected\.$/, 'refused', /reject/),
  ],
  'leader-election': [
    NO_LEADER,
    total(/^Storage just accepted (\d+) stale writes?\.$/, 'staleWritesAccepted', /^Why did storage accept/),
    level(/^There are (\d+) leaders\.$/, 'leadersNow', /still lead/, 2),
    duplicates('jobsDoneTwice'),
    lost('jobsLost'),
    outage('broker', 'job board'),
    outage('storage', 'storage'),
    outage('lock-service', 'lock service'),
    outage('worker', 'worker'),
    CUT_OFF_UPLOADS,
    level(/^(\d+) jobs are still on the list to assign\.$/, 'jobsWaiting', WAIT),
    level(/^(\d+) jobs are unfinished\.$/, 'openJobs', WAIT, 10),
  ],
  'replicated-queue': [
    level(/^Term (\d+) has more than one leader\.$/, 'disputedTerm', /violated/, 1),
    NO_LEADER,
    duplicates('jobsDoneTwice'),
    total(/^(\d+) stale reads? (?:was|were) just served\.$/, 'staleReads', /read x|no value/),
    total(/^(\d+) requests? just ended with an unknown outcome\.$/, 'operationsUnknown', /not know/),
    {
      text: /^Servers? [\d, andto]+ still thinks? that (?:it leads|they lead), but can’t commit\.$/,
      // All that think so, except the one that a majority follows.
      amount: (facts) => facts.level('leadersNow') - Math.sign(facts.level('leader')),
      alarmsAt: 1,
      why: /commit anything|think that it leads|no leader/,
    },
    total(/^(\d+) requests? (?:was|were) just refused\.$/, 'operationsFailed', /client \d refused/),
    {
      text: /^Server \d+ has raised its term to \d+, but reaches no majority\.$/,
      amount: ({ view }) => view.addresses().filter((address) => view.process(address)!.state === 'candidate').length,
      why: /ask for votes|nobody count/,
    },
    {
      text: /^Nothing has been committed for (\d+) ms\.$/,
      amount: (facts) => Math.floor(facts.level('sinceCommitMs') / 10) * 10,
      why: /wait for/,
    },
  ],
  streams: [
    lost('lost'),
    duplicates('duplicates'),
    outage('broker', 'broker|stream'),
    outage('coordinator', 'coordinator|lease store'),
    outage('consumer', 'consumer'),
    CUT_OFF_UPLOADS,
    total(/^Rebalancing just caused (\d+) revocations?\.$/, 'revocations', /rebalance/),
    level(/^Record \d+ has failed, and blocks \w+ \d+\.$/, 'failures', /block|fail|wait/),
    level(/^The lag is (\d+) records\.$/, 'lag', WAIT),
    deadLetters('deadLetters'),
  ],
  'shared-state': [
    duplicates('duplicates'),
    total(/^(\d+) .* just (?:orphaned|left without a job)\.$/, 'forgotten', /never done/),
    total(/^(\d+) likes? (?:was|were) just lost\.$/, 'lostUpdates', /like/),
    total(/^(\d+) .* just skipped without a row\.$/, 'missingRows', /row/),
    outage('database', 'database'),
    outage('app', 'app'),
    outage('web-app', 'web app'),
    outage('relay', 'relay'),
    outage('worker', 'worker'),
    outage('broker', 'queue'),
    {
      text: /^.* waits for a lock of .*, which is (?:paused|not running)\.$/,
      amount: ({ view, level }) =>
        level('blocked') * view.addresses().filter((address) => view.process(address)!.status !== 'up').length,
      why: /wait for a lock/,
    },
    CUT_OFF_UPLOADS,
    level(/^(\d+) jobs are unfinished\.$/, 'unfinished', WAIT, 4),
    {
      text: /^(\d+) uploads are waiting for the web app\.$/,
      amount: ({ view }) => (view.process('web-app')?.data as AppData | undefined)?.uploadQueue.size ?? 0,
      alarmsAt: 2,
      why: /job \d+/,
    },
    {
      text: /^.* waits for an answer over a broken link\.$/,
      amount: ({ view }) => view.rules().filter(({ kind }) => kind === 'cut' || kind === 'partition').length,
      why: /^What does .* do\?$|wait for a lock/,
    },
    level(/^(\d+) .* (?:is|are) (?:orphaned|left without a job)/, 'forgotten', /never done/, 1),
  ],
};

/** Two lines of the status line. */
const MAX_STATUS_LENGTH = 70;

function getFacts({ state }: PlaygroundDriver): Facts {
  const { scenario, viewMicros } = state;
  const world: World = state.world;
  // The five seconds begin at a multiple of half a second.
  const halfSecond = msToMicros(500) * scenario.speed;
  const run = freshUncheckedRun(world, scenario, Math.max(0, Math.ceil(viewMicros / halfSecond) - 10) * halfSecond);
  const getValues = () => {
    const values = world.metrics.flatMap((metric) => metric.getValues(run.foldState(metric.id), run.nowMicros));
    return new Map(values.map(({ id, value = 0 }) => [id, value]));
  };
  const before = getValues();
  run.runUntil(state.frame.atMicros);
  const now = getValues();
  return { view: run.view, level: (id) => now.get(id)!, rise: (id) => now.get(id)! - before.get(id)! };
}

/** Checks that the line is true, that no line before it is due, and that *Why?* answers about it. Returns its pattern. */
export function checkStatus(player: PlaygroundDriver): RegExp | undefined {
  const { scenario } = player.state;
  const facts = getFacts(player);
  const lines = getForWorld(LINES, scenario.world);
  const status = player.status.replace(/(?<=\d),(?=\d)/g, '');
  const shown = lines.find(({ text }) => text.test(status));
  const isDue = ({ amount, alarmsAt = Number.POSITIVE_INFINITY }: Line) => amount(facts) >= alarmsAt;
  const earlier = lines.slice(0, shown && lines.indexOf(shown));
  if (isPlaygroundPreset(scenario))
    expect(
      earlier.filter(isDue).map(({ text }) => text),
      `shown: “${status}”`,
    ).toEqual([]);
  if (status === '') return undefined;
  expect(shown, status).toBeDefined();
  expect(status.length, status).toBeLessThanOrEqual(MAX_STATUS_LENGTH);
  const [, claimed] = shown!.text.exec(status)!;
  expect(shown!.amount(facts), status).toBeGreaterThan(0);
  if (claimed !== undefined) expect(Number(claimed), status).toBe(shown!.amount(facts));
  expect(player.askWhy()?.question, status).toMatch(shown!.why);
  return shown!.text;
}
