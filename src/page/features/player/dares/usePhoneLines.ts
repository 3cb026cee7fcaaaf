import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useSidePanel } from '../../../state/sidePanel/sidePanel.ts';
import { useStepStore } from '../../session/steps/stepStore.ts';
import { useSession } from '../../session/useSession.ts';
import { choosePhoneLines, type PhoneMoment, type StepNews } from './phoneLines.ts';
import { useReceivedRun } from './receivedRun.ts';
import { useAreDaresDone, useDares } from './useDares.ts';

const NEWS_MS: { readonly [news in StepNews]: number } = { done: 4_000, on: 2_000 };

export type PhoneLinesProps = Pick<PhoneMoment, 'isCovered' | 'hasInstruction'>;

/** Gathers the input of `choosePhoneLines`. */
export function usePhoneLines({ isCovered, hasInstruction }: PhoneLinesProps) {
  const areDaresDone = useAreDaresDone();
  const { isDareWaiting } = useReceivedRun();
  // A waiting dare has no more to say than a solved one.
  const isSolved = useDares().current.stage === undefined || areDaresDone || isDareWaiting;
  const hasActed = useSession(({ scenario }) => scenario.script.length > 0);
  const news = useStepNews();
  const hasCard = useSidePanel(({ isSheetOpen, sheetTab }) => isSheetOpen && sheetTab === 'dares') && !isCovered;
  const hasStepped = useStepStore(({ shown }) => shown !== undefined);
  const isReviewing = useSession(
    ({ playing, stoppedBecause, viewMicros, frontier }) =>
      !playing && (hasStepped || stoppedBecause !== undefined || viewMicros < frontier.atMicros),
  );
  const lines = choosePhoneLines({ isSolved, hasActed, news, hasCard, isCovered, hasInstruction, isReviewing });
  return { ...lines, hasCard, areDaresDone, isDareWaiting };
}

/** Set for a while after the open dare's step was met. A link that opens at a later step is no news. */
function useStepNews(): StepNews | undefined {
  const { store, current } = useDares();
  const metCount = useStore(store, ({ progress }) => progress?.[current.index]?.metCount);
  const [seen, setSeen] = useState({ id: current.id, metCount, news: undefined as StepNews | undefined });
  if (seen.id !== current.id || seen.metCount !== metCount) {
    const hasAdvanced = seen.id === current.id && (metCount ?? 0) > (seen.metCount ?? Number.POSITIVE_INFINITY);
    setSeen({ id: current.id, metCount, news: hasAdvanced ? 'done' : undefined });
  }
  useEffect(() => {
    if (seen.news === undefined) return;
    const next = seen.news === 'done' ? 'on' : undefined;
    const timer = setTimeout(() => setSeen({ ...seen, news: next }), NEWS_MS[seen.news]);
    return () => clearTimeout(timer);
  }, [seen]);
  return seen.news;
}
