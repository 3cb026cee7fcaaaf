import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Address, Command } from '#engine/simulation/kernel/types.ts';
import {
  arbitraryFraction,
  type GeneratedScenario,
  lawOptions,
  runGenerated,
  startGenerated,
} from '../support/generatedScenario.ts';
import { type ExtraDraw, GOSSIP_PARAMETERS, gossipWorld } from '../support/gossip.ts';
import { gossipScenarios } from '../support/gossipScenarios.ts';
import { eachStep, LAWS } from '../support/laws.ts';

const choices = fc.array(arbitraryFraction, { minLength: 1, maxLength: 6 });

describe('kernel properties in generated gossip scenarios', () => {
  for (const [n, [title, law]] of LAWS.entries())
    it(title, async () => {
      await fc.assert(fc.property(gossipScenarios, choices, law), lawOptions(60, n));
    });

  it('different seeds give different runs', () => {
    const hashes = Array.from({ length: 200 }, (_, seed) => {
      const world = gossipWorld();
      return runGenerated({ world, parameters: GOSSIP_PARAMETERS, seed, script: [], untilMicros: 50_000 }).hash;
    });
    expect(new Set(hashes).size).toBe(200);
  });
});

/**
 * All random draws of a run, by stream. A link's draws are inferred from each message's loss or the delays of its
 * copies.
 */
function collectDraws(scenario: GeneratedScenario, extra: ExtraDraw | undefined) {
  const streams = new Map<string, unknown[]>();
  const add = (stream: string, value: unknown) => {
    const draws = streams.get(stream);
    if (draws === undefined) streams.set(stream, [value]);
    else draws.push(value);
  };
  const world = gossipWorld(extra, (address, purpose, value) => add(`${address} ${purpose}`, value));
  const fates = new Map<number, { stream: string; fate: unknown }>();
  const simulation = startGenerated(
    { ...scenario, world },
    {
      onEntry({ id, kind, address, data }) {
        if (kind === 'messageSent') {
          const { kind: messageKind, key } = data.message as { kind: string; key?: string };
          fates.set(id, { stream: `${address}>${data.to as Address} ${messageKind} ${key ?? ''}`, fate: [] });
        }
        const sent = fates.get(data.messageId as number);
        if (
          kind === 'messageDropped' &&
          sent !== undefined &&
          ['lost', 'partitioned', 'cut'].includes(data.reason as string)
        )
          sent.fate = data.reason;
      },
    },
  );
  eachStep(simulation, scenario.untilMicros, () => {
    if (fates.size === 0) return;
    for (const { id, sentMicros, dueMicros } of simulation.view.inFlight()) {
      const sent = fates.get(id);
      if (sent !== undefined) (sent.fate as number[]).push(dueMicros - sentMicros);
    }
    for (const { stream, fate } of fates.values()) add(stream, fate);
    fates.clear();
  });
  return streams;
}

describe('random streams', () => {
  // Leave out commands that change the network or a message's timing: they would look like a different draw.
  const stableNetworkScenarios = gossipScenarios.map((scenario) => ({
    ...scenario,
    parameters: { ...scenario.parameters, latency: 'exponential', lossProbability: 0.2, latencyMeanMs: 10 },
    script: scenario.script.filter(({ command }) => !['set', 'delay', 'drop', 'slowLink'].includes(command.do)),
  }));
  const extraDraw = fc.record({
    of: fc.integer({ min: 1, max: 3 }).map((n) => `node-${n}`),
    purpose: fc.constantFrom('jitter', 'victim', 'labour', 'idle thoughts'),
  });

  it('an extra draw in one process does not affect any other process, link or fate stream', async () => {
    let compared = 0;
    await fc.assert(
      fc.property(stableNetworkScenarios, extraDraw, (scenario, extra) => {
        const before = collectDraws(scenario, undefined);
        const after = collectDraws(scenario, extra);
        for (const [stream, drawn] of before) {
          if (stream === `${extra.of} ${extra.purpose}`) continue;
          const now = after.get(stream) ?? [];
          for (let i = 0; i < Math.min(drawn.length, now.length); i++) {
            const rules = ['partitioned', 'cut'];
            // A cut drops the message regardless of the draw.
            if (rules.includes(drawn[i] as string) || rules.includes(now[i] as string)) continue;
            if (JSON.stringify(now[i]) !== JSON.stringify(drawn[i]))
              expect([stream, i, now[i]]).toEqual([stream, i, drawn[i]]);
            compared++;
          }
        }
      }),
      lawOptions(60),
    );
    expect(compared).toBeGreaterThan(50 * lawOptions(60).numRuns);
  });

  it('an unused draw from a separate stream does not change the run', async () => {
    await fc.assert(
      fc.property(gossipScenarios, (scenario) => {
        const world = gossipWorld({ of: 'node-2', purpose: 'idle thoughts' });
        expect(runGenerated({ ...scenario, world }).hash).toBe(runGenerated(scenario).hash);
      }),
      lawOptions(40),
    );
  });
});

/** The key under which a command is counted. Targeting a message by id and by filter count separately. */
function getCommandKey({ do: verb, message }: Command): string {
  const isNext = (verb === 'drop' || verb === 'delay') && message === undefined;
  return `commandGiven ${verb}${isNext ? ' next' : ''}`;
}

describe('the generated scenarios', () => {
  it('cover every command and every kind of entry at least 50 times', async () => {
    const counts = new Map<string, number>();
    for (const scenario of await fc.sample(gossipScenarios, { numRuns: 400 })) {
      for (const { kind, data, causeId } of runGenerated(scenario).entries) {
        const names = [kind];
        if (kind === 'messageDropped') names.push(`${kind} ${data.reason as string}`);
        if (data.rule !== undefined && kind === 'messageDelayed') names.push('messageDelayed because awaited');
        if (data.rule !== undefined && data.reason === 'byHand') names.push('messageDropped because awaited');
        if (kind === 'commandGiven') names.push(getCommandKey(data.command as Command));
        if (kind === 'resumed' && (data.waited as number) > 1) names.push('resumed to several');
        if (kind === 'started' && causeId !== 0) names.push('started later');
        for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
      }
    }
    const expected = [
      ...'started,started later,restarted,stateEntered,messageSent,messageDelivered,messageDuplicated'.split(','),
      ...'messageDelayed,timerFired,diskSynced,diskSyncHeard,crashed,paused,resumed,resumed to several'.split(','),
      ...'skewed,slowed,diskWiped,parameterChanged,parameterHeard,commanded,commandMissed'.split(','),
      ...'leaveRequested,left,partitioned,healed,linkCut,linkSlowed,linkMended,messageAwaited,messageNotAwaited'.split(
        ',',
      ),
      ...'messageDropped because awaited,messageDelayed because awaited'.split(','),
      ...'lost,recipientDown,noSuchRecipient,partitioned,cut,cutWhileInFlight,byHand'
        .split(',')
        .map((reason) => `messageDropped ${reason}`),
      ...'crash,restart,wipeDisk,pause,resume,skew,slow,partition,heal,cut,slowLink,mend,set,drop,drop next,delay,delay next,nudge'
        .split(',')
        .map((verb) => `commandGiven ${verb}`),
    ];
    const rare = expected
      .filter((name) => (counts.get(name) ?? 0) < 50)
      .map((name) => `${name}: ${counts.get(name) ?? 0}`);
    expect(rare).toEqual([]);
  });
});
