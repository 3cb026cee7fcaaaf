import { expect, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { ElectionReader } from '#worlds/raft/explanations/electionCard/electionReader.ts';
import type { RaftTraceEntry, RaftView } from '#worlds/raft/model/types.ts';
import { world } from '#worlds/raft/world.ts';
import { getPlaygroundPreset } from '../../../support/playground/driver.ts';

/** Freezes a follower of a healthy cluster, kills the leader, and runs until the first election has ended. */
function electWithFrozenVoter() {
  let reader: ElectionReader | undefined;
  let isWatching = false;
  const run = startRun(getPlaygroundPreset('sandbox-raft'), world, {
    onEntry(anyEntry, anyView) {
      const [entry, view] = [anyEntry as RaftTraceEntry, anyView as RaftView];
      if (reader) reader.add(entry, view, entry.id);
      else if (isWatching && entry.kind === 'electionStarted')
        reader = new ElectionReader(entry, view, entry.id, false);
    },
  });
  const perform = (command: Command) => {
    run.schedule({ atMicros: run.nowMicros + 1, command });
    run.runUntil(run.nowMicros + 1);
  };
  run.runUntil(1_000_000);
  const voter = run.view.addresses().find((address) => run.view.process(address)!.state === 'follower')!;
  isWatching = true;
  perform({ do: 'pause', target: voter });
  perform({ do: 'crash', target: 'leader' });
  while (!reader?.hasEnded) run.step();
  const readLine = () => reader!.election.lines.find((line) => line.voter === voter)!;
  return { run, voter, perform, readLine };
}

test('a frozen voter is shown as frozen, and its reply as late once it has woken', () => {
  const { run, voter, perform, readLine } = electWithFrozenVoter();
  expect(readLine().kind).toBe('frozen');
  perform({ do: 'resume', target: voter });
  run.runUntil(run.nowMicros + 100_000);
  expect(readLine().kind).toBe('replyLate');
});
