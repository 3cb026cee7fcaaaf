import { describe, expect, it } from 'vitest';
import type { WhySubject } from '#engine/narration/why.ts';
import type { AppData } from '#worlds/shared-state/model/protocol/app.ts';
import { openPlayground, type PlaygroundDriver } from '../../../support/playground/driver.ts';
import { runUpTo } from '../../../support/whyParsing.ts';
import { findFalseClaims } from '../../../support/whyVerifiers.ts';
import { readSteps } from './support.ts';

const kill = (target: string) => ({ do: 'crash', target });
const freeze = (target: string) => ({ do: 'pause', target });
const restart = (target: string) => ({ do: 'restart', target });
const slow = (target: string) => ({ do: 'slow', target, factor: 4 });

/** *Why?* of a job or of the whole run traces one case, whereas the status line's may explain all waiting work. */
const WHOLE_RUN = { kind: 'run' } as const;

/** The steps of *Why?*, and the actions that they cite: a setting, or a fault and its target. A trace is verified. */
function ask(player: PlaygroundDriver, about?: WhySubject) {
  const answer = player.askWhy(about)!;
  const { scenario, world, viewMicros } = player.state;
  const isTrace = about !== undefined || answer.question !== 'Why?';
  if (isTrace) expect(findFalseClaims(answer, runUpTo(scenario, world, viewMicros))).toEqual([]);
  const text = answer.steps.map((step) => step.text).join(' ');
  const blamed = scenario.script
    .filter(({ atMs }) => new RegExp(String.raw`(at|since) \{${Math.round(atMs * 1_000)}\}`).test(text))
    .map((action) => action.parameter ?? `${action.do} ${action.target}`);
  return { text, blamed };
}

describe('the load balancer', () => {
  const absorbKill = () => openPlayground('sandbox-balancer').perform(kill('worker-1')).wait(3).flip('health').wait(40);

  it('blames an overload, and not a kill that health checks had absorbed', () => {
    const { text, blamed } = ask(absorbKill().slide('load', 8).wait(10));
    expect(blamed).toEqual(['arrivalRatePerSecond']);
    expect(text).toMatch(/Jobs arrived faster than the workers could finish them/);
  });

  it('blames both if four workers could have carried the load', () => {
    expect(ask(absorbKill().slide('load', 3.5).wait(30)).blamed).toEqual(['crash worker-1', 'arrivalRatePerSecond']);
  });

  it('counts a shared queue’s round trips against the capacity', () => {
    const player = openPlayground('sandbox-uneven').choose('policy', 'shared').wait(1).slide('load', 4).wait(20);
    expect(ask(player).blamed).toEqual(['arrivalRatePerSecond']);
  });

  it('ends an overload when the autoscaler’s workers are ready, and not when it orders them', () => {
    const player = openPlayground('sandbox-overload', 0).flip('scale').wait(1).slide('load', 6);
    const earliestMicros = player.state.viewMicros + 1_000 * Number(player.view.parameters.workerStartMs);
    const [, end] = /piled up until \{(\d+)/.exec(ask(player.wait(11)).text)!;
    expect(Number(end)).toBeGreaterThan(earliestMicros);
  });

  it('blames rejections on the overload', () => {
    const player = absorbKill().flip('limit').wait(1).slide('load', 8).wait(10);
    expect(ask(player).blamed).toEqual(['arrivalRatePerSecond']);
  });

  it('blames a backlog on the overload that left it', () => {
    const { text, blamed } = ask(absorbKill().slide('load', 8).wait(10).slide('load', 2).wait(10));
    expect(blamed).toEqual(['arrivalRatePerSecond']);
    expect(text).toMatch(/piled up until \{60000\d{3}\}/);
  });

  it('blames the queue of a slow worker on its slowdown, and not on an overload that is over', () => {
    const player = openPlayground('sandbox-balancer').slide('load', 6).wait(5).slide('load', 2.5).wait(1);
    expect(ask(player.slide('slow', 3).wait(30)).blamed).toEqual(['slow worker-3']);
  });

  it('does not blame an overload whose backlog has drained', () => {
    const player = openPlayground('sandbox-balancer').slide('load', 6).wait(5).slide('load', 2.5).wait(30);
    expect(ask(player.slide('slow', 3).wait(15)).blamed).toEqual(['slow worker-3']);
  });
});

describe('the queue', () => {
  const absorbKill = () =>
    openPlayground('sandbox-queue')
      .flip('idempotent')
      .choose('visibility', 'released-renewed')
      .perform({ do: 'set', parameter: 'maxAttempts', value: 5 })
      .flip('dlq')
      .wait(1)
      .perform(kill('worker-1'))
      .wait(20);

  it.each([
    ['load', 5, 'arrivalRatePerSecond', /Jobs arrive faster/],
    ['job-time', 4_000, 'processingMs', /A job takes 4 s/],
    ['fails', 0.8, 'failureProbability', /80% chance of failing/],
  ])('blames a backlog on the slider %s, and not on the kill', (slider, value, parameter, mechanism) => {
    const player = absorbKill().slide(slider, value).wait(30);
    expect(readSteps(player, 'open').text).toMatch(mechanism);
    expect(readSteps(player, 'open').text).not.toMatch(/Worker 1 is down/);
    const { text, blamed } = ask(player, WHOLE_RUN);
    expect(blamed).toEqual([parameter]);
    expect(text).toMatch(/\d+ jobs arrived and \d+ got done/);
  });

  it('blames a backlog on the kills that overloaded the other workers', () => {
    const player = absorbKill().perform(kill('worker-2')).wait(1).perform(kill('worker-3')).wait(20);
    expect(readSteps(player, 'open').text).toMatch(/Workers 1, 2 and 3 are down/);
  });

  it('blames a backlog on message loss', () => {
    const player = absorbKill().slide('loss', 0.3).wait(15);
    player.waitFor(() => player.metric('ready') >= 5);
    const { text, blamed } = ask(player, WHOLE_RUN);
    expect(blamed).toEqual([]);
    expect(text).toMatch(/^The network was losing 30%/);
  });

  it('names the fault that took the last worker', () => {
    const player = absorbKill();
    for (const fault of [kill('worker-4'), kill('worker-2'), freeze('worker-3')]) player.perform(fault).wait(10);
    expect(ask(player).text).toMatch(/Worker 3 was frozen at \S+ It was the last/);
  });
});

describe('the database', () => {
  it('blames the job time, and not a pause that is over', () => {
    const player = openPlayground('shared-state')
      .perform(freeze('app-1'))
      .wait(2)
      .perform({ do: 'resume', target: 'app-1' });
    player.wait(20).slide('job-time', 5_000).wait(20);
    player.waitFor(() => player.view.process('app-1')!.state === 'working');
    const heldId = (player.view.process('app-1')!.data as AppData).variables.itemId!;
    expect(ask(player, { kind: 'job', id: heldId + 1 }).blamed).toEqual(['processingMs']);
  });
});

describe('leader election', () => {
  it.each(['worker-2', 'coordinator-1'])('blames a backlog on the slow %s', (target) => {
    const player = openPlayground('leader-election')
      .perform(kill('coordinator-3'))
      .wait(10)
      .perform(slow(target))
      .wait(20);
    player.waitFor(() => player.status !== '');
    const { text } = ask(player);
    expect(text).toContain(`wait for ${target.replace('-', ' ')} (4× slower)`);
    expect(text).not.toMatch(/coordinator 3/i);
  });
});

describe('Raft', () => {
  const [a, b, c, d] = ['server-5', 'server-1', 'server-4', 'server-2'] as const;
  const partition = { do: 'partition', sides: [[b, c], ['rest']] };

  it.each([
    ['the third of four kills', [kill(a), kill(b), kill(c), kill(d)], 'server 4 crashed'],
    ['a freeze between kills', [kill(a), kill(b), freeze(c), kill(d)], 'server 4 was frozen'],
    ['the fourth kill, after a restart', [kill(a), kill(b), restart(a), kill(c), kill(d)], 'server 2 crashed'],
    ['a partition between kills', [kill(a), partition, kill(d)], 'the network split'],
  ])('blames the lost quorum on %s', (_, commands, cause) => {
    const player = openPlayground('replicated-queue');
    for (const command of commands) player.perform(command).wait(1);
    expect(ask(player.wait(10)).text).toContain(`The majority was lost when ${cause}`);
  });

  it('does not blame the third kill once it is repaired', () => {
    const player = openPlayground('replicated-queue');
    for (const command of [kill(a), kill(b), kill(c), kill(d), restart(c)]) player.perform(command).wait(1);
    expect(ask(player).text).toMatch(/Servers 1, 2 and 5 have crashed\. No server can reach a majority\.$/);
  });
});
