import { useEffect, useState } from 'react';
import type { WhySubject } from '#engine/narration/why.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { TroubleshootPage } from '#runs/analysis/troubleshootPage.ts';
import { requestDedicatedAnalysis } from './analysisClient.ts';

/** The page of the one failure that explains a playground's harm and proposes one of these standard fixes. */
export function useTroubleshootPage(
  scenario: Scenario,
  about: WhySubject,
  knownMicros: Micros,
  fixIds: readonly string[],
): TroubleshootPage | undefined {
  const [page, setPage] = useState<TroubleshootPage>();
  // Compared by value, so that a new array with the same ids doesn't start another worker.
  const joinedIds = fixIds.join();
  useEffect(() => {
    if (joinedIds === '') return;
    const question = { about, knownMicros, fixIds: joinedIds.split(',') };
    // It replays the whole run, which would hold up the shared worker's captions.
    const cancel = requestDedicatedAnalysis({ kind: 'troubleshoot', scenario, question }, (message) =>
      setPage(message.kind === 'troubleshoot' ? message.page : undefined),
    );
    return () => {
      cancel();
      setPage(undefined);
    };
  }, [scenario, about, knownMicros, joinedIds]);
  return page;
}
