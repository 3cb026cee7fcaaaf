import { useEffect, useRef, useState } from 'react';
import { isServedLive } from '../../state/absoluteUrl.ts';
import { Button, DownloadIcon, OpenIcon, StatusLine } from '../../ui/index.ts';
import { WORK_LOAD_FAILED, workActions } from './lazyWork.ts';
import styles from './Work.module.css';

const EVICTION_WARNING = 'Safari deletes your work after seven days of browsing without a visit to this site.';

/** Returns the function that downloads the work, and resolves to a sentence about the result. */
function useWorkDownload(): () => Promise<string> {
  useEffect(() => {
    // Preload, because a room's server may be gone by the time of the click. The click reports a failure.
    if (isServedLive()) workActions.load().catch(() => {});
  }, []);
  return async () => {
    const actions = await workActions.load().catch(() => undefined);
    return actions?.downloadWork() ?? WORK_LOAD_FAILED;
  };
}

/** *Download my work* and *Open my work*. */
export function WorkButtons({ onOpen }: { readonly onOpen: (file: File) => void }) {
  const input = useRef<HTMLInputElement>(null);
  const [status, setStatus] = useState<string>();
  const download = useWorkDownload();
  return (
    <div className={styles.buttons}>
      <p className={styles.warning}>{EVICTION_WARNING}</p>
      <Button icon={<DownloadIcon />} onClick={() => void download().then(setStatus)}>
        Download my work
      </Button>
      <Button icon={<OpenIcon />} onClick={() => input.current?.click()}>
        Open my work …
      </Button>
      <input
        ref={input}
        type="file"
        aria-label="Work file"
        hidden
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) onOpen(file);
          target.value = '';
        }}
      />
      <StatusLine>{status}</StatusLine>
    </div>
  );
}
