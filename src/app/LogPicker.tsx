import { useEffect, useState } from 'react';
import { Button, lazyComponent } from '../ui/index.ts';
import { LogExportDialog } from './LogExportDialog.tsx';

const FileImport = lazyComponent<{ readonly file: File; readonly onClose: () => void }>(
  'what reads a log',
  () => import('./FileImport.tsx'),
);

/** Lets users pick a log from their own queue, or drop it anywhere on the page, to replay it on the stage. */
export function LogPicker() {
  const [file, setFile] = useState<File>();
  const [isHelpOpen, setHelpOpen] = useState(false);
  useEffect(() => {
    const handleDrag = (event: DragEvent) => {
      event.preventDefault();
      if (event.dataTransfer?.files[0]) setFile(event.dataTransfer.files[0]);
    };
    window.ondragover = handleDrag;
    window.ondrop = handleDrag;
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
      <Button kind="plain" onClick={() => setHelpOpen(true)}>
        How do I get such a log?
      </Button>
      {isHelpOpen && <LogExportDialog onClose={() => setHelpOpen(false)} />}
      {file && <FileImport file={file} onClose={() => setFile(undefined)} />}
    </div>
  );
}
