import { join } from 'node:path';
import { expect, it } from 'vitest';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { writeLink } from '#engine/simulation/scenarios/link.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { askStory, openLink } from '../runs/forks/support.ts';
import { requestLink } from '../runs/stories/support.ts';
import { getPlayground, openPlayground, SETUP_IDS } from '../support/playground/driver.ts';
import { runCli } from '../support/runCli.ts';
import { draftWithTable } from '../support/storyTable.ts';

const readFailure = async (command: string, link: string, endMs: number) =>
  JSON.parse((await runCli([command, link, '--until-ms', String(Math.floor(endMs)), '--json'])).stdout).failures[0];

const BUTTONS = SETUP_IDS.flatMap((setupId) =>
  getPlayground(setupId)
    .buttons.filter(({ repairParameter }) => repairParameter === undefined)
    .map(({ id }) => [setupId, id] as const),
);

it.each(BUTTONS)('in %s, the story, Why?, `why` and `fixes` agree about %s', async (setupId, buttonId) => {
  const player = openPlayground(setupId, 1);
  // Only an outbox has a relay.
  if (buttonId === 'kill-relay') player.choose('send', 'outbox');
  const request = toStoryRequest(player.wait(2).pressAndWait(buttonId).state.scenario);
  const endMs = microsToMs(request.endMicros);
  const link = writeLink(request.scenario, { viewMs: endMs }, catalogue)!;
  const story = draftWithTable(request);
  const [cure] = story.cures;
  expect(story.failure !== undefined).toBe(story.kind !== 'outage');

  const asked = askStory(openLink(link));
  expect(asked).toMatchObject({ failure: story.failure, why: story.why, help: story.help });
  expect(asked.cures[0]).toEqual(cure);

  for (const command of ['why', 'fixes']) {
    const { id, cause, explanation, fixes } = await readFailure(command, link, endMs);
    const why = story.failure ? explanation : cause;
    expect([id, why, fixes[0]?.id]).toEqual([story.failure?.id ?? null, story.why, cure?.fixId]);
    if (cure === undefined) continue;
    // A fix's link is the replay that gave its figure.
    const fixed = requestLink(fixes[0].link).scenario;
    const replayed = draftWithTable({ scenario: fixed, endMicros: request.endMicros, outcomeId: story.outcomeId });
    expect(replayed.outcomeId === story.outcomeId ? replayed.rows[0]!.amount : 0).toBe(cure.amount);
    expect(fixes[0].effect).toContain(cure.amount === 0 ? `(was ${story.rows[0]!.figure})` : cure.figure);
  }
});

it('gives health checks the values of the playground’s control', async () => {
  const { fixes } = await readFailure('fixes', '#/story?s=sandbox-uneven&r=7&do=crash:worker-2@9000&e=7', 29_000);
  expect(fixes[0]).toMatchObject({ id: 'health-checks', set: { healthCheckMs: 1_000 } });
  expect(Object.keys(fixes[0].set)).toEqual(['healthCheckMs']);
});

it('measures an outage that lasts up to the story’s end, and not up to the backlog’s last rise', async () => {
  const { cause } = await readFailure('why', '#/story?s=sandbox-database&r=7&do=crash:database@9000&e=7', 25_000);
  expect(cause).toContain('16 s');
});

it.each([
  ['story', [], 7],
  ['story', ['--until-ms', '60s'], 35],
  ['play', [], 35],
])('runs a #/%s link with the options %j until it has %i dead letters', async (route, options, count) => {
  const link = `#/${route}?s=sandbox-retries&r=3&do=set:failureProbability=0.8@7000&t=20000&e=7`;
  const { stdout } = await runCli(['run', link, ...options]);
  expect(JSON.parse(stdout).measures.deadLettered).toBe(count);
});

it('prints the table of fixes, but adds no field to the JSON', async () => {
  const args = ['fixes', join(import.meta.dirname, '../runs/stories/invoices.json')];
  expect((await runCli(args)).stdout).toMatch(/ 302 +68 +12 +497$/m);
  expect(Object.keys(JSON.parse((await runCli([...args, '--json'])).stdout))).toEqual(['failures']);
});
