import { useState } from 'react';
import { findLogSources, logSources } from '#tools/log-parser/file/logSources.ts';
import { copyText } from '../../ui/clipboard.ts';
import { Button, Select, StatusLine } from '../../ui/index.ts';
import styles from './ExportQueries.module.css';

const systems = logSources.map(({ system }) => ({ value: system, label: system }));

/** Shows the commands that export a log from the selected queue system. */
export function ExportQueries({ initialSystem = '' }: { readonly initialSystem?: string | undefined }) {
  const [system, setSystem] = useState((findLogSources(initialSystem)[0] ?? logSources[0]!).system);
  const [status, setStatus] = useState('');
  const { instructions: about, code, docsUrl: source } = logSources.find((candidate) => candidate.system === system)!;
  const copy = async () =>
    setStatus(
      (await copyText(code)) ? 'Copied.' : 'Your browser blocked copying. Select the lines and copy them yourself.',
    );
  return (
    <div className={styles.content}>
      <Select
        label="Your queue"
        value={system}
        options={systems}
        onChange={(next) => {
          setSystem(next);
          setStatus('');
        }}
      />
      <p>{about}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to reach what scrolls */}
      <pre className={styles.code} tabIndex={0} translate="no">
        {code}
      </pre>
      <div className={styles.below}>
        <Button onClick={() => void copy()}>Copy</Button>
        <a href={source}>Documentation</a>
        <StatusLine>{status}</StatusLine>
      </div>
    </div>
  );
}
