import type { SingleFault } from '../../../analysis/hindsight/singleFault.ts';
import type { Session } from '../../../playback/session.ts';
import { withTargetsOf } from '../../../playback/targets.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';
import { isSameScenario } from '../../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { askOwnLab } from '../labWorker.ts';
import { closeWhy } from '../whyStore.ts';
import {
  getHindsightQuery,
  type HindsightQuery,
  type RepairQuery,
  setHindsightQuery,
  type WeakSpotQuery,
} from './hindsightStore.ts';

let leave = () => {};

/**
 * Asks which single changes would have kept a promise that is broken. The run stands still until it is played again. `isAhead`: nobody
 * has asked yet, but may do so next.
 */
export function askSaved(session: Session, promise: string, isAhead = false): void {
  const { frontier } = session.getState();
  const lamp = frontier.promises.find(({ id }) => id === promise);
  if (lamp?.verdict.kind !== 'broken') return;
  if (isKnown(session, promise)) {
    if (!isAhead) open(session, { isAhead });
    return;
  }
  const { title, verdict } = lamp;
  searchRows(session, { promise, title, breaksMicros: verdict.atMicros, isAhead }, runIn(session));
}

/** Looks for what would have kept the promise in this run. */
export function searchRows(
  session: Session,
  about: Pick<RepairQuery, 'promise' | 'title' | 'breaksMicros' | 'isAhead' | 'tried'>,
  run: Scenario,
): void {
  const { world } = session.getState();
  const { promise } = about;
  ask<RepairQuery>(session, { ...about, question: 'saved', rows: [] }, run, async (add) => {
    const { searchSaved } = await import('./search.ts');
    return searchSaved(
      run,
      world,
      promise,
      ({ rows, isOver }) => add({ rows, ...(isOver && { state: 'over' }) }),
      () => add({ state: 'failed' }),
    );
  });
}

/** Asks at which moments a fault would break a promise that the run keeps. */
export function askWeak(session: Session, fault: SingleFault): void {
  const now = { question: 'weak', fault, strips: [], isAhead: false } as const;
  const run = runIn(session);
  ask<WeakSpotQuery>(session, now, run, async (add) => {
    return askOwnLab({ kind: 'weak', fault, scenario: run }, (message) => {
      if (message.kind !== 'weak') add({ state: 'failed' });
      else add({ strips: message.strips, ...(message.isWhole && { state: 'over' }) });
    });
  });
}

function isKnown(session: Session, promise: string): boolean {
  const asked = getHindsightQuery();
  return asked?.question === 'saved' && asked.promise === promise && isSameScenario(asked.run, runIn(session));
}

/** The run that stands here, without the one beside it. */
export function runIn(session: Session): Scenario {
  const { scenario, side, frontier } = session.getState();
  return withTargetsOf(frontier, getSideScenario(scenario, side));
}

function open(session: Session, news: Partial<HindsightQuery>): void {
  closeWhy();
  session.getState().pause();
  setHindsightQuery({ ...getHindsightQuery(), ...news } as HindsightQuery);
}

function ask<Asked extends HindsightQuery>(
  session: Session,
  start: Omit<Asked, 'scenario' | 'run' | 'state'>,
  run: Scenario,
  /** Looks for the answer, and gives the way to end that. It is no part of the first load. */
  look: (add: (news: Partial<Asked>) => void) => Promise<() => void>,
): void {
  closeAsked();
  const now = { ...start, scenario: session.getState().scenario, run, state: 'looking' } as unknown as Asked;
  if (start.isAhead) setHindsightQuery(now);
  else open(session, now);
  let isLeft = false;
  let end = () => {};
  // An answer about a run that has changed is of no use.
  const { opened, scenario } = session.getState();
  const stop = session.subscribe((state) => {
    const isChanged = state.opened === opened && state.scenario !== scenario;
    if (!isChanged) return;
    if (getHindsightQuery()?.state === 'looking') closeAsked();
    else end();
  });
  leave = () => {
    isLeft = true;
    stop();
    end();
  };
  const add = (news: Partial<Asked>) => {
    if (!isLeft) setHindsightQuery({ ...getHindsightQuery(), ...news } as Asked);
  };
  look(add).then(
    (endIt) => {
      end = endIt;
      if (isLeft) endIt();
    },
    () => add({ state: 'failed' } as Partial<Asked>),
  );
}

export function closeAsked(): void {
  leave();
  leave = () => {};
  setHindsightQuery(undefined);
}

/** What nobody has asked for needs no answer. */
export function closeAhead(): void {
  if (getHindsightQuery()?.isAhead) closeAsked();
}
