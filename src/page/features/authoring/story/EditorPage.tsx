import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { OpenedLink } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { saveBookmark } from '../../../state/bookmarks.ts';
import { getCurrentTitle } from '../../../state/catalogues.ts';
import { createAddress, createPublicLink, createTabLink, isTooLongForLink, toPublicRun } from '../../../state/links.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { to } from '../../../state/route.ts';
import { getStoryDraft, listWords, parseStory } from '../../../state/savedStories.ts';
import { saveFile } from '../../../state/saveFile.ts';
import { useStored } from '../../../state/storage.ts';
import { writeStoryLink } from '../../../state/storyLink.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { Button, DownloadIcon, ErrorMessage, LinkIcon, StatusLine } from '../../../ui/index.ts';
import { usePageTitle } from '../../../ui/usePageTitle.ts';
import { readScreenState } from '../../screens/screenHistory.ts';
import { writeRunFile } from '../../share/runFile.ts';
import { openOwnStory } from '../../story/editStory.ts';
import { describeOmissions, hasOwnStart, openStory } from '../../story/openedStory.ts';
import { EDITOR_STATE_KEY } from '../../story/stateKeys.ts';
import { WithWorld } from '../../story/WithWorld.tsx';
import { UnsavedText } from '../../versions/UnsavedText.tsx';
import { Versions } from '../../versions/Versions.tsx';
import { getAttribution } from '../authorName.ts';
import styles from './StoryEditor.module.css';
import { StoryEditor } from './StoryEditor.tsx';
import { findStorySource, openStorySource, type StorySource } from './storySource.ts';
import { useStoryAddress } from './useStoryAddress.ts';

type Props = { readonly query: URLSearchParams; readonly siteMenu: ReactNode };

/** The editor as a page. It saves the story in this browser, and keeps it in the address. */
export default function EditorPage({ query, siteMenu }: Props) {
  const [source, setSource] = useState(() => ({ ...findStorySource(query), revision: 0 }));
  const follow = (text: string) => setSource({ ...source, text, hasNewRun: false, revision: source.revision + 1 });
  return (
    <WithWorld key={source.revision} open={() => openStorySource(source, query)}>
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
  readonly source: StorySource;
  /** Another tab or an earlier version has replaced the story. */
  onReplaced(text: string): void;
};

/** Somebody else's story becomes a copy, which doesn't bear their name. */
function startEditing({ scenario, view }: OpenedLink, { text }: StorySource) {
  const opened = openStory({ scenario: text === undefined ? { ...scenario, ...getAttribution() } : scenario, view });
  const atMs = readScreenState(EDITOR_STATE_KEY)?.atMs;
  return { opened, atMs: typeof atMs === 'number' ? atMs : undefined };
}

function toPreview(text: string): string {
  const story = parseStory(text);
  const run = `(${formatCounted(story?.script?.length ?? 0, 'action')}, ends at ${formatMs(Number(story?.story?.endMs))})`;
  return [...listWords(story ?? {}), run].join('\n\n');
}

function SavedEditor({ opening, source, siteMenu, onReplaced }: EditorProps) {
  const live = useLiveSession();
  const { key } = source;
  const [{ opened, atMs }] = useState(() => startEditing(opening, source));
  const draft = getStoryDraft(key);
  const [scenario, setScenario] = useState(opened.scenario);
  const [status, setStatus] = useState('');
  const [isTooLong, setTooLong] = useState(false);
  const writeAddress = useStoryAddress();
  const savedText = useStored(draft.read);
  const ownText = useRef(savedText);
  const { isPlayground } = opened;
  const getView = ({ story }: Scenario) => ({ ...opened.view, viewMs: isPlayground ? story?.endMs : undefined });
  const getLink = (scenario: Scenario, write = createTabLink) =>
    writeStoryLink({ scenario, isPlayground }, getView(scenario), write)!;
  const toFile = (scenario: Scenario) => writeRunFile(scenario, getView(scenario));

  usePageTitle(`Edit the story: ${getCurrentTitle(scenario)}`);
  useLayoutEffect(() => {
    if (savedText !== undefined && savedText !== ownText.current) onReplaced(savedText);
  });

  function save(changed: Scenario, isByUser: boolean): void {
    // Like a link, a story that has only been opened stores nothing, unless its author has just changed its run.
    if (isByUser || source.hasNewRun) {
      ownText.current = toFile(changed);
      // The story with its earlier run becomes a version.
      if (!isByUser && draft.read() === source.text) draft.replace(ownText.current);
      else draft.edit(ownText.current);
      saveBookmark(`story.${key}`);
    }
    // From here on, a reload opens the saved story, if there is one.
    const state = readScreenState(EDITOR_STATE_KEY);
    if (state?.key !== key || state.isFromPlayer)
      history.replaceState({ ...history.state, [EDITOR_STATE_KEY]: { key, atMs } }, '');
    setScenario(changed);
    setStatus('');
    writeAddress(() => {
      setTooLong(isTooLongForLink(changed));
      if (!isTooLongForLink(changed)) return getLink(changed);
      return draft.read() === undefined ? undefined : to.savedStory(key);
    });
  }
  /** A story is finished once its author has taken it to send. */
  function markFinished(): void {
    if (savedText !== undefined) saveBookmark(`story.${key}`, { isFinished: true });
  }
  const report = (result: string) => setStatus(`${result} ${describeOmissions(scenario) ?? ''}`.trim());
  const download = (run: Scenario) => saveFile('story.json', toFile(run), 'application/json');
  function downloadForReaders(): void {
    markFinished();
    download(toPublicRun(scenario));
    report('The download has started. To read the story, drop its file on this site.');
  }
  async function copy(): Promise<void> {
    if (isTooLongForLink(scenario)) return setTooLong(true);
    markFinished();
    const url = getPermanentUrl(getLink(scenario, createPublicLink), live);
    const isCopied = await copyText(url);
    report(isCopied ? 'Link copied.' : 'This browser can’t copy, so send the address of this page.');
  }

  const controls = (
    <>
      <Button onClick={() => openOwnStory(createAddress(scenario, getView(scenario))!, key, hasOwnStart(scenario))}>
        Change the run
      </Button>
      <Button
        kind="primary"
        icon={isTooLong ? <DownloadIcon /> : <LinkIcon />}
        onClick={isTooLong ? downloadForReaders : copy}
      >
        {isTooLong ? 'Download the file' : 'Copy link'}
      </Button>
      <div className={styles.status}>
        <StatusLine>{status || (isTooLong ? 'This story is too long for a link, so send its file.' : '')}</StatusLine>
        <UnsavedText textKey={draft.key} onDownload={() => download(scenario)}>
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
        <Button kind="plain" size="small" onClick={() => openOwnStory(getLink(scenario, createAddress), key)}>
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
