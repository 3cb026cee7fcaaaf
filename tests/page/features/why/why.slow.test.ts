import { describe, expect, it } from 'vitest';
import { WORLD_IDS, type WorldId } from '#worlds/registry/ids.ts';
import { askStory } from '../../../runs/forks/support.ts';
import { openPlayground, type PlaygroundDriver } from '../../../support/playground/driver.ts';
import { listWaits, readSteps } from './support.ts';

it.each([
  [
    'work-queue',
    (player) =>
      player.choose('retry', 'none').flip('workers').slide('load', 6).slide('fails', 1).slide('job-time', 500),
  ],
  ['distribution', (player) => player.slide('load', 8).press('kill-worker').wait(1).press('kill-worker')],
] satisfies [WorldId, (player: PlaygroundDriver) => PlaygroundDriver][])(
  'after hundreds of losses in %s, *Why?* still explains a recent one',
  (worldId, loseJobs) => {
    const player = loseJobs(openPlayground(worldId)).wait(70);
    expect(player.metric('lost')).toBeGreaterThan(200);
    const lost = player.playground.outcomes.find(({ id }) => id === 'lost');
    const [, jobId] = /^Why is job (\d+) lost\?$/.exec(player.askWhy(undefined, lost)!.question)!;
    expect(Number(jobId)).toBeGreaterThan(player.metric('lost') - 5);
  },
);

it('a job that a claim timeout has freed waits again', () => {
  const player = openPlayground('shared-state');
  player.waitFor(() => player.view.process('app-1')!.state === 'working');
  player.press('kill-working-app').wait(10).flip('claim-timeout').wait(1).perform({ do: 'restart', target: 'app-1' });
  expect(player.wait(0.25).status).toMatch(/jobs are unfinished/);
  const { meter } = readSteps(player).question;
  expect(listWaits(player, meter).map(({ reason }) => reason)).toEqual(
    Array(player.metric('unfinished')).fill('freeWorker'),
  );
});

it.each([
  ['work-queue', 'producer-1', 'broker', 'the queue'],
  ['leader-election', 'producer-1', 'broker', 'the job board'],
  ['streams', 'producer', 'broker', 'the broker'],
  ['shared-state', 'producer', 'database', 'the database'],
] as const)(
  'in %s, the status line says that uploads are cut off, until the link is back',
  (worldId, from, to, name) => {
    const player = openPlayground(worldId, 3).perform({ do: 'cut', from, to }).wait(4);
    expect(player.status).toBe(`Uploads can’t reach ${name}.`);
    expect(JSON.stringify(player.askWhy()!.steps)).toMatch(/The link between .* broke/);
    expect(player.perform({ do: 'mend', from, to }).wait(0.25).status).not.toMatch(/Uploads/);
  },
);

it('*Why?* about a backlog in the database explains the jobs that no app works on', () => {
  const player = openPlayground('shared-state').slide('job-time', 6_000);
  player.waitFor(() => /unfinished/.test(player.status));
  expect(readSteps(player).texts[0]).toMatch(/^Most unfinished jobs wait for a free app\. The app’s capacity/);
});

it('names what the user did to the network, while a client retries on another server', () => {
  const player = openPlayground('replicated-queue', 3)
    .perform({ do: 'partition', sides: [['server-5', 'server-1', 'client-1'], ['rest']] })
    .flip('pre-vote')
    .flip('check-quorum');
  for (let seconds = 0; seconds < 20; seconds++)
    if (/A client has had to wait/.test(player.wait(1).status)) {
      expect(`${askStory(player).headline} ${readSteps(player).text}`).toMatch(/network split|partition|cutting off/i);
    }
  expect.hasAssertions();
});

describe('a question about the whole run', () => {
  const ask = (player: PlaygroundDriver) => player.askWhy({ kind: 'run' });
  const withOldLosses = () => openPlayground('sandbox-queue').slide('fails', 1).wait(10).slide('fails', 0).wait(60);

  it.each(WORLD_IDS)('has no answer while %s is healthy', (worldId) => {
    expect(ask(openPlayground(worldId, 30))).toBeUndefined();
  });

  it('is about the latest loss', () => {
    const player = withOldLosses().slide('fails', 1).wait(5);
    expect(ask(player)!.question).toBe(player.askWhy()!.question);
  });

  it('is about the current backlog, although the old losses are worse', () => {
    expect(ask(withOldLosses().slide('load', 6).wait(15))!.question).toMatch(/^Why does job \d+ wait\?$/);
  });

  it('is about the latest time without a leader', () => {
    const player = openPlayground('replicated-queue', 3).press('kill-leader').wait(60).press('kill-leader').wait(1);
    expect(player.status).toMatch(/no leader/);
    expect(ask(player)!.steps).toEqual(player.askWhy()!.steps);
  });
});

it('the status line and *Why?* name a retried request that ran twice', () => {
  const player = openPlayground('sandbox-overload').slide('load', 0.5).choose('retry', 'immediate').wait(5);
  player.perform({ do: 'cut', from: 'worker-1', to: 'clients' }).waitFor(() => player.metric('duplicates') > 0);
  expect(player.askWhy({ kind: 'run' })!.question).toMatch(/done twice/);
});
