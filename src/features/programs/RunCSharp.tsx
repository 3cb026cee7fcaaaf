import { useState } from 'react';
import { to } from '../../state/route.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Button, Dialog, DownloadIcon } from '../../ui/index.ts';
import { GetPackage } from '../package/GetPackage.tsx';
import { formatPackageCommand } from '../package/packageCommand.ts';
import styles from './Links.module.css';
import { downloadCode, getFileName } from './language.ts';
import type { ProgramStore } from './programStore.ts';

/** Takes the place of *Run this code* for a link with C#. */
export function RunCSharp({ store }: { readonly store: ProgramStore }) {
  const [isOpen, setOpen] = useState(false);
  const name = getFileName(store);
  const command = formatPackageCommand(`build ${store.program.id} ${name} --watch`);
  return (
    <>
      <Button kind="primary" data-primary="" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        How to run it
      </Button>
      {isOpen && (
        <Dialog title="Run this C# on your computer" onClose={() => setOpen(false)}>
          <ol className={styles.steps}>
            <li>
              <p>
                Read the code first: it has full access to your files, like any program of yours. Save it in a new
                folder.
              </p>
              <Button size="small" icon={<DownloadIcon />} onClick={() => downloadCode(store)}>
                Download {name}
              </Button>
            </li>
            <li>
              <GetPackage /> Put it in the same folder.
            </li>
            <li>
              <p>
                Run this there. It needs <a href={to.csharp}>Node and the .NET SDK</a>, and opens a tab in which you can
                kill the program’s processes.
              </p>
              <pre>{command}</pre>
              <CopyButton size="small" text={command}>
                Copy the command
              </CopyButton>
            </li>
          </ol>
        </Dialog>
      )}
    </>
  );
}
