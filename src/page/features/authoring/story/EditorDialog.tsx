import { useState } from 'react';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { getStoryText } from '#engine/simulation/scenarios/authorsText.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { PLAYGROUND_PANEL_ID } from '../../../state/panelIds.ts';
import { Button, Dialog } from '../../../ui/index.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { readOwnStoryKey } from '../../story/editStory.ts';
import { openStory } from '../../story/openedStory.ts';
import { STORY_STATE_KEY } from '../../story/stateKeys.ts';
import { getAttribution } from '../authorName.ts';
import { StoryEditor } from './StoryEditor.tsx';

const identifyBet = ({ question = '', answers = [] }: Scenario): string => sortedJson([question, answers]);

/** The story editor over the player, for a run that belongs to a lesson or a room. It writes to the session. */
export default function EditorDialog({ onClose }: { readonly onClose: () => void }) {
  const session = useSessionStore();
  const [opened] = useState(() => {
    const { scenario, isPlayground, viewMicros } = session.getState();
    const view = { viewMs: microsToMs(Math.round(viewMicros)), ...(isPlayground && { panel: PLAYGROUND_PANEL_ID }) };
    // The user who confirms the texts of a changed run becomes their author.
    return openStory({ scenario: scenario.story?.stale ? { ...scenario, ...getAttribution() } : scenario, view });
  });
  function close(): void {
    const { scenario, isPlayground, open } = session.getState();
    // The player asks the question that a run was opened with.
    if (!isPlayground && identifyBet(scenario) !== identifyBet(opened.scenario)) open(scenario);
    onClose();
  }
  function write(scenario: Scenario, isByUser: boolean): void {
    const { shownWhen, watch, names, untilMs } = scenario;
    if (!isByUser) return;
    // This history entry may have shown a saved story before it opened this run.
    if (!opened.scenario.story && readOwnStoryKey())
      history.replaceState({ ...history.state, [STORY_STATE_KEY]: undefined }, '');
    session.getState().write({ ...getStoryText(scenario), shownWhen, watch, names, untilMs });
  }
  return (
    <Dialog title="Edit the story" size="screen" onClose={close}>
      <StoryEditor
        opened={opened}
        atMs={opened.view.viewMs}
        onChange={write}
        controls={
          <Button kind="primary" onClick={close}>
            Done
          </Button>
        }
      />
    </Dialog>
  );
}
