import { useId, useMemo, useRef, useState } from 'react';
import { formatCounted } from '../../format/format.ts';
import type { Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import { linkClass } from '../../simulation/scenarios/linkFormat.ts';
import { linkOf } from '../../state/address.ts';
import { isRound } from '../../state/isRound.ts';
import { isShown } from '../../state/isShown.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { saveFile } from '../../state/saveFile.ts';
import { getViewKeys } from '../../state/viewLink.ts';
import { addressForNow, addressToKeep, isPassing } from '../../state/wholeAddress.ts';
import {
  Button,
  Dialog,
  DownloadIcon,
  LinkIcon,
  QrIcon,
  ShareIcon,
  StatusLine,
  Switch,
  Trouble,
} from '../../ui/index.ts';
import { clockWords } from '../panels/clockWords.ts';
import { authorOf } from './authorOf.ts';
import { Code, Meter } from './Code.tsx';
import { Kept } from './Kept.tsx';
import { OpenFile } from './OpenFile.tsx';
import { SaveForOffline } from './SaveForOffline.tsx';
import styles from './ShareDialog.module.css';
import { StaleRemarks } from './StaleRemarks.tsx';
import { scenarioPage } from './scenarioPage.ts';
import type { WayProps } from './types.ts';
import { Ways } from './Ways.tsx';

type ShareProps = {
  readonly session: Session;
  readonly start: 'link' | 'qr';
  readonly onClose: () => void;
};

/** Shares the run as a link, a QR code, an embed or a file, and lists the runs saved on this device. */
export default function ShareDialog({ session, start, onClose }: ShareProps) {
  // It may play on behind the dialog, or be on its way to the moment that is meant.
  const [seen] = useState(() => {
    const state = session.getState();
    return { ...state, viewMicros: state.goingMicros ?? state.viewMicros };
  });
  const [hasCode, setHasCode] = useState(start === 'qr');
  return (
    <Dialog title={hasCode ? 'Scan to open this scenario' : 'Share'} size={hasCode ? 'full' : 'wide'} onClose={onClose}>
      <Shared {...{ session, seen, hasCode, setHasCode, onClose }} />
    </Dialog>
  );
}

type SharedProps = Omit<ShareProps, 'start'> & {
  readonly seen: WayProps['seen'];
  readonly hasCode: boolean;
  readonly setHasCode: (hasCode: boolean) => void;
};

function Shared({ session, seen, hasCode, setHasCode, onClose }: SharedProps) {
  const live = useLiveSession();
  const id = useId();
  const { scenario, viewMicros, speed } = seen;
  // People who share a run in the middle mean the moment that they see. A round is watched from its beginning, and who has written a question
  // of their own wants others to bet first.
  const [withMoment, setWithMoment] = useState(
    viewMicros !== msToMicros(scenario.opensAtMs ?? 0) &&
      !isRound(scenario) &&
      !(scenario.question !== undefined && authorOf(scenario) !== undefined && isShown(scenario, seen)),
  );
  const [said, say] = useState('');
  const field = useRef<HTMLInputElement>(null);

  const { link, page } = useMemo(() => {
    const shared = { ...getViewKeys(seen), ...(withMoment && { viewMs: Math.round(viewMicros) / 1000 }) };
    const link = linkOf(scenario, shared);
    return { link, page: link && scenarioPage(scenario, link, shared) };
  }, [seen, scenario, viewMicros, withMoment]);
  if (link === undefined) return <Trouble title="There is no link to this run." />;
  // Who scans a code sees no preview, and is there sooner without the page that has one.
  const direct = addressForNow(link, live);
  const address = page ?? addressToKeep(link, live);
  const kind = linkClass(direct.length);

  const copy = async () => {
    try {
      await navigator.clipboard.writeText(address);
      say('Link copied.');
    } catch {
      // Plain http and old browsers have no clipboard: the field is selected, so that the keyboard can copy it.
      field.current?.select();
      say('The link is selected. Press Ctrl+C to copy it (⌘C on a Mac).');
    }
  };
  const download = () => {
    const name = `${scenario.preset ?? 'scenario'}-seed-${scenario.seed}.json`;
    saveFile(name, `${JSON.stringify(scenario, null, 2)}\n`, 'application/json');
    say('The download has started.');
  };

  return (
    <div className={hasCode ? styles.large : styles.parts}>
      {hasCode && <Code address={direct} kind={kind} label={`QR code of the link to ${scenario.title}`} />}
      <section className={styles.part}>
        <label className={styles.label} htmlFor={id}>
          {whatItReplays(seen)}
        </label>
        <div className={styles.row}>
          <input
            id={id}
            ref={field}
            className={styles.link}
            readOnly
            value={address}
            onFocus={(event) => event.currentTarget.select()}
          />
          <Button kind="primary" icon={<LinkIcon />} onClick={copy}>
            Copy link
          </Button>
          <Button icon={<QrIcon />} pressed={hasCode} onClick={() => setHasCode(!hasCode)}>
            QR code
          </Button>
          {typeof navigator.share === 'function' && (
            <Button
              icon={<ShareIcon />}
              onClick={() => navigator.share({ title: scenario.title, url: address }).catch(() => {})}
            >
              Send …
            </Button>
          )}
        </div>
        <div className={styles.more}>
          <Switch
            label={`This moment: ${clockWords(viewMicros, speed)}`}
            checked={withMoment}
            onChange={setWithMoment}
          />
          {(hasCode || kind === 'long' || kind === 'file') && <Meter kind={kind} characters={address.length} />}
          <StatusLine>{said}</StatusLine>
        </div>
        <StaleRemarks session={session} onGo={onClose} />
        {isPassing() && (
          <p className={styles.about}>
            The link works only while the laptop that serves this page is on. To keep the run, download the file.
          </p>
        )}
      </section>
      {!hasCode && (
        <>
          <Ways seen={seen} address={address} />
          <SaveForOffline link={link} />
          <div className={styles.files}>
            <OpenFile
              unharmed="The run that you have open has not changed."
              onOpened={onClose}
              beside={
                <Button icon={<DownloadIcon />} onClick={download}>
                  Download scenario (.json)
                </Button>
              }
            />
          </div>
          <Kept title={scenario.title} link={link} onOpen={onClose} />
        </>
      )}
    </div>
  );
}

/** "The link replays exactly this run, with its question and 2 remarks." */
function whatItReplays({ scenario, stops }: SessionState): string {
  const remarks = stops.filter(({ when }) => 'atMs' in when).length;
  const brought = [
    scenario.script.length > 0 && 'everything that was done',
    scenario.question !== undefined && 'its question',
    remarks > 0 && formatCounted(remarks, 'remark'),
  ].filter((one) => one !== false);
  const last = brought.pop();
  if (last === undefined) return 'The link replays exactly this run.';
  return `The link replays exactly this run, with ${brought.length > 0 ? `${brought.join(', ')} and ` : ''}${last}.`;
}
