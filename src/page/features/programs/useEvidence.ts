import { useMemo } from 'react';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { CallRow, EvidenceQuery } from '#runs/grader/programs/evidence.ts';
import { findDecisiveCard, getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import type { Selection, SessionState } from '#runs/playback/types.ts';
import type { Harm } from '#worlds/common/programs/program.ts';
import { isShallowEqual, useSession, useSessionStore } from '../session/useSession.ts';
import { listFaults } from './positions.ts';
import type { Steps } from './StepList.tsx';

/** The times of the user's actions. One click can issue several commands, all at the same moment. */
export const listOwnMoments = ({ marks }: SessionState): readonly Micros[] => [
  ...new Set(marks.filter(({ own, missed }) => own && !missed).map(({ atMicros }) => atMicros)),
];

const toSelectionQuery = ({ kind, id }: Selection, atMicros: Micros): EvidenceQuery =>
  kind === 'item' ? { atMicros, subject: `job ${id}` } : { atMicros, processes: [id] };

/** A harm that names no subject, such as a job, lists all calls of its processes. Skip those before the user killed one. */
function toHarmQuery(harm: Harm, ownFaults: readonly CallRow[]): EvidenceQuery {
  if (harm.subject !== undefined) return harm;
  const kill = ownFaults.find(
    ({ kind, process, atMicros }) =>
      kind === 'killed' && atMicros <= harm.atMicros && harm.processes?.includes(process),
  );
  return kill === undefined ? harm : { ...harm, fromMicros: kill.atMicros };
}

type ShownEvidence = Steps & {
  /** A sentence about the program's crash on the way to the harm. It's set even while other steps are shown. */
  readonly crash: string | undefined;
  /** Set if the steps begin at an action of the user. */
  readonly fromMicros: Micros | undefined;
};

/** The steps of the selection, or else of the harm or the user's last action, whichever came later. */
export function useEvidence(
  { calls, scenario: { code } }: ProgramRun,
  selection: Selection | undefined,
  harm: Harm | undefined,
): ShownEvidence | undefined {
  const { world } = useSessionStore().getState();
  const actionTimes = useSession(
    (state) => listOwnMoments(state).filter((micros) => micros <= state.frontierMicros),
    isShallowEqual,
  );
  const lastActionMicros = actionTimes.at(-1);
  const showsHarm = selection === undefined && harm !== undefined && harm.atMicros >= (lastActionMicros ?? 0);
  const followsPlayback = !showsHarm && (selection !== undefined || lastActionMicros !== undefined);
  // Whole seconds, so that playback doesn't rebuild the steps in every frame.
  const seconds = useSession(({ frontierMicros }) =>
    followsPlayback ? Math.ceil(frontierMicros / MICROS_PER_SECOND) : 0,
  );
  const evidence = useMemo(() => {
    const atMicros = seconds * MICROS_PER_SECOND;
    const ownFaults = listFaults(calls, code).filter((fault) => actionTimes.includes(fault.atMicros));
    const fault = ownFaults.findLast((row) => row.atMicros === lastActionMicros);
    function findQuery(): EvidenceQuery | undefined {
      if (selection !== undefined) return toSelectionQuery(selection, atMicros);
      if (showsHarm) return toHarmQuery(harm, ownFaults);
      return lastActionMicros === undefined ? undefined : { atMicros, fromMicros: lastActionMicros, fault };
    }
    const query = findQuery();
    if (query === undefined) return undefined;
    const explain = (asked: EvidenceQuery) =>
      getEvidence(calls, asked, (address) => withDisplayNamesCapitalised(world, address), code);
    const { cards, crash } = explain(query);
    return {
      cards,
      crash: showsHarm ? crash : harm && explain(harm).crash,
      decisive: showsHarm || query.fault ? findDecisiveCard(cards, query) : undefined,
      harmMicros: showsHarm ? harm.atMicros : undefined,
      fromMicros: query.fromMicros,
    };
  }, [world, calls, code, selection, seconds, harm, showsHarm, actionTimes, lastActionMicros]);
  const lastReached = useSession(
    ({ frontierMicros }) => evidence?.cards.findLastIndex(({ atMicros }) => atMicros <= frontierMicros) ?? -1,
  );
  return evidence && { ...evidence, cards: evidence.cards.slice(0, lastReached + 1) };
}
