import { type ReactNode, useId, useMemo, useRef, useState } from 'react';
import { formatPlaybackClock } from '#common/format/clock.ts';
import { formatCounted } from '#common/format/format.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import { linkClass } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { areLinksTemporary, getLiveUrl, getPermanentUrl, LOCAL_LINK_WARNING } from '../../state/absoluteUrl.ts';
import { getCurrentTitle } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import { createLink, isTooLongForLink, toPublicRun } from '../../state/links.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { isLocalUrl } from '../../state/publishedUrl.ts';
import { isAnswerRevealed } from '../../state/runProgress.ts';
import { saveFile } from '../../state/saveFile.ts';
import { findDareId, getMomentKeys, getViewKeys } from '../../state/viewLink.ts';
import { useAfterPaint } from '../../ui/afterPaint.ts';
import { copyText, describeManualCopy } from '../../ui/clipboard.ts';
import {
  Button,
  Dialog,
  DownloadIcon,
  ErrorMessage,
  LinkIcon,
  QrIcon,
  Segmented,
  ShareIcon,
  StatusLine,
  Switch,
} from '../../ui/index.ts';
import { editStory } from '../story/editStory.ts';
import { describeOmissions } from '../story/openedStory.ts';
import { LinkLengthMeter, LinkQrCode } from './LinkQrCode.tsx';
import { OpenFileButton } from './OpenFileButton.tsx';
import { writeRunFile } from './runFile.ts';
import { SavedRuns } from './SavedRuns.tsx';
import { SaveForOffline } from './SaveForOffline.tsx';
import styles from './ShareDialog.module.css';
import { ShareOptions } from './ShareOptions.tsx';
import { StoryHeadline } from './StoryHeadline.tsx';
import { getScenarioAuthor } from './scenarioAuthor.ts';
import { createSharedLink, getPreviewPageUrl } from './sharedLink.ts';
import { canShareStory, hasSomethingToTell, useSharedStory } from './sharedStory.ts';
import type { ShareOptionProps } from './types.ts';

type ShareProps = {
  readonly session: Session;
  readonly start: 'link' | 'qr';
  readonly onClose: () => void;
};

const SUBJECTS = [
  { value: 'story', label: 'The story' },
  { value: 'moment', label: 'The exact moment' },
] as const;

/** Shares the run or its story as a link, a QR code, an embed or a file, and lists the runs saved on this device. */
export default function ShareDialog({ session, start, onClose }: ShareProps) {
  // Snapshot the state, because playback may continue behind the dialog. During a seek, use its target time.
  const [snapshot] = useState(() => {
    const state = session.getState();
    return { ...state, viewMicros: state.pendingSeekMicros ?? state.viewMicros };
  });
  const [isQrCodeShown, setQrCodeShown] = useState(start === 'qr');
  return (
    <Dialog
      title={isQrCodeShown ? 'Scan to open this scenario' : 'Share'}
      size={isQrCodeShown ? 'full' : 'wide'}
      onClose={onClose}
    >
      <ShareContent
        snapshot={snapshot}
        isQrCodeShown={isQrCodeShown}
        setQrCodeShown={setQrCodeShown}
        onClose={onClose}
      />
    </Dialog>
  );
}

type ShareContentProps = Pick<ShareProps, 'onClose'> & {
  readonly snapshot: ShareOptionProps['snapshot'];
  readonly isQrCodeShown: boolean;
  readonly setQrCodeShown: (isQrCodeShown: boolean) => void;
};

function ShareContent({ snapshot, isQrCodeShown, setQrCodeShown, onClose }: ShareContentProps) {
  const live = useLiveSession();
  const id = useId();
  const { scenario, viewMicros, speed } = snapshot;
  const [moment] = useState(() => getMomentKeys(snapshot));
  // Include the current time by default, except for a game round (watched from the start) or a custom question
  // (recipients should bet first).
  const [withMoment, setWithMoment] = useState(
    ((moment.card ?? moment.why) !== undefined || viewMicros !== msToMicros(scenario.opensAtMs ?? 0)) &&
      !isRound(scenario) &&
      !(
        scenario.question !== undefined &&
        getScenarioAuthor(scenario) !== undefined &&
        isAnswerRevealed(scenario, snapshot)
      ),
  );
  const isTooLong = isTooLongForLink(scenario);
  const [subject, setSubject] = useState<'story' | 'moment'>(hasSomethingToTell(snapshot) ? 'story' : 'moment');
  const story = useSharedStory(snapshot, subject === 'story' && !isTooLong);
  const [status, setStatus] = useState('');
  const inputRef = useRef<HTMLInputElement>(null);

  // Like the snapshot, the step stays as it was, even if a presenter moves on.
  const [place] = useState(() => usePositionStore.getState().shown);
  const view = useMemo(() => (withMoment ? moment : getViewKeys(snapshot)), [snapshot, withMoment, moment]);
  const shared = useMemo(() => createSharedLink(snapshot, view, place), [snapshot, view, place]);
  // A picture shows its moment, whatever the switch says. With a headline, that is the story's end.
  const pictured = story?.headline === undefined ? snapshot : story.ending;
  const pictureLink = useMemo(() => {
    const keys = pictured === snapshot ? moment : { ...getViewKeys(pictured), viewMs: microsToMs(pictured.viewMicros) };
    return createSharedLink(pictured, keys, place)?.link;
  }, [pictured, snapshot, moment, place]);
  if (shared === undefined) return <ErrorMessage title="There is no link to this run." />;
  const { runLink } = shared;
  const { link, previewPath } = story ?? shared;
  // The QR code links directly to the run, skipping the preview page that only link unfurling needs.
  const directUrl = getLiveUrl(link, live);
  const url = getPreviewPageUrl(previewPath) ?? getPermanentUrl(link, live);
  const kind = linkClass(directUrl.length);

  const copy = async () => {
    const isCopied = await copyText(url);
    if (!isCopied) inputRef.current?.select();
    setStatus(isCopied ? 'Link copied.' : describeManualCopy('the link'));
  };
  const chooseSubject = (next: typeof subject) => {
    setSubject(next);
    // The link that was copied is no longer the one in the field.
    setStatus('');
  };
  const download = () => {
    const name = `${scenario.preset ?? 'scenario'}-seed-${scenario.seed}.json`;
    saveFile(name, writeRunFile(toPublicRun(scenario), view), 'application/json');
    setStatus('The download has started.');
  };

  const edit = () => {
    onClose();
    editStory(snapshot, { ...moment, viewMs: microsToMs(Math.round(viewMicros)) });
  };

  const downloadButton = (
    <Button icon={<DownloadIcon />} onClick={download}>
      Download the file
    </Button>
  );
  if (isTooLong)
    return (
      <section className={styles.part}>
        <p>
          This run no longer fits into a link. The file contains the whole run, and you can open it by dropping it on
          this page.
        </p>
        <div className={styles.more}>
          {downloadButton}
          <StatusLine>{status}</StatusLine>
        </div>
      </section>
    );

  return (
    <div className={isQrCodeShown ? styles.large : styles.parts}>
      {isQrCodeShown && (
        <LinkQrCode url={directUrl} kind={kind} label={`QR code of the link to ${getCurrentTitle(scenario)}`} />
      )}
      <section className={styles.part}>
        {canShareStory(snapshot) && (
          <div className={styles.subjects}>
            <Segmented label="What to share" hideLabel options={SUBJECTS} value={subject} onChange={chooseSubject} />
          </div>
        )}
        {story && <StoryHeadline story={story} onEdit={edit} />}
        <label className={story ? styles.storyLabel : styles.label} htmlFor={id}>
          {story
            ? `The link explains what happened up to ${formatPlaybackClock(story.ending.viewMicros, speed)}, and why.`
            : describeLink(snapshot, link !== runLink)}
        </label>
        <div className={styles.row}>
          <input
            id={id}
            ref={inputRef}
            className={styles.link}
            readOnly
            value={url}
            onFocus={(event) => event.currentTarget.select()}
          />
          <Button kind="primary" icon={<LinkIcon />} onClick={copy}>
            Copy link
          </Button>
          <Button icon={<QrIcon />} pressed={isQrCodeShown} onClick={() => setQrCodeShown(!isQrCodeShown)}>
            QR code
          </Button>
          {typeof navigator.share === 'function' && (
            <Button
              icon={<ShareIcon />}
              onClick={() =>
                navigator.share({ title: story?.headline ?? getCurrentTitle(scenario), url }).catch(() => {})
              }
            >
              Send …
            </Button>
          )}
        </div>
        <div className={styles.more}>
          {story ? (
            <a className={styles.preview} href={story.link} target="_blank" rel="noopener">
              Open the story in a new tab
            </a>
          ) : (
            <Switch
              label={`This moment: ${formatPlaybackClock(viewMicros, speed)}`}
              checked={withMoment}
              onChange={setWithMoment}
            />
          )}
          {(isQrCodeShown || kind === 'long' || kind === 'file') && (
            <LinkLengthMeter kind={kind} characters={url.length} />
          )}
          {kind === 'file' && downloadButton}
          <StatusLine>{status}</StatusLine>
        </div>
        <Omissions scenario={scenario} onReview={edit} />
        {status !== '' && isLocalUrl(url) && <p className={styles.about}>{LOCAL_LINK_WARNING}</p>}
        {areLinksTemporary() && (
          <p className={styles.about}>
            The link works only while the laptop that serves this page is on. To keep the run, download the file.
          </p>
        )}
      </section>
      {!isQrCodeShown && (
        <AfterPaint>
          <ShareOptions snapshot={pictured} story={story} runUrl={url} pictureLink={pictureLink} />
          <SaveForOffline link={runLink} />
          <div className={styles.files}>
            <OpenFileButton
              unchangedNote="The run that you have open has not changed."
              onOpened={onClose}
              extraActions={
                <Button icon={<DownloadIcon />} onClick={download}>
                  Download scenario (.json)
                </Button>
              }
            />
          </div>
          <SavedRuns title={getCurrentTitle(scenario)} link={createLink(scenario, view)!} onOpen={onClose} />
        </AfterPaint>
      )}
    </div>
  );
}

/** Lets the link appear first. The preview replays the run, and the saved runs' dates load the locale's data. */
function AfterPaint({ children }: { readonly children: ReactNode }) {
  return useAfterPaint() ? children : <div className={styles.reserved} />;
}

/** "The link replays exactly this run, with its question and 2 remarks." */
function describeLink(state: SessionState, hasStep: boolean): string {
  const { scenario, stops, dareIndex = 0 } = state;
  const remarks = stops.filter(({ when }) => 'atMs' in when).length;
  const included = [
    hasStep && 'its workshop step',
    findDareId(state) !== undefined && `dare ${dareIndex + 1}`,
    scenario.script.length > 0 && 'everything that was done',
    scenario.question !== undefined && 'its question',
    remarks > 0 && formatCounted(remarks, 'remark'),
  ].filter((part) => part !== false);
  const last = included.pop();
  if (last === undefined) return 'The link replays exactly this run.';
  return `The link replays exactly this run, with ${included.length > 0 ? `${included.join(', ')} and ` : ''}${last}.`;
}

function Omissions({ scenario, onReview }: { readonly scenario: Scenario; readonly onReview: () => void }) {
  const omissions = describeOmissions(scenario);
  if (omissions === undefined) return null;
  return (
    <div className={styles.row}>
      <p>{omissions}</p>
      <Button size="small" onClick={onReview}>
        Review the story
      </Button>
    </div>
  );
}
