import { beforeAll, expect, it } from 'vitest';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { readOption } from '#engine/simulation/scenarios/fixRows.ts';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getViewKeys } from '#page/state/viewLink.ts';
import { takeSample } from '#runs/playback/scoreboard.ts';
import { listActions } from '#runs/stories/actions.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPlayground, openPlayground, type PlaygroundDriver, SETUP_IDS } from '../../support/playground/driver.ts';
import { requestRandomRun } from '../stories/support.ts';
import { askStory, getRun, openLink, readCounterfactual } from './support.ts';

beforeAll(() => Promise.all(WORLD_IDS.map((id) => loadCatalogue(id))));

const README_RUN = '#/play?s=sandbox-uneven&r=7&do=crash:worker-2@5000&t=25000&e=7';
const SLOW_NETWORK = '#/play?s=sandbox-raft&r=7&do=set:linkMs=120@950&t=3000&e=7';
const LATE_FIX =
  '#/play?s=sandbox-overload&r=921&do=set:workers=3@10000.001,pause:dispatcher;forMs=4000@22000.002&t=36000&e=7';

const readMeters = ({ playground }: PlaygroundDriver, { values }: { values: ReadonlyMap<string, number> }) =>
  playground.outcomes.map(({ label }) => [label, values.get(label)]);

/** Presses each *Try it*, and reopens the run from its link. */
function tryEach(link: string) {
  const asked = openLink(link);
  const { world, viewMicros } = asked.state;
  const before = readMeters(
    asked,
    takeSample(world, asked.playground.outcomes, asked.session.history().peek(viewMicros)),
  );
  // *Why?* offers other fixes at each meter.
  const cures = [undefined, ...askStory(asked).harms.map(({ outcomeId }) => outcomeId)].flatMap(
    (id) => askStory(asked, id).cures,
  );
  return [...new Map(cures.map((cure) => [cure.fixId, cure])).values()].flatMap(({ run, fixId }) => {
    if (run.parameters) return [];
    const player = openLink(link);
    player.state.tryScript(run.script, run.fixMicros, viewMicros);
    const { state } = player;
    const reloaded = openLink(
      writeLink(state.scenario, { ...getViewKeys(state), viewMs: microsToMs(viewMicros) }, catalogue),
    );
    return { fixId, before, reloaded };
  });
}

function checkDashedRuns(link: string): number {
  const tries = tryEach(link);
  for (const { fixId, before, reloaded } of tries) {
    const dashed = readCounterfactual(reloaded)!;
    if (dashed.end === undefined)
      expect(readMeters(reloaded, dashed.counterfactualSamples.at(-1)!), `${fixId} in ${link}`).toEqual(before);
  }
  return tries.length;
}

it.each([README_RUN, LATE_FIX])('in %s, the dashed run of each “Try it” is the run before the press', (link) => {
  expect(checkDashedRuns(link)).toBeGreaterThan(1);
});

it.each(SETUP_IDS)('so it is in %s, after each button and after random actions', (id) => {
  const pressed = getPlayground(id)
    .buttons.filter((button) => button.repairParameter === undefined && button.id !== 'kill-relay')
    .map((button) => toStoryRequest(openPlayground(id, 1).wait(2).pressAndWait(button.id).state.scenario));
  const random = [1, 2, 3, 4].map((seed) => requestRandomRun(id, seed, seed, 4));
  const links = [...pressed, ...random].map(({ scenario, endMicros }) =>
    writeLink(scenario, { viewMs: microsToMs(endMicros) }, catalogue),
  );
  // A killed leader needs no fix.
  const counts = [...links, ...(id === 'sandbox-raft' ? [SLOW_NETWORK] : [])].map(checkDashedRuns);
  expect(Math.max(...counts)).toBeGreaterThan(0);
});

it('a fix of several settings is one action, and switches its control on', () => {
  const { reloaded } = tryEach(README_RUN).find(({ fixId }) => fixId === 'health-checks-and-retries')!;
  const row = reloaded.playground.fixes.find(({ id }) => id === 'health')!;
  expect(readOption(row, reloaded.state.frame.view.parameters)?.id).toBe('on');
  expect(listActions({ ...getRun(reloaded), tried: undefined }).map(({ kind }) => kind)).toEqual(['fix', 'fault']);
});

it.each(['was=workers:3@9000', 'tried=1&was=workers', 'tried=1&was=workers:9999@9000'])(
  'refuses the link keys %s',
  (keys) => {
    expect(readLink(`#/play?s=sandbox-overload&do=set:workers=5@1&${keys}&e=7`, catalogue)).toMatchObject({
      problem: { where: 'was' },
    });
  },
);
