import { describe, expect, it } from 'vitest';
import { type Answer, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Parameters, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { RecordedRule } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { catalogue } from '#worlds/raft/play.ts';
import { loadCase } from '../../../support/fixes.ts';

const world = catalogue.worlds[0]!;

/** A run and its explanations. `known` is how far the run has been simulated when the question is asked. */
function createRun(
  id: string,
  { set = {}, ...change }: { seed?: number; untilMs?: number; set?: Parameters; rule?: RecordedRule } = {},
) {
  const preset = catalogue.presets.find((one) => one.preset === id)!;
  const scenario = { ...preset, ...change, parameters: { ...preset.parameters, ...set } };
  const { entries, broken } = recordRunCached(scenario, world);
  const why = (about: WhySubject, atMs: number, knownMs = atMs) => {
    const question = { about, atMicros: msToMicros(atMs), knownMicros: msToMicros(knownMs) };
    const answer: Answer = explain(scenario, world, question).next().value;
    return { answer, text: formatAnswer(answer).join(' '), rests: restsOn(answer, entries) };
  };
  const first = (kind: string, where: (one: TraceEntry) => boolean = () => true) =>
    entries.find((one) => one.kind === kind && where(one))!;
  return {
    untilMs: scenario.untilMs,
    broken,
    first,
    why,
    atTheEnd: (about: WhySubject) => why(about, scenario.untilMs),
  };
}

const restsOn = ({ steps }: Answer, entries: readonly TraceEntry[]): readonly TraceEntry[] =>
  steps.flatMap(({ entryIds }) => entryIds.map((id) => entries.find((one) => one.id === id)!));

const messages = (rests: readonly TraceEntry[], kind: string) =>
  rests.filter((one) => one.kind === 'messageSent' && (one.data.message as { kind: string }).kind === kind);

describe('why nobody leads', () => {
  const crash = createRun('kill-the-leader-scripted');

  it('during the gap, cites the crash and no later events', () => {
    const { text, rests } = crash.why({ kind: 'noLeader' }, 800);
    expect(text).toContain('Server 1, the leader, crashed at 0.7 s');
    expect(rests).toEqual([crash.first('crashed')]);
  });

  it('afterwards, shows the silence, the server that timed out first, and the votes that counted', () => {
    const { answer, text, rests } = crash.why({ kind: 'noLeader' }, 800, crash.untilMs);
    const elected = crash.first('leaderElected', ({ data }) => data.term === 2);
    const asked = crash.first('electionStarted', ({ data }) => data.term === 2);
    expect(asked.address).toBe(elected.address);
    expect(text).toContain('After an election timeout, server 4 was elected at 0.902 s');
    expect(rests).toEqual(expect.arrayContaining([crash.first('crashed'), asked, elected]));
    const [heartbeat] = messages(rests, 'appendEntries');
    expect(heartbeat).toMatchObject({ address: 'server-1', data: { to: elected.address } });
    const silence = answer.steps.find((step) => step.silence !== undefined)!.silence!;
    expect(silence).toMatchObject({ address: elected.address, untilMicros: asked.atMicros });
    expect(silence.sinceMicros).toBeGreaterThan(heartbeat!.atMicros);
    // Its own vote is the third of five.
    expect(messages(rests, 'requestVote')).toHaveLength(2);
    expect(messages(rests, 'requestVoteReply').map(({ data }) => data.to)).toEqual([elected.address, elected.address]);
  });

  it('explains the cost of equal timeouts', () => {
    const run = createRun('split-vote');
    const { text } = run.why({ kind: 'noLeader' }, 1_000, run.untilMs);
    expect(text).toMatch(/servers 2, 3, 4 and 5 had equal timeouts and split the vote/i);
  });

  it('finds the server that came back with a newer term', () => {
    const { text } = createRun('disruptive').why({ kind: 'noLeader' }, 1_300, 2_000);
    expect(text).toContain('The higher term deposed server 1, a healthy leader');
    expect(text).toContain('Server 5 was cut off at 0.3 s and started term 4');
  });

  it('follows a needless election to the return that deposes the leader', () => {
    const scenario = loadCase('reports/pre-vote-steps');
    const atMicros = msToMicros(scenario.untilMs);
    const question = { about: { kind: 'promise', id: 'leaderUndisturbed' }, atMicros, knownMicros: atMicros } as const;
    const text = formatAnswer(explain(scenario, world, question).next().value).join(' ');
    expect(text).toMatch(/Server 3 reached server 1 at 18\.\d s, and its term \d deposed/);
    expect(text).not.toContain('3.13');
  });

  it('doesn’t call a leader healthy if its disk hangs', () => {
    const { text } = createRun('disk-hangs-no-heartbeats').why({ kind: 'noLeader' }, 940, 2_000);
    expect(text).toContain('The higher term deposed server 1, the leader');
  });

  it('names the crash that lost the majority, and when it was back', () => {
    const run = createRun('kill-two-kill-three');
    expect(run.why({ kind: 'noLeader' }, 1_000).text).toContain('The majority was lost when server 4 crashed');
    expect(run.why({ kind: 'noLeader' }, 1_000, run.untilMs).text).toContain('had a majority again at 1.12 s');
  });
});

describe('what a process waits for', () => {
  const crash = createRun('kill-the-leader-scripted');

  it('a server: the next heartbeat, or one that can’t come', () => {
    const before = crash.why({ kind: 'address', id: 'server-2' }, 650).text;
    expect(before).toContain('waits for a heartbeat from server 1');
    expect(before).not.toContain('crashed');
    const after = crash.why({ kind: 'address', id: 'server-2' }, 800).text;
    expect(after).toContain('waits for a heartbeat from server 1');
    expect(after).toContain('Server 1 crashed at 0.7 s');
  });

  it('a client: an answer from a server that had crashed', () => {
    const { text } = crash.why({ kind: 'address', id: 'client-1' }, 850);
    expect(text).toContain('wants job 11 in the queue');
    expect(text).toContain('Server 1 crashed at 0.7 s');
    expect(text).toContain('never reached server 1');
  });

  it('a client and its leader: a majority', () => {
    const split = createRun('minority-writes');
    for (const id of ['client-1', 'server-1']) {
      const { text } = split.why({ kind: 'address', id }, 1_100);
      expect(text).toContain('Without a majority, server 1 can’t commit');
      expect(text).toContain('The network split at 0.65 s');
    }
  });
});

describe('why a server deletes entries', () => {
  const deletion = (id: string) => {
    const run = createRun(id);
    return run.atTheEnd({ kind: 'entry', id: run.first('entriesDiscarded').id }).text;
  };

  it('a minority had them', () => {
    const text = deletion('minority-writes');
    expect(text).toMatch(/Server 1 wrote x = 1 .* no majority copied it/);
    expect(text).toContain('server 2, the new leader');
  });

  it('a majority had them, but not in their own term', () => {
    expect(deletion('figure-8-with-the-rule')).toContain('only after its term was over');
  });
});

describe('why an invariant is violated', () => {
  it('a read from a leader that was replaced', () => {
    const { text } = createRun('stale-read').atTheEnd({ kind: 'promise', id: 'linearizable' });
    expect(text).toContain('Server 1, without a quorum since 0.65 s');
    expect(text).toContain('server 2 was elected, and x = 2 was written there');
  });

  it('a lost reply', () => {
    const run = createRun('lost-reply');
    const { text, rests } = run.atTheEnd({ kind: 'promise', id: 'eachJobTakesEffectOnce' });
    expect(text).toContain('A message from server 1 to client 1 was dropped');
    expect(text).toContain('retried, so job 2 was queued twice');
    expect(rests).toContainEqual(run.first('messageDropped', ({ data }) => data.reason === 'byHand'));
  });

  const CHAOS = { id: 'chaos-raft', untilMs: 3_500 } as const;
  type Row = {
    readonly rule: string;
    readonly promise: string;
    readonly id: string;
    readonly untilMs?: number;
    readonly seed?: number;
    readonly mix?: Parameters;
  };
  const noPreVote = { preVote: false, leaderStickiness: false, faultIntervalMs: 60 };

  /**
   * Each Raft rule, a run with it switched off, and the invariant that is violated
   * (`src/worlds/raft/README.md`).
   */
  it.each<Row>([
    { rule: 'commitsOwnTermOnly', promise: 'committedNeverRewritten', id: 'figure-8' },
    { rule: 'changesAfterOwnCommit', promise: 'leaderCompleteness', id: 'membership' },
    { rule: 'answersAfterSync', promise: 'diskReturnsWhatWasAcknowledged', ...CHAOS, seed: 1 },
    { rule: 'checksLogUpToDate', promise: 'leaderCompleteness', ...CHAOS, seed: 7 },
    { rule: 'refusesStaleTerm', promise: 'committedNeverRewritten', ...CHAOS, seed: 11 },
    { rule: 'replicatesSessions', promise: 'exactlyOnceInSession', ...CHAOS, seed: 1 },
    { rule: 'voteSurvivesRestart', promise: 'oneVotePerTerm', ...CHAOS, seed: 1, mix: noPreVote },
  ])('without $rule, names the consequence', ({ rule, promise, id, mix, ...change }) => {
    const run = createRun(id, { ...change, set: { ...mix, [rule]: false } });
    expect(run.broken.map((one) => one.id)).toContain(promise);
    const { answer } = run.atTheEnd({ kind: 'promise', id: promise });
    expect(answer.steps).toHaveLength(2);
  });
});

describe('with a custom rule', () => {
  const always = (name: string, decision: boolean) =>
    createRun('split-vote', { rule: { name, decisions: Array.from({ length: 1_000 }, () => decision) } });

  it('a vote is given or refused because of that rule, not because of the logs', () => {
    const yes = always('grantVote', true);
    const vote = yes.first('voteGranted');
    expect(yes.atTheEnd({ kind: 'entry', id: vote.id }).text).toContain('The rule said yes');
    const no = always('grantVote', false);
    const refusal = no.first('messageSent', ({ data }) => (data.message as { granted?: boolean }).granted === false);
    expect(no.atTheEnd({ kind: 'entry', id: refusal.id }).text).toContain('The rule said no');
  });

  it('a vote is attributed to a person if participants play the servers', () => {
    const run = createRun('two-elections', {
      rule: { name: 'castVote', decisions: Array.from({ length: 20 }, () => true) },
    });
    const vote = run.first('voteGranted');
    expect(run.atTheEnd({ kind: 'entry', id: vote.id }).text).toContain('The person who answers for server 2 said yes');
  });

  it('a client waits for that rule, not for a majority', () => {
    const never = always('isCommitted', false);
    expect(never.why({ kind: 'address', id: 'client-1' }, 200).text).toContain(
      'The rule has not called the request committed',
    );
  });
});
