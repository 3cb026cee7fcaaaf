import { type FormEvent, useState } from 'react';
import { useStore } from 'zustand';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { DOTNET_REQUIREMENT, NODE_REQUIREMENT } from '#common/package/requirements.ts';
import { capitalize } from '#common/utils/text.ts';
import { DEFAULT_PORT, type LanguageId } from '#runs/grader/programs/servedFile.ts';
import { getNoun, type Program } from '#worlds/common/programs/program.ts';
import { readFileReport } from '../../state/fileReports.ts';
import { fileTabStore, openFileTab } from '../../state/fileTab.ts';
import { readFileTabOrigin } from '../../state/fileTabOrigin.ts';
import { usePresenter } from '../../state/liveSession.ts';
import { to } from '../../state/route.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Button, Dialog, DownloadIcon, Select } from '../../ui/index.ts';
import { GetPackage } from '../package/GetPackage.tsx';
import { PowerShellHint } from '../package/PowerShellHint.tsx';
import styles from './Links.module.css';
import { downloadCode, getFileName } from './language.ts';
import type { ProgramStore } from './programStore.ts';

/** Takes the place of *Run this code* for a link with C#. */
export function RunCSharp({ store }: { readonly store: ProgramStore }) {
  const [isOpen, setOpen] = useState(false);
  const name = getFileName(store);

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
                Read the code first, because it has full access to your files, like any program you run. Then save it in
                a new folder.
              </p>
              <Button size="small" icon={<DownloadIcon />} onClick={() => downloadCode(store)}>
                Download <span translate="no">{name}</span>
              </Button>
            </li>
            <CommandSteps program={store.program} fileName={name} />
          </ol>
        </Dialog>
      )}
    </>
  );
}

const LANGUAGES = [
  { value: 'csharp', label: 'C#' },
  { value: 'typescript', label: 'TypeScript' },
] as const;

/** For a workshop's participant who would rather write C#, or use their own editor. */
export function WriteCSharp({ program, label = 'In C#' }: { readonly program: Program; readonly label?: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        kind="plain"
        size="small"
        title="Write C# or TypeScript in your own editor"
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        {label}
      </Button>
      {isOpen && <WriteCSharpDialog program={program} onClose={() => setOpen(false)} />}
    </>
  );
}

export function WriteCSharpDialog({ program, onClose }: { readonly program: Program; readonly onClose: () => void }) {
  const presenter = usePresenter();
  const [language, setLanguage] = useState<LanguageId>(() => readFileReport(program.id)?.language ?? 'csharp');
  const name = language === 'csharp' ? `${capitalize(program.id)}.cs` : `${program.id}.ts`;
  // A page that was opened from a file has no origin to post to.
  const workshop = location.protocol === 'file:' ? undefined : location.origin;
  return (
    <Dialog title={`Write your ${getNoun(program)} in your own editor`} onClose={onClose}>
      {presenter && <p>Press “In C#” on your own laptop, because your command may have another address.</p>}
      <ol className={styles.steps}>
        <li>
          <p>
            Make a new folder, unless you’ve prepared one. The command below writes the starter{' '}
            <span translate="no">{name}</span> into it, if it’s missing.
          </p>
          <Select label="Language" hideLabel value={language} options={LANGUAGES} onChange={setLanguage} />
        </li>
        <CommandSteps program={program} fileName={name} workshop={workshop} />
        <li>
          {workshop ? (
            <Connect programId={program.id} />
          ) : (
            `Edit and save ${name}. This copy of the page can’t see its results.`
          )}
        </li>
      </ol>
    </Dialog>
  );
}

function Connect({ programId }: { readonly programId: string }) {
  const [port, setPort] = useState(() => readFileTabOrigin()?.split(':')[2] ?? String(DEFAULT_PORT));
  const [tab, setTab] = useState<'opened' | 'blocked'>();
  const file = useStore(fileTabStore, (state) => (state.status === 'connected' ? state.file : undefined));
  const isWrongPackage = useStore(fileTabStore, (state) => state.status === 'wrongPackage');

  function connect(event: FormEvent): void {
    event.preventDefault();
    setTab(openFileTab(Number(port)) ? 'opened' : 'blocked');
  }

  function getStatus(): string {
    if (tab === 'blocked') return 'Your browser blocked the new tab. Allow pop-ups for this site and try again.';
    if (isWrongPackage)
      return `Your command is from another version of Lockstep. Stop it with Ctrl+C, get ${packageFile}, run the command above, and connect again.`;
    if (file?.program === programId) return `${file.name} is connected. Keep its tab open, and each save runs here.`;
    if (file !== undefined)
      return `${file.name} is connected, but this step needs another program. Stop its command with Ctrl+C, then run the one above.`;
    if (tab === 'opened')
      return 'Waiting for your program’s tab. If nothing happens, check the port and the command’s --workshop, then connect again.';
    return 'Connect to open your program’s tab. Your file then runs in this step, and in a live workshop the trainer gets your code.';
  }

  return (
    <form onSubmit={connect}>
      <p role="status">{getStatus()}</p>
      <div className={styles.field}>
        <label>
          Port that the command prints
          <input
            type="number"
            required
            min={1}
            max={65_535}
            value={port}
            onChange={(event) => setPort(event.target.value)}
          />
        </label>
        <Button kind="primary" type="submit">
          Connect
        </Button>
      </div>
    </form>
  );
}

type CommandStepsProps = {
  readonly program: Program;
  readonly fileName: string;
  readonly workshop?: string | undefined;
};

function CommandSteps({ program, fileName, workshop }: CommandStepsProps) {
  const options = workshop ? `--watch --workshop ${workshop}` : '--watch';
  const command = formatPackageCommand(`build ${program.id} ${fileName} ${options}`);
  return (
    <>
      <li>
        <GetPackage /> Put it in the same folder.
      </li>
      <li>
        <p>
          Run this command in that folder. It needs {NODE_REQUIREMENT}
          {fileName.endsWith('.cs') && (
            <>
              {' '}
              and the <a href={to.csharp}>{DOTNET_REQUIREMENT}</a>
            </>
          )}
          {!workshop && ', and it opens a tab where you can kill the program’s processes'}. <PowerShellHint />
        </p>
        <pre translate="no">{command}</pre>
        <CopyButton size="small" text={command}>
          Copy the command
        </CopyButton>
      </li>
    </>
  );
}
