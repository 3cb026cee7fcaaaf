import { onCallPreset } from '#engine/simulation/scenarios/onCall.ts';
import { findOutage } from '#worlds/registry/outages.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { LinkButton } from '../../../ui/index.ts';
import styles from './text.module.css';

export type RealOutageProps = { readonly preset: string | undefined };

/** For a scenario based on a real outage: how the real one differed, and a link to its postmortem. */
export function RealOutage({ preset }: RealOutageProps) {
  const outage = findOutage(preset);
  if (outage === undefined) return null;
  const { company: at, date, report, differences: different } = outage;
  const round = getLoadedPreset(onCallPreset(outage.preset));
  return (
    <>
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
      {round && <LinkButton href={`#/play?s=${round.preset}`}>You are on call: stop it</LinkButton>}
    </>
  );
}
