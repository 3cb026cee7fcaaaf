import { useEffect, useEffectEvent, useState } from 'react';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { type StoryDraft, useStory } from '../../session/analysis/useStory.ts';

/** Debounces a name, so that typing it replays the run once. */
const TYPING_PAUSE_MS = 300;

const toRequest = (scenario: Scenario): StoryRequest => ({
  scenario,
  endMicros: msToMicros(scenario.story!.endMs),
  outcomeId: scenario.story!.outcomeId,
});
const identify = ({ names, story }: Scenario): string => JSON.stringify([names, story!.endMs, story!.outcomeId]);

/** The draft of an edited story. Only its names, its end and its harm change that, and the last draft stays until the next is ready. */
export function useDraft(scenario: Scenario, isDrafted: boolean): StoryDraft & { readonly request: StoryRequest } {
  const [request, setRequest] = useState(() => toRequest(scenario));
  const wanted = identify(scenario);
  const renew = useEffectEvent(() => setRequest(toRequest(scenario)));
  useEffect(() => {
    if (wanted === identify(request.scenario)) return;
    const timer = setTimeout(renew, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [wanted, request]);
  const draft = useStory(isDrafted ? request : undefined);
  const [last, setLast] = useState(draft);
  if (draft !== last && (draft.story || draft.hasFailed)) setLast(draft);
  return { ...last, request, progress: draft.progress };
}
