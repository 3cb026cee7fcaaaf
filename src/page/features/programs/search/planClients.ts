import type { PlanRequest, PlanResponse } from '#runs/grader/programs/servedFile.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import { type Runner, runCode } from '../../exercises/runCode.ts';
import { borrowPool, getWorkerCount } from '../gradingPool.ts';
import type { ProgramStore } from '../programStore.ts';

/** Tries one plan at a time. Resolves with undefined once its signal is aborted, or its code is outdated. */
export type PlanClient = (plan: FaultPlan) => Promise<PlanResponse | undefined>;

/** Opens clients for the code that has last run. They last until `signal` is aborted. */
export type PlanClients = {
  openOne(signal: AbortSignal): PlanClient;
  openPool(signal: AbortSignal): readonly PlanClient[];
};

export type RequestPlan = (request: PlanRequest, signal: AbortSignal) => Promise<PlanResponse | undefined>;

/** A browser opens six connections to a server. The long poll, the stage's run and the user's tests need one each. */
const MAX_PARALLEL_REQUESTS = 3;

export function createWorkerClients({ program, getState }: ProgramStore): PlanClients {
  function open(runner: Runner, signal: AbortSignal): PlanClient {
    const code = getState().ranCode!;
    return (plan) =>
      new Promise((resolve) => {
        if (signal.aborted) return resolve(undefined);
        let response: PlanResponse | undefined;
        const cancel = runner({ do: 'tryPlan', exercise: program.id, code, plan }, (event) => {
          if (event.kind === 'planTried') response = { outcome: event.outcome };
          if (event.kind === 'mistake') response = { mistake: event.mistake };
          if (event.kind !== 'over') return;
          signal.removeEventListener('abort', onAbort);
          resolve(response);
        });
        function onAbort(): void {
          cancel();
          resolve(undefined);
        }
        signal.addEventListener('abort', onAbort);
      });
  }
  return {
    openOne: (signal) => open(runCode, signal),
    openPool: (signal) => borrowPool(signal).map((runner) => open(runner, signal)),
  };
}

/** For a file that `lockstep build --watch` runs. */
export function createServedClients({ getState }: ProgramStore, requestPlan: RequestPlan): PlanClients {
  function open(signal: AbortSignal): PlanClient {
    const { version } = getState().file!;
    return (plan) => requestPlan({ version, plan }, signal);
  }
  const length = Math.min(getWorkerCount(), MAX_PARALLEL_REQUESTS);
  return { openOne: open, openPool: (signal) => Array.from({ length }, () => open(signal)) };
}
