import { expect, test } from 'vitest';
import { formatFact } from '#engine/narration/formatFact.ts';
import { buildScene, layoutScene } from '#engine/scene/buildScene.ts';
import { readProcess } from '#runs/playback/processReport.ts';
import { readStep } from '#runs/playback/steps.ts';
import { cardLoaders } from '#worlds/registry/cards.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { openSession } from '../../support/librarySession.ts';
import { stages } from '../../support/stages.ts';
import { getTexts, LAPTOP } from './support.ts';

/** The picture draws only what these processes hold, and labels that. */
const CONTENTS: Readonly<Record<string, RegExp>> = {
  'Dead-letter queue': /dead letter/,
  Scheduler: /pending/,
  'Result store': /done/,
  'Lease store': /lease/,
};

/** These scenarios draw a tally or a prompt in place of the process. */
const UNNAMED: Readonly<Record<string, string>> = {
  'your-queue': 'Album',
  'be-the-dispatcher': 'Load balancer',
  'pending-pod': 'Clients',
};

/** The picture says what a process does, where its card has a noun or a participle. */
const ACTIVITIES: Readonly<Record<string, RegExp>> = {
  'coordinator standby': /standby/,
  'coordinator candidate': /candidate/,
  'coordinator leader': /leads/,
  'coordinator stepped down': /stepped down/,
  'server leader': /leads/,
  'server candidate': /vote/,
  'worker draining': /draining/,
};

test.for(catalogue.presets)('the picture and the cards of $preset use the same names', async (scenario) => {
  const session = openSession(scenario);
  const stage = stages[scenario.world]!;
  const { processNotes: notes } = await cardLoaders[scenario.world as keyof typeof cardLoaders]();
  for (const micros of [3_000, 1_500_000, 6_000_000]) {
    session.getState().seek(micros);
    const { world, frame, isPlayground } = session.getState();
    const { view, atMicros: nowMicros } = frame;
    const options = {
      terms: world.terms,
      isPlayground,
      script: scenario.script,
      drops: [],
      fold: frame.fold.bind(frame),
    };
    const { nodes } = buildScene(stage, layoutScene(stage, view, options, LAPTOP), view, nowMicros, options);
    for (const { address, name, marks } of nodes) {
      const report = readProcess({ world, scenario, view, nowMicros, notes }, address);
      if (report === undefined) continue;
      const { title, state } = report;
      expect(name).toBe(title);
      // A name may wrap.
      const drawn = getTexts(marks).join(' ').toLowerCase();
      // The smallest shapes have no words.
      if (!/[a-z]/.test(drawn) || UNNAMED[scenario.preset!] === title) continue;
      const [, noun, number] = /^(.*?)(?: (\d+))?$/.exec(title.toLowerCase())!;
      expect(drawn, title).toMatch(CONTENTS[title] ?? new RegExp(number ? `${noun}|${noun![0]}${number}` : noun!));
      const activity = ACTIVITIES[`${noun} ${state}`];
      if (activity) expect(drawn, title).toMatch(activity);
    }
  }
});

test('a step names a coordinator’s states as the picture does', async () => {
  const session = openSession('sandbox-leader');
  const { stepRules } = await cardLoaders['leader-election']();
  session.getState().seek(1_000_000);
  const states = Array.from({ length: session.getState().frame.eventCount }, (_, index) =>
    readStep(session, stepRules, index + 1),
  )
    .filter(({ address }) => address?.startsWith('coordinator'))
    .flatMap(({ facts }) => facts.flatMap(({ label, before, after }) => (label === 'State' ? [before, after] : [])));
  expect(new Set(states)).toEqual(new Set(['standby', 'candidate', 'leader']));
});

test('a fact abbreviates a name only if the picture does', () => {
  const { world } = openSession('sandbox-leader').getState();
  expect(['coordinator-2', 'producer-1'].map((address) => formatFact(world, address))).toEqual(['C2', 'producer 1']);
});
