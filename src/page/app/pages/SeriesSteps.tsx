import { type ReactNode, useState } from 'react';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { DOTNET_REQUIREMENT } from '#common/package/requirements.ts';
import { CSHARP_SERIES_URL } from '#engine/curriculum/reference/csharp.ts';
import { saveFile } from '../../state/saveFile.ts';
import { copyText } from '../../ui/clipboard.ts';
import { Button, DownloadIcon } from '../../ui/index.ts';
import { recorderSource } from './csharpCode.prepared.ts';
import styles from './SeriesSteps.module.css';

const FOLDER = CSHARP_SERIES_URL.split('/').at(-1);

/** The usage example from the comment in `Recording.cs`. */
const USAGE_LINES = [...recorderSource.matchAll(/^\/\/ {3}(.*)$/gm)].map(([, line]) => line);

/** Step-by-step instructions for replaying a test of the C# workshop series on the stage. */
export function SeriesSteps() {
  return (
    <ol className={styles.steps}>
      <Step title="Get the series" code={`git clone ${CSHARP_SERIES_URL}\ncd ${FOLDER}/Workshop1`}>
        You need the {DOTNET_REQUIREMENT}. The series targets .NET 9, so change <code translate="no">net9.0</code> to
        your version, such as <code translate="no">net11.0</code>, in <code translate="no">Workshop1.csproj</code> and{' '}
        <code translate="no">../Core/Core.csproj</code>.
      </Step>
      <Step title="Run its test" code="dotnet test">
        One job in ten fails, and <code translate="no">NaiveWorkDistributor</code> never tries it again. In Lockstep,
        that is the scenario <a href="#/play?s=naive">naive</a>.
      </Step>
      <Step title="Record it" code={USAGE_LINES.join('\n')}>
        Put <code translate="no">Recording.cs</code> beside the test, and <code translate="no">Recording.Of( )</code>{' '}
        around three things in it.
        <RecorderButtons />
      </Step>
      <Step title="Watch it" code={formatPackageCommand(`watch ${FOLDER}/Workshop1 --keep-names`)}>
        Put the package beside the series’ folder, and start this there. Your browser then plays each{' '}
        <code translate="no">dotnet test</code>. Without Node, drop the log on the <a href="#/">home page</a>.
      </Step>
      <Step title="Write a better distributor" code={USAGE_LINES.at(-1)!.replace('Naive', 'Improved')}>
        Let it retry failed jobs, and put it into the test. Each <code translate="no">dotnet test</code> shows how many
        jobs are still lost.
      </Step>
    </ol>
  );
}

function Step({
  title,
  code,
  children,
}: {
  readonly title: string;
  readonly code: string;
  readonly children: ReactNode;
}) {
  return (
    <li className={styles.step}>
      <div>
        <h3 className={styles.title}>{title}</h3>
        <div className={styles.prose}>{children}</div>
      </div>
      <pre className={styles.code} translate="no">
        {code}
      </pre>
    </li>
  );
}

function RecorderButtons() {
  const [copyLabel, setCopyLabel] = useState('Copy it');
  const copy = async () =>
    setCopyLabel((await copyText(recorderSource)) ? 'Copied' : 'Your browser blocked it: save the file');
  return (
    <span className={styles.buttons}>
      <Button
        size="small"
        icon={<DownloadIcon />}
        onClick={() => saveFile('Recording.cs', recorderSource, 'text/plain')}
      >
        Save Recording.cs
      </Button>
      <Button size="small" onClick={copy}>
        {copyLabel}
      </Button>
    </span>
  );
}
