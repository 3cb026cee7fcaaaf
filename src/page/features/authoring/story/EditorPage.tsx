import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { saveBookmark } from '../../../state/bookmarks.ts';
import { createRunKey } from '../../../state/drafts.ts';
import { createAddress, createLink, isTooLongForLink } from '../../../state/links.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { openAfresh } from '../../../state/navigation.ts';
import { SAVED_STORY_KEY, to } from '../../../state/route.ts';
import { findStoryKey, getStoryDraft, listWords, openSavedStory, parseStory } from '../../../state/savedStories.ts';
import { saveFile } from '../../../state/saveFile.ts';
import { useStored } from '../../../state/storage.ts';
import { writeStoryLink } from '../../../state/storyLink.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { Button, DownloadIcon, ErrorMessage, LinkIcon, StatusLine } from '../../../ui/index.ts';
import { usePageTitle } from '../../../ui/usePageTitle.ts';
import { readScreenState } from '../../screens/screenHistory.ts';
import { writeRunFile } from '../../share/runFile.ts';
import { EDITOR_STATE_KEY } from '../../story/editStory.ts';
import { countStaleTexts, openStory } from '../../story/openedStory.ts';
import { openAddress, WithWorld } from '../../story/WithWorld.tsx';
import { UnsavedText } from '../../versions/UnsavedText.tsx';
import { Versions } from '../../versions/Versions.tsx';
import { getAuthorName } from '../authorName.ts';
import styles from './StoryEditor.module.css';
import { StoryEditor } from './StoryEditor.tsx';
import { useStoryAddress } from './useStoryAddress.ts';

type Props = { readonly query: URLSearchParams; readonly siteMenu: ReactNode };

/** Where a story comes from: its saved `text`, or else the link. */
type Source = { readonly key: string | undefined; readonly text: string | undefined; readonly revision: number };

function findSource(query: URLSearchParams): Source {
  const key = query.get(SAVED_STORY_KEY) ?? readScreenState(EDITOR_STATE_KEY)?.key;
  return typeof key === 'string'
    ? { key, text: getStoryDraft(key).read(), revision: 0 }
    : { key: undefined, text: undefined, revision: 0 };
}

/** The editor as a page. It saves the story in this browser, and keeps it in the address. */
export default function EditorPage({ query, siteMenu }: Props) {
  const [source, setSource] = useState(() => findSource(query));
  const isSaved = source.text !== undefined || query.has(SAVED_STORY_KEY);
  const follow = (key: string, text: string) => setSource({ key, text, revision: source.revision + 1 });
  return (
    <WithWorld key={source.revision} open={() => (isSaved ? openSavedStory(source.text) : openAddress(query))}>
      {(result) =>
        result.ok ? (
          <SavedEditor opening={result.value} source={source} siteMenu={siteMenu} onReplaced={follow} />
        ) : (
          <ErrorMessage title="This story can’t be opened.">
            {asSentence(result.problem.sentence)} <a href={to.workshops}>See your saved stories</a>
          </ErrorMessage>
        )
      }
    </WithWorld>
  );
}

type EditorProps = Pick<Props, 'siteMenu'> & {
  readonly opening: OpenedLink;
  readonly source: Source;
  /** Another tab or an earlier version has replaced the story. */
  onReplaced(key: string, text: string): void;
};

/** Somebody else's story becomes a copy, which doesn't bear their name. */
function startEditing({ scenario, view }: OpenedLink, source: Source) {
  const key = source.key ?? findStoryKey(scenario) ?? createRunKey();
  const isOwn = getStoryDraft(key).read() !== undefined;
  const opened = openStory({ scenario: isOwn ? scenario : { ...scenario, by: getAuthorName() || undefined }, view });
  const atMs = readScreenState(EDITOR_STATE_KEY)?.atMs;
  return { key, opened, atMs: typeof atMs === 'number' ? atMs : undefined };
}

function toPreview(text: string): string {
  const story = parseStory(text);
  const run = `(${formatCounted(story?.script?.length ?? 0, 'action')}, ends at ${formatMs(Number(story?.story?.endMs))})`;
  return [...listWords(story ?? {}), run].join('\n\n');
}

function SavedEditor({ opening, source, siteMenu, onReplaced }: EditorProps) {
  const live = useLiveSession();
  const [{ key, opened, atMs }] = useState(() => startEditing(opening, source));
  const draft = getStoryDraft(key);
  const [scenario, setScenario] = useState(opened.scenario);
  const [status, setStatus] = useState('');
  const [isTooLong, setTooLong] = useState(false);
  const writeAddress = useStoryAddress();
  const savedText = useStored(draft.read);
  const ownText = useRef(savedText);
  const { isPlayground } = opened;
  const getView = ({ story }: Scenario) => ({ ...opened.view, viewMs: isPlayground ? story?.endMs : undefined });
  const getLink = (scenario: Scenario, write = createLink) =>
    writeStoryLink({ scenario, isPlayground }, getView(scenario), write)!;
  const toFile = (scenario: Scenario) => writeRunFile(scenario, getView(scenario));

  usePageTitle(`Edit the story: ${scenario.title}`);
  useLayoutEffect(() => {
    if (savedText !== undefined && savedText !== ownText.current) onReplaced(key, savedText);
  });

  function save(changed: Scenario, isByUser: boolean): void {
    // Like a link, a story that has only been opened stores nothing, unless its author has just changed its run.
    const hasNewRun = source.text === undefined && opened.scenario.story?.stale && draft.read() !== undefined;
    if (isByUser || hasNewRun) {
      ownText.current = toFile(changed);
      draft.edit(ownText.current);
      saveBookmark(`story.${key}`);
    }
    // From here on, a reload opens the saved story instead of the address.
    const isSaved = isByUser || hasNewRun || source.text !== undefined;
    if (isSaved && readScreenState(EDITOR_STATE_KEY)?.key !== key)
      history.replaceState({ ...history.state, [EDITOR_STATE_KEY]: { key, atMs } }, '');
    setScenario(changed);
    setStatus('');
    writeAddress(() => {
      setTooLong(isTooLongForLink(changed));
      if (!isTooLongForLink(changed)) return getLink(changed);
      return isSaved ? to.savedStory(key) : undefined;
    });
  }
  /** A story is finished once its author has taken it to send. */
  function markFinished(): void {
    if (savedText !== undefined) saveBookmark(`story.${key}`, { isFinished: true });
  }
  function download(): void {
    markFinished();
    saveFile('story.json', toFile(scenario), 'application/json');
    setStatus('The download has started. To read the story, drop its file on this site.');
  }
  async function copy(): Promise<void> {
    if (isTooLongForLink(scenario)) return setTooLong(true);
    markFinished();
    const isCopied = await copyText(getPermanentUrl(getLink(scenario), live));
    const copied =
      countStaleTexts(scenario) > 0
        ? 'Link copied, but readers won’t get the parts that you haven’t confirmed.'
        : 'Link copied.';
    setStatus(isCopied ? copied : 'This browser can’t copy, so send the address of this page.');
  }

  const controls = (
    <>
      <Button onClick={() => openAfresh(createAddress(scenario, getView(scenario))!)}>Change the run</Button>
      <Button kind="primary" icon={isTooLong ? <DownloadIcon /> : <LinkIcon />} onClick={isTooLong ? download : copy}>
        {isTooLong ? 'Download the file' : 'Copy link'}
      </Button>
      <div className={styles.status}>
        <StatusLine>{status || (isTooLong ? 'This story is too long for a link, so send its file.' : '')}</StatusLine>
        <UnsavedText textKey={draft.key} onDownload={download}>
          this story
        </UnsavedText>
      </div>
    </>
  );
  return (
    <StoryEditor
      {...{ opened, atMs, controls }}
      onChange={save}
      title={
        <>
          {siteMenu}
          <h1>Edit the story</h1>
        </>
      }
      action={
        <Button kind="plain" size="small" onClick={() => openAfresh(getLink(scenario, createAddress))}>
          Read it
        </Button>
      }
    >
      <div className={styles.saved}>
        <p className={styles.hint}>
          This browser saves your story as you type, and lists it on the <a href={to.workshops}>Workshops</a> page.
        </p>
        <Versions draft={draft} size="small" toPreview={toPreview} onRestore={draft.replace}>
          When you restore a version, your current story is saved here too.
        </Versions>
      </div>
    </StoryEditor>
  );
}
