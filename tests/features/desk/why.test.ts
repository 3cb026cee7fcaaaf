import { expect, it } from 'vitest';
import type { WorldId } from '../../../src/worlds/order.ts';
import { type DeskPlayer, openSandbox } from './support/deskPlayer.ts';

it.each([
  ['work-queue', (player) => player.slide('load', 6).slide('fails', 1).slide('job-time', 500)],
  ['distribution', (player) => player.slide('load', 8).press('kill-worker').wait(1).press('kill-worker')],
] satisfies [WorldId, (player: DeskPlayer) => DeskPlayer][])(
  'after hundreds of losses in %s, *Why?* still explains a recent one',
  (worldId, loseJobs) => {
    const player = loseJobs(openSandbox(worldId)).wait(70);
    expect(player.metric('lost')).toBeGreaterThan(200);
    const [, jobId] = /^Why is job (\d+) lost\?$/.exec(player.askWhy()!.question)!;
    expect(Number(jobId)).toBeGreaterThan(player.metric('lost') - 5);
  },
);

it('a job that a claim timeout has freed waits again', () => {
  const player = openSandbox('shared-state');
  player.waitFor(() => player.view.process('app-1')!.state === 'working');
  player.press('kill-app').wait(10).flip('claim-timeout').wait(1).perform({ do: 'restart', target: 'app-1' });
  expect(player.wait(0.25).status).toMatch(/jobs are unfinished/);
  expect(player.askWhy()!.question).toMatch(/^Why does job \d+ wait\?$/);
});
