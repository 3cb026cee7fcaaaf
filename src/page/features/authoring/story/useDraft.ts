import { useEffect, useEffectEvent, useState } from 'react';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import { type StoryDraft, useStory } from '../../session/analysis/useStory.ts';

export type EditorDraft = StoryDraft & { readonly request: StoryRequest; readonly isTableOutdated: boolean };

/** Debounces a name, so that typing it replays the run once. */
const TYPING_PAUSE_MS = 300;

const toRequest = (scenario: Scenario): StoryRequest => ({
  scenario,
  endMicros: msToMicros(scenario.story!.endMs),
  outcomeId: scenario.story!.outcomeId,
});
function identify({ names, story }: Scenario): string {
  const { endMs, outcomeId, rows, removedRows } = story!;
  return JSON.stringify([names, endMs, outcomeId, rows, removedRows]);
}

/** The draft of an edited story. Only its names, its end, its harm and its rows change that. The last draft stays until the next is ready. */
export function useDraft(scenario: Scenario, isDrafted: boolean): EditorDraft {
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
  const [table, setTable] = useState(draft.table);
  if (draft !== last && (draft.story || draft.hasFailed)) setLast(draft);
  const isTabulating = (draft.progress ?? draft.tableProgress) !== undefined;
  if (!isTabulating && draft.table !== table) setTable(draft.table);
  const isTableOutdated = isTabulating || wanted !== identify(request.scenario);
  return { ...last, request, progress: draft.progress, table, isTableOutdated };
}
