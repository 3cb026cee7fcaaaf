import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { createFreePlay } from '../../../../../common/programs/freePlay.ts';
import { type FaultSearch, PLAN_LEVEL_ID } from '../../../../../common/programs/program.ts';
import type { RaftRun, ReplicatedQueue } from '../../../../model/types.ts';
import { Director } from '../director.ts';
import { listUndisturbedPeriods } from '../findings/stablePeriods.ts';
import { levels, RULES } from '../levels.ts';
import { createJobCheck, createLeaderCheck } from '../progress.ts';
import { watchBreaches } from '../rules/rule.ts';
import { logSafety, noCrash } from '../safety.ts';
import { electionSafety } from '../votes.ts';
import { checkPlan } from './checkPlan.ts';
import { type Move, PlanPlayer } from './moves.ts';
import { createPlan } from './plans.ts';
import { listSimplerMoves, listSimplerSettings } from './simplify.ts';
import { listSteps } from './steps.ts';

/**
 * A search has far more runs than the levels, so it waits three times as long for progress: twenty rounds of elections with
 * timeouts of up to 3 s. Even if every second round split the vote, that would accuse one run in a million.
 */
const PATIENCE_MS = 60_000;
const PATIENCE = { micros: msToMicros(PATIENCE_MS), listPeriods: listUndisturbedPeriods };

const { untilMs, parameters } = levels.at(-1)!;

/** It doesn't check that a healthy leader stays, because one unlucky timeout can depose it. */
const planLevel = {
  ...createFreePlay(levels, {
    untilMs,
    parameters,
    checks: [noCrash, electionSafety, logSafety, createLeaderCheck(PATIENCE), createJobCheck('applied', PATIENCE)],
  }),
  id: PLAN_LEVEL_ID,
  title: 'Find bugs',
  goal: 'Make your Raft survive these faults.',
  brief: 'A search found these faults, and removed those that the failure doesn’t need.',
  idea: 'A correct Raft is safe whatever the faults and their timing.',
  hint: 'Go through the marked steps, and compare each of their lines with the rules.',
  teaches: [],
};

export const search: FaultSearch<ReplicatedQueue, Move> = {
  method: {
    text: 'This is deterministic simulation testing: your code runs through many random sequences of faults in simulated time, so any failure can be replayed exactly. The databases FoundationDB and TigerBeetle are tested this way.',
    sources: [
      { name: 'FoundationDB', url: 'https://apple.github.io/foundationdb/testing.html' },
      { name: 'TigerBeetle', url: 'https://github.com/tigerbeetle/tigerbeetle/blob/main/docs/internals/HACKING.md' },
    ],
  },
  createPlan,
  checkPlan,
  toLevel: (plan) => ({
    ...planLevel,
    plan,
    getParameters: () => plan.settings,
    // The director turns a mistake into harm as soon as it can. Otherwise it ends the faults, and waits for a commit.
    direct(view, seed, trace) {
      const director = new Director(view, seed, 'commits', true, PATIENCE_MS);
      // The rules read only the trace and the view, and both grow with the run.
      const run = { entries: trace, end: view } as RaftRun;
      return director.play(() => new PlanPlayer(director, () => watchBreaches(run, RULES)).play(plan.moves));
    },
    listSteps: (entries, untilMicros) => listSteps(plan.settings, entries, untilMicros),
  }),
  listSimplerSettings,
  listSimplerMoves,
};
