import { useEffect, useState } from 'react';
import { Button, lazyComponent } from '../ui/index.ts';
import { GetLog } from './GetLog.tsx';

const OwnLog = lazyComponent<{ readonly file: File; readonly onClose: () => void }>(
  'what reads a log',
  () => import('./OwnLog.tsx'),
);

/** The door for whoever runs a queue at work: its log plays on the stage. It can also be dropped anywhere on the page. */
export function OwnQueue() {
  const [file, setFile] = useState<File>();
  const [asksHow, setAsksHow] = useState(false);
  useEffect(() => {
    const take = (event: DragEvent) => {
      event.preventDefault();
      if (event.dataTransfer?.files[0]) setFile(event.dataTransfer.files[0]);
    };
    window.ondragover = take;
    window.ondrop = take;
    return () => {
      window.ondragover = null;
      window.ondrop = null;
    };
  }, []);
  return (
    <div style={{ display: 'flex', flexWrap: 'wrap' }}>
      <Button onClick={({ currentTarget }) => (currentTarget.nextElementSibling as HTMLElement).click()}>
        Open its log …
      </Button>
      <input
        type="file"
        hidden
        onChange={({ target }) => {
          setFile(target.files?.[0]);
          target.value = '';
        }}
      />
      <Button kind="plain" onClick={() => setAsksHow(true)}>
        How do I get such a log?
      </Button>
      {asksHow && <GetLog onClose={() => setAsksHow(false)} />}
      {file && <OwnLog file={file} onClose={() => setFile(undefined)} />}
    </div>
  );
}
