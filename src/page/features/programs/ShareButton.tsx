import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { linkClass } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import type { LanguageId } from '#runs/grader/programs/servedFile.ts';
import { areLinksTemporary, getLiveUrl, getPermanentUrl } from '../../state/absoluteUrl.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import type { ProgramLinks } from '../../state/programLink.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Button, Dialog, DownloadIcon, ShareIcon, useIsPhone } from '../../ui/index.ts';
import { QrCode } from '../../ui/QrCode.tsx';
import styles from './Links.module.css';
import { downloadCode, getLanguage } from './language.ts';
import type { ProgramStore } from './programStore.ts';

const fitsInChat = (url: string): boolean => ['qr', 'chat'].includes(linkClass(url.length));

/** Offers the run's links, as they are at the moment of the press, or when a run arrives that was still being recorded. */
export function ShareButton({ store }: { readonly store: ProgramStore }) {
  const [links, setLinks] = useState<Checked<ProgramLinks>>();
  const run = useStore(store, (state) => state.run);
  useEffect(() => {
    if (run !== undefined) setLinks((shown) => shown && store.createLinks());
  }, [store, run]);
  const isPhone = useIsPhone();
  const language = getLanguage(store.getState());
  return (
    <>
      <Button
        kind="plain"
        icon={<ShareIcon size={18} />}
        aria-label="Share"
        aria-haspopup="dialog"
        onClick={() => setLinks(store.createLinks())}
      >
        {isPhone ? undefined : 'Share'}
      </Button>
      {links && (
        <Dialog title="Share this program" onClose={() => setLinks(undefined)}>
          <div className={styles.share}>
            {links.ok ? (
              <Links {...links.value} language={language} />
            ) : (
              <p role="alert">{asSentence(links.problem.sentence)}</p>
            )}
            <Button kind="plain" icon={<DownloadIcon />} onClick={() => downloadCode(store)}>
              Download the code
            </Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

function Links({ full, short, language }: ProgramLinks & { readonly language: LanguageId }) {
  const live = useLiveSession();
  const fullUrl = getPermanentUrl(full, live);
  const qrUrl = getLiveUrl(short, live);
  const hasTape = full !== short;
  // Only a live session's server listens beyond this computer.
  const isLocal = areLinksTemporary() && location.hostname === 'localhost' && live === undefined;
  return (
    <>
      {hasTape && (
        <LinkField url={fullUrl} action="Copy link">
          {`This link includes a recording, which plays without running any code.${fitsInChat(fullUrl) ? '' : ' Some chat apps cut off links this long.'}`}
        </LinkField>
      )}
      <LinkField url={getPermanentUrl(short, live)} action={hasTape ? 'Copy short link' : 'Copy link'}>
        {`This link has no recording. It shows the code and ${language === 'csharp' ? 'says how to run it' : 'only runs it when someone presses “Run this code”'}.`}
      </LinkField>
      {isLocal && (
        <p>
          This address only works on your computer, while the command is running. To share it, replace the part before #
          with the address of a Lockstep site.
        </p>
      )}
      {!isLocal && fitsInChat(qrUrl) && <QrCode text={qrUrl} label="QR code of the link without a recording" />}
    </>
  );
}

type LinkFieldProps = { readonly url: string; readonly action: string; readonly children: string };

function LinkField({ url, action, children }: LinkFieldProps) {
  return (
    <div className={styles.field}>
      <label>
        {children}
        <input readOnly value={url} onFocus={(event) => event.target.select()} />
      </label>
      <CopyButton text={url}>{action}</CopyButton>
    </div>
  );
}
