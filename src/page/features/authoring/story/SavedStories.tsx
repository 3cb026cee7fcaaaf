import { to } from '../../../state/route.ts';
import { getStoryDraft, listStoryKeys, parseStory } from '../../../state/savedStories.ts';
import { useStored } from '../../../state/storage.ts';
import { deleteVersions } from '../../../state/texts/draft.ts';
import { readSavedText } from '../../../state/texts/savedText.ts';
import { Button } from '../../../ui/index.ts';
import { useUndo } from '../../../ui/useUndo.tsx';
import styles from './StoryEditor.module.css';

type Listed = { readonly key: string; readonly title: string; readonly isDeleted: boolean };

const readLastText = (key: string): string | undefined => {
  const { code, versions } = readSavedText(getStoryDraft(key).key);
  return code ?? versions[0]?.code;
};

const listStories = (): readonly Listed[] =>
  listStoryKeys().flatMap((key) => {
    const story = parseStory(readLastText(key));
    return story ? { key, title: story.title, isDeleted: getStoryDraft(key).read() === undefined } : [];
  });

/** The stories that the user has edited in this browser. A deleted one stays, with its versions, until it's deleted for good. */
export default function SavedStories() {
  // Compared as JSON, because each read builds a new list.
  const stories: readonly Listed[] = JSON.parse(useStored(() => JSON.stringify(listStories())));
  const { offerUndo, notice } = useUndo();
  const deleteForGood = ({ key, title }: Listed) =>
    offerUndo(
      `“${title}” and its versions are deleted for good.`,
      deleteVersions(getStoryDraft(key).key, () => true),
    );
  return (
    <>
      <ul className={styles.stories}>
        {stories.map((story) => {
          const { key, title, isDeleted } = story;
          const draft = getStoryDraft(key);
          return (
            <li key={key}>
              {isDeleted ? (
                <del dir="auto">{title}</del>
              ) : (
                <a dir="auto" href={to.savedStory(key)}>
                  {title}
                </a>
              )}
              <Button
                kind="plain"
                size="small"
                onClick={() => draft.replace(isDeleted ? readLastText(key) : undefined)}
              >
                {isDeleted ? 'Restore' : 'Delete'}
              </Button>
              {isDeleted && (
                <Button kind="plain" size="small" onClick={() => deleteForGood(story)}>
                  Delete for good
                </Button>
              )}
            </li>
          );
        })}
      </ul>
      {notice}
    </>
  );
}
