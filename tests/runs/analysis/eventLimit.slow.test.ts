import { describe, expect, test, vi } from 'vitest';
import { main } from '#cli/main.ts';
import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { narrateWithinLimit } from '#runs/analysis/narrate.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { findViolation } from '#runs/analysis/violations.ts';
import { type AnalysisResponse, createWorkerHandler } from '#runs/analysis/worker.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';

// The real limits take minutes to reach.
vi.mock(import('#engine/simulation/scenarios/eventLimit.ts'), async (importOriginal) => ({
  ...(await importOriginal()),
  ...({ MAX_EVENTS: 5_000, MAX_PLAYED_EVENTS: 2_000, MAX_ANALYSED_EVENTS: 1_000, MAX_CAPTIONED_EVENTS: 900 } as object),
}));

const getWorld = (id: string) => catalogue.worlds.find((world) => world.id === id);

function openDay(id: string) {
  const link = readLink(`#/play?s=${id}&until=86400000`, catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  return { scenario: link.value.scenario, world: getWorld(link.value.scenario.world)! };
}

const { scenario, world } = openDay('kill-the-leader');

test('a run may have exactly as many events as its limit', () => {
  const short = { ...scenario, untilMs: 1_000 };
  const { events } = runScenario(short, world);
  expect(runScenario(short, world, { maxEvents: events }).events).toBe(events);
  expect(() => runScenario(short, world, { maxEvents: events - 1 })).toThrow(EventLimitError);
});

async function runCommand(command: string, until: string) {
  let error = '';
  const status = await main([...command.split(' '), 'kill-the-leader-scripted', '--until-ms', until], {
    createWorker: () => createLocalWorker(getWorld),
    stdout: { write: () => true, once: () => {} },
    stderr: {
      write(text) {
        error += text;
        return true;
      },
      once: () => {},
    },
  });
  return { status, error };
}

describe.each(['30s', '1h', '3600001', '1d'])('Raft until %s', (until) => {
  test.each([
    ['run', '5,000'],
    ['tell', '5,000'],
    ['sweep', '5,000'],
    ['tell --short', '1,000'],
    ['why --about server-1', '1,000'],
    ['fixes', '1,000'],
    ['weak', '1,000'],
  ])('stops `%s` at its limit, and suggests a duration that fits', async (command, limit) => {
    const { status, error } = await runCommand(command, until);
    expect(status).toBe(2);
    expect(error).toMatch(new RegExp(`^This run reaches the limit of ${limit} events at [\\d.]+ s\\..*\\n$`));
    const [, shorter] = /--until-ms (\w+)/.exec(error)!;
    // A fault adds events, so a trial of `weak` may still be too long.
    if (command !== 'weak') expect((await runCommand(command, shorter!)).error).not.toContain('limit');
  });
});

test('a question about a late moment suggests an earlier one', async () => {
  const { error } = await runCommand('why --about server-1 --at 20s', '1h');
  const [earlier] = /--at \w+/.exec(error)!;
  expect(await runCommand(`why --about server-1 ${earlier}`, '1h')).toEqual({ status: 0, error: '' });
});

test('a search for a violation has the limit in a short run too', () => {
  expect(() => findViolation({ ...scenario, untilMs: 4_000 }, world, 'electionSafety')).toThrow(EventLimitError);
});

describe('a day of Raft', () => {
  test('pauses on the page with a notice, and can be rewound', () => {
    const session = createSession({ world, scenario, now: () => 0 });
    session.getState().seek(86_400_000_000);
    expect(session.getState().notice).toMatch(/^This run reaches the limit of 2,000 events at /);
    expect(session.getState().frame.eventCount).toBeGreaterThan(1_900);
    session.getState().seek(1_000_000);
    expect(session.getState().viewMicros).toBe(1_000_000);
  });

  test('refuses a question to the worker with the limit', () => {
    const responses: AnalysisResponse[] = [];
    const question = { about: { kind: 'noLeader' }, atMicros: 0, knownMicros: 86_400_000_000 } as const;
    createWorkerHandler(getWorld, (response) => responses.push(response))({
      kind: 'explain',
      scenario,
      question,
      side: 'first',
      id: 7,
    });
    expect(responses).toMatchObject([{ kind: 'tooLong', id: 7, limit: { maxEvents: 1_000 } }]);
  });

  test('has captions up to the limit, and a last one that says so', () => {
    const { captions } = narrateWithinLimit(scenario, world, { speed: scenario.speed, isAuto: true });
    expect(captions.length).toBeGreaterThan(1);
    expect(captions.at(-1)).toMatchObject({ text: 'This run is too long for more captions.', untilMs: 86_400_000 });
    expect(captions.at(-2)!.untilMs).toBeLessThanOrEqual(captions.at(-1)!.atMs);
  });
});
