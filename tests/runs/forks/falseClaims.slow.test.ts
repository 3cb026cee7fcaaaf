import { expect, it } from 'vitest';
import { selectEffect } from '#runs/forks/effect.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { openLink, readCounterfactual } from './support.ts';

const open = (preset: string, seed: number, fault: string, atMs: number) =>
  openLink(`#/play?s=sandbox-${preset}&r=${seed}&do=${fault}@${atMs}&t=${atMs}&e=6`);

/** Faults, and the switches or “row:option” pairs that do nothing against them. Their irrelevance is model-labelled. */
const IRRELEVANT = [
  ['queue', 'set:failureProbability=0.3', ['idempotent', 'visibility:released-renewed', 'workers']],
  ['queue', 'set:arrivalRatePerSecond=4', ['retry:backoff', 'dlq', 'idempotent', 'visibility:released-renewed']],
  ['retries', 'set:failureProbability=0.3', ['idempotent', 'visibility:long']],
  ['uneven', 'set:brokenWorkers=2', ['health']],
  ['overload', 'set:arrivalRatePerSecond=6', ['budget']],
  ['balancer', 'set:brokenWorkers=2', ['limit']],
  ['balancer', 'set:arrivalRatePerSecond=6', ['breaker:errors-only']],
  ['leader', 'crash:leader', ['step-down', 'fencing']],
  ['raft', 'crash:leader', ['check-quorum']],
  ['raft', 'set:messageLossProbability=0.1', ['check-quorum', 'pre-vote']],
  ['stream', 'set:arrivalRatePerSecond=8', ['failure:dlt', 'idempotent']],
  ['database', 'set:arrivalRatePerSecond=1', ['claim-timeout', 'idempotent']],
] as const;

const LAST_SEED = IS_FULL_SWEEP ? 106 : 103;

it('credits or blames an irrelevant switch in at most 1% of runs', () => {
  const claims: string[] = [];
  let runs = 0;
  for (const [preset, fault, switchIds] of IRRELEVANT)
    for (const id of switchIds)
      for (let seed = 101; seed <= LAST_SEED; seed++, runs++) {
        const [rowId, optionId = 'on'] = id.split(':');
        const player = open(preset, seed, fault, preset === 'raft' ? 900 : 9_000)
          .wait(1 + 0.37 * (seed % 12))
          .choose(rowId!, optionId);
        const [claim] = [10, 10, 20].flatMap((seconds) => {
          const { gain, cost } = selectEffect(readCounterfactual(player.wait(seconds))!.differences);
          return gain ?? cost ?? [];
        });
        if (claim)
          claims.push(
            `${preset}, seed ${seed}, ${fault}, ${id}: ${claim.amount} ${claim.outcome.id}, not ${claim.other}`,
          );
      }
  expect(claims.length / runs, claims.join('\n')).toBeLessThanOrEqual(0.01);
});
