import { useEffect, useMemo, useState } from 'react';
import { UNTITLED } from '#engine/simulation/scenarios/authorsText.ts';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import { getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { saveBookmark } from '../../../state/bookmarks.ts';
import { createAddress, createPublicLink, isTooLongForLink } from '../../../state/links.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { openAfresh } from '../../../state/navigation.ts';
import { to } from '../../../state/route.ts';
import { getStoryDraft, listStoryKeys, openSavedStory, parseStory } from '../../../state/savedStories.ts';
import { useStored } from '../../../state/storage.ts';
import { writeStoryLink } from '../../../state/storyLink.ts';
import { deleteVersions } from '../../../state/texts/draft.ts';
import { readSavedText } from '../../../state/texts/savedText.ts';
import { CopyLabel, useCopy } from '../../../ui/CopyButton.tsx';
import { Button } from '../../../ui/index.ts';
import { useUndo } from '../../../ui/useUndo.tsx';
import { useStory } from '../../session/analysis/useStory.ts';
import { openOwnStory } from '../../story/editStory.ts';
import { describeOmissions, findOwnHeadline, openStory } from '../../story/openedStory.ts';
import { WithWorld } from '../../story/WithWorld.tsx';
import { describeDate, SavedItem, SavedList } from '../SavedItem.tsx';
import { isBlank } from '../sanitizeText.ts';

type Listed = { readonly key: string; readonly text: string; readonly title: string; readonly isDeleted: boolean };

const listStories = (): readonly Listed[] =>
  listStoryKeys().flatMap((key) => {
    const { code, versions } = readSavedText(getStoryDraft(key).key);
    const text = code ?? versions[0]?.code;
    const story = parseStory(text);
    return story ? { key, text: text!, title: story.title, isDeleted: code === undefined } : [];
  });

/** The stories that the user has edited in this browser. A deleted one stays, with its versions, until it's deleted for good. */
export default function SavedStories() {
  // Compared as JSON, because each read builds a new list.
  const stories: readonly Listed[] = JSON.parse(useStored(() => JSON.stringify(listStories())));
  const { offerUndo, notice } = useUndo();
  const [namedCount, setNamedCount] = useState(0);
  const deleteForGood = (key: string, name: string) =>
    offerUndo(
      `“${name}” and its versions are deleted for good.`,
      deleteVersions(getStoryDraft(key).key, () => true),
    );
  return (
    <>
      <SavedList>
        {stories.map((story, index) => (
          <WithWorld key={story.key + story.text} open={() => openSavedStory(story.text)}>
            {(result) => (
              <StoryItem
                story={story}
                opening={result.ok ? result.value : undefined}
                mayDraft={index <= namedCount}
                onNamed={() => setNamedCount((count) => Math.max(count, index + 1))}
                onDeleteForGood={(name) => deleteForGood(story.key, name)}
              />
            )}
          </WithWorld>
        ))}
      </SavedList>
      {notice}
    </>
  );
}

type ItemProps = {
  readonly story: Listed;
  /** Undefined if this version can't open the story. */
  readonly opening: OpenedLink | undefined;
  /** Each draft takes a worker, so the stories take turns. */
  readonly mayDraft: boolean;
  onNamed(): void;
  onDeleteForGood(name: string): void;
};

/** A story goes by its author's headline, or else by ours. */
function StoryItem({ story: { key, text, title, isDeleted }, opening, mayDraft, onNamed, onDeleteForGood }: ItemProps) {
  const live = useLiveSession();
  const { status, copy } = useCopy();
  const [hasCopied, setHasCopied] = useState(false);
  const opened = useMemo(() => opening && openStory(opening), [opening]);
  const needsDraft = opened?.isPlayground && (isBlank(title) || findOwnHeadline(opened.scenario) === undefined);
  const draft = useStory(needsDraft && mayDraft ? opened.request : undefined, false);
  const isNamed = mayDraft && (!needsDraft || draft.story !== undefined || draft.hasFailed);
  useEffect(() => {
    if (isNamed) onNamed();
  });
  const name = draft.story?.headline ?? (isBlank(title) ? UNTITLED : title);
  const { replace } = getStoryDraft(key);

  function copyLink(): void {
    copy(getPermanentUrl(writeStoryLink(opened!, opening!.view, createPublicLink)!, live));
    setHasCopied(true);
    saveBookmark(`story.${key}`, { isFinished: true });
  }
  const about = (
    <>
      <p>{describeDate(`story.${key}`, 'Saved')}</p>
      <p role="status">{hasCopied && describeOmissions(opened!.scenario)}</p>
    </>
  );
  return (
    <SavedItem name={name} href={isDeleted ? undefined : to.savedStory(key)} about={about}>
      {opened && !isDeleted && (
        <>
          <Button size="small" onClick={() => openAfresh(to.savedStory(key))}>
            Edit
          </Button>
          <Button size="small" onClick={() => openOwnStory(writeStoryLink(opened, opening!.view, createAddress)!, key)}>
            Read it
          </Button>
          {!isTooLongForLink(opened.scenario) && (
            <Button size="small" aria-live="polite" onClick={copyLink}>
              <CopyLabel status={status}>Copy link</CopyLabel>
            </Button>
          )}
        </>
      )}
      <Button kind="plain" size="small" onClick={() => replace(isDeleted ? text : undefined)}>
        {isDeleted ? 'Restore' : 'Delete'}
      </Button>
      {isDeleted && (
        <Button kind="plain" size="small" onClick={() => onDeleteForGood(name)}>
          Delete for good
        </Button>
      )}
    </SavedItem>
  );
}
