import { useState } from 'react';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { DOTNET_REQUIREMENT, NODE_REQUIREMENT } from '#common/package/requirements.ts';
import { capitalize } from '#common/utils/text.ts';
import type { ProgramId } from '#engine/simulation/programs/programId.ts';
import { GetPackage } from '../../features/package/GetPackage.tsx';
import { PowerShellHint } from '../../features/package/PowerShellHint.tsx';
import { to } from '../../state/route.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Select } from '../../ui/index.ts';
import styles from './CSharpPage.module.css';
import page from './page.module.css';

const TASKS: Readonly<Record<ProgramId, string>> = {
  worker: 'Take jobs from a queue without losing any in a crash or an outage.',
  balancer: 'Spread requests over workers that are slow, broken or overloaded.',
  coordinator: 'Elect one leader with a lease and never assign a job twice.',
  client: 'Find a Raft cluster’s leader and retry without creating duplicates.',
  raft: 'Elect a leader and replicate a log without losing a committed entry.',
};

const OPTIONS = (Object.keys(TASKS) as ProgramId[]).map((id) => ({
  value: id,
  label: capitalize(id),
  sentence: TASKS[id],
}));

/** How to start `lockstep build` with a C# file. */
export function CSharpPrograms() {
  const [id, setId] = useState<ProgramId>('coordinator');
  const file = `${capitalize(id)}.cs`;
  const command = formatPackageCommand(`build ${id} ${file} --watch`);
  return (
    <section aria-labelledby="own-program">
      <h2 id="own-program" className={page.heading}>
        Build a program
      </h2>
      <div className={page.split}>
        <div className={styles.start}>
          <Select label="Program" hideLabel value={id} options={OPTIONS} onChange={setId} />
          <p>
            You need {NODE_REQUIREMENT} and the{' '}
            <a href="https://dotnet.microsoft.com/download" rel="noreferrer">
              {DOTNET_REQUIREMENT}
            </a>
            . <GetPackage /> Then run this in the same folder:
          </p>
          <pre className={styles.code} translate="no">
            {command}
          </pre>
          <CopyButton size="small" text={command}>
            Copy the command
          </CopyButton>
          <p className={page.muted}>
            <PowerShellHint />
          </p>
          <p>
            The command opens a tab that updates each time you save. It shows your code running and which levels it
            passes. You can kill or freeze a process there. Every level has a hint and a solution in C#.
          </p>
          <p className={page.muted}>
            If you’d rather not install anything, <a href={to.build(id)}>build the {id} in TypeScript</a>.
          </p>
        </div>
        <dl className={styles.facts}>
          <dt>Your computer</dt>
          <dd>C# runs without a sandbox, like any other program you run. Windows and macOS are untested.</dd>
          <dt>Your files</dt>
          <dd>
            The command creates <code translate="no">{file}</code> and <code translate="no">Lockstep.csproj</code> but
            never overwrites them. It keeps its own files in <code translate="no">.lockstep</code>.
          </dd>
          <dt>Simulated time</dt>
          <dd>
            Your class gets a <code translate="no">TimeProvider</code>, as in{' '}
            <code translate="no">Task.Delay(delay, time)</code>. If you use the real clock, a blocking call or static
            state that changes, you get an error that says what to write instead.
          </dd>
          <dt>Polly 8</dt>
          <dd>
            Add <code translate="no">Polly.Core</code> to the project and set the builder’s{' '}
            <code translate="no">TimeProvider = time</code>. Jitter also needs{' '}
            <code translate="no">Randomizer = Random.Shared.NextDouble</code>.
          </dd>
        </dl>
      </div>
    </section>
  );
}
