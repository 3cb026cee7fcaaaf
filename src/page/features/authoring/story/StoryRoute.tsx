import type { ReactNode } from 'react';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getHistoryEntryId } from '../../../state/historyEntries.ts';
import { lazyComponent } from '../../../ui/index.ts';
import { getScenarioAuthor } from '../../share/scenarioAuthor.ts';
import { isEditorEntry } from '../../story/editStory.ts';
import { StoryPage } from '../../story/StoryPage.tsx';
import { Byline } from '../Byline.tsx';

const EditorPage = lazyComponent('the story editor', () => import('./EditorPage.tsx'));

const renderByline = (scenario: Scenario): ReactNode =>
  (scenario.story ?? getScenarioAuthor(scenario)) !== undefined && <Byline by={scenario.by} />;

/** `#/story?…` is the editor in its author's history entry, and the story everywhere else. */
export default function StoryRoute(props: { readonly query: URLSearchParams; readonly siteMenu: ReactNode }) {
  // The editor rewrites its address, so only another entry starts it again.
  if (isEditorEntry(props.query)) return <EditorPage key={getHistoryEntryId()} {...props} />;
  return <StoryPage {...props} renderByline={renderByline} />;
}
