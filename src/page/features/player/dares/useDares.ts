import { useStore } from 'zustand';
import { describeNeed } from '#runs/dares/describeNeed.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { readChosenDare, toSolvedId, useSolvedDares } from '../../../state/solvedDares.ts';
import { useStored } from '../../../state/storage.ts';
import { usePlayground } from '../../controls/usePlayground.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { getDareStore } from './dareStore.ts';

/** The open set-up's dares. A dare's `stage` is undefined once the run has met them all. */
export function useDares() {
  const store = getDareStore(useSessionStore());
  const { current, progress, justSolved } = useStore(store);
  const playground = usePlayground();
  const solvedIds = useSolvedDares();
  const dares = playground.dares.map((dare, index) => {
    const { metCount = 0, notice, lesson } = progress?.[index] ?? {};
    const isStored = solvedIds.includes(toSolvedId(playground.preset, dare.id));
    return {
      ...dare,
      index,
      name: `Dare ${index + 1}`,
      metCount,
      stage: dare.stages[metCount],
      notice,
      lesson,
      isStored,
    };
  });
  return { store, dares, current: dares[current]!, justSolved };
}

/** All dares were solved in earlier runs, and neither the user, a link nor a presenter has asked for one again. */
export function useAreDaresDone(): boolean {
  const { dares, current } = useDares();
  const { preset } = usePlayground();
  const chosenId = useStored(() => readChosenDare(preset));
  const isLinked = useSession(({ linkedDare }) => linkedDare?.isNew === true);
  const { isFollowing } = useFollowing();
  const isReplaying = chosenId === toSolvedId(preset, current.id) || isLinked || isFollowing;
  return dares.every(({ isStored }) => isStored) && current.stage !== undefined && !isReplaying;
}

/** Whether more work is waiting than the setup counts as normal. The hints assume that none is. */
export function useHasBacklog(): boolean {
  const backlogs = usePlayground().outcomes.filter(({ isBacklog }) => isBacklog);
  return useSession(({ frame }) =>
    backlogs.some(
      ({ id, read, limit = 0 }) => (read?.(frame) ?? frame.metrics.get(id as MetricId)?.value ?? 0) > limit,
    ),
  );
}

/** What the current stage needs next, at the playhead. */
export function useNeed(): string | undefined {
  const {
    store,
    current: { index, stage },
  } = useDares();
  const progress = useStore(store, (state) => state.progress?.[index]);
  // After a change of set-up, one render still has the previous one's progress.
  return stage && progress?.values.length === stage.when.length ? describeNeed(stage, progress) : undefined;
}
