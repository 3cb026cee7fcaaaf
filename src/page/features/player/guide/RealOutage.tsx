import { findOutage } from '#worlds/registry/outages.ts';
import styles from './text.module.css';

export type RealOutageProps = { readonly preset: string | undefined };

/** For a scenario based on a real outage: how the real one differed, and a link to its postmortem. */
export function RealOutage({ preset }: RealOutageProps) {
  const outage = findOutage(preset);
  if (outage === undefined) return null;
  const { company: at, date, report, differences: different } = outage;
  return (
    <details className={styles.outage}>
      <summary>What was different</summary>
      <p>{different}</p>
      <p>
        {at}, {date}:{' '}
        <a href={report.url} rel="noreferrer">
          {report.title}
        </a>
      </p>
    </details>
  );
}
