import { expect, test } from 'vitest';
import { formatAnswer } from '#engine/narration/why.ts';
import { explain } from '#runs/analysis/explain.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { openFirstSide } from '../../support/openLink.ts';

function askAboutBacklog(link: string, untilMs: number): string {
  const scenario = { ...openFirstSide(link), untilMs };
  const atMicros = untilMs * 1_000;
  const meter = { kind: 'backlog', metricId: undefined, hasFlow: true, sinceMicros: atMicros - 10_000_000 } as const;
  const question = { about: { kind: 'run' }, atMicros, knownMicros: atMicros, meter } as const;
  const [answer] = explain(scenario, getWorld(scenario.world)!, question);
  return formatAnswer(answer!).join(' ');
}

test.each([
  ['sandbox-retries&r=3&do=crash:worker-1@8000,crash:worker-2@9000', 15_000, /Workers 1 and 2 are down\.$/],
  ['sandbox-retries&r=3&do=set:processingMs=5000@8000', 22_000, /A job takes 5 s, so the workers can’t keep up/],
  ['sandbox-retries&r=3&do=outage@9000', 19_000, /photo store has been down.* dead-letter queue/],
  ['sandbox-outbox&r=7&do=crash:broker@8000', 20_000, /not saved yet.* The web app waits for the queue/],
  ['sandbox-outbox&r=7&do=set:processingMs=6000@8000,set:inbox=true@22000', 38_000, /removed job 4 from the inbox/],
  ['sandbox-outbox&r=7&do=pause:database;forMs=8000@9000', 20_000, /The database was frozen at 9 s/],
  ['sandbox-counter&r=7&do=set:apps=2@6000,pause:app-1@9700', 17_000, /App 1 is frozen\. App 1 still holds a row lock/],
])('the backlog of %s is explained by its cause', (link, untilMs, cause) => {
  expect(askAboutBacklog(link, untilMs)).toMatch(cause);
});
