import { useState } from 'react';
import type { Address, ProcessView } from '#engine/simulation/kernel/types.ts';
import { getMachineProcess, hasStatechart } from '#engine/simulation/machines/machineProcess.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { readProcess } from '#runs/playback/processReport.ts';
import { isBetOpen } from '../../state/runProgress.ts';
import { discardCard } from '../../state/sidePanel/sidePanel.ts';
import { Button, cx, lazyComponent } from '../../ui/index.ts';
import { askWhy } from '../session/askWhy.ts';
import { hasElections } from '../session/cards/elections.ts';
import { getWorldCards } from '../session/cards/worldCards.ts';
import { useFrame, useSession, useSessionStore } from '../session/useSession.ts';
import { getExplainLabel } from '../stage/menu/NodeMenu.tsx';
import { CardHead } from './CardHead.tsx';
import shared from './Cards.module.css';
import { toDataRows } from './dataRows.ts';
import { LastDecision } from './LastDecision.tsx';
import { OwnActions } from './OwnActions.tsx';
import styles from './ProcessCard.module.css';
import { ProcessState } from './ProcessFacts.tsx';
import { ProcessFaults } from './ProcessFaults.tsx';
import { findQueueContents, QueueList } from './QueueList.tsx';
import { StateMachineLink } from './StateMachineLink.tsx';
import { useCloseAtVerdict } from './useCloseAtVerdict.ts';

const CandidateElections = lazyComponent('its elections', () => import('./election/CandidateElections.tsx'), {
  silent: true,
});

const REFRESH_INTERVAL_MS = 400;

/** What a process is for, knows, waits for and has last decided, and how to break it. */
export function ProcessCard({ address }: { readonly address: Address }) {
  const session = useSessionStore();
  const frame = useFrame(REFRESH_INTERVAL_MS);
  const { view } = frame;
  const isWithheld = useSession(isBetOpen);
  useCloseAtVerdict();
  const { world, scenario, viewMicros: nowMicros } = session.getState();
  const process = view.process(address);
  const report = readProcess(
    { world, scenario, view, nowMicros, notes: getWorldCards(world.id).processNotes },
    address,
  );
  if (process === undefined || report === undefined)
    return (
      <>
        <CardHead title={withDisplayNamesCapitalised(world, address)} note="" />
        <p>There’s no such process at this point in the run.</p>
      </>
    );

  const machine = getMachineProcess(process)?.machine;
  const contents = findQueueContents(world, frame, address);
  // Jobs with buttons stand above the sentences, whose height changes.
  const hasJobActions = contents?.some(({ actions }) => actions !== undefined);
  function explain(): void {
    // A program's calls are on the page below the card.
    if (isProgramRun(scenario)) discardCard();
    askWhy(session, { kind: 'address', id: address });
  }
  return (
    <>
      <CardHead title={report.title} note={report.state}>
        {machine && hasStatechart(machine) && <StateMachineLink />}
      </CardHead>
      <div className={styles.body}>
        <OwnActions address={address} view={view} contents={contents} />
        <ProcessFaults address={address} view={view} />
        {contents && hasJobActions && !isWithheld && <QueueList contents={contents} />}
        <p className={shared.soft}>{report.purpose}</p>
        {isWithheld ? (
          <p>What it knows could give away the answer, so it’s hidden until the run starts.</p>
        ) : (
          <>
            <ProcessState report={report}>
              {hasElections({ world, scenario }) && <CandidateElections address={address} />}
            </ProcessState>
            <LastDecision address={address} nowMicros={nowMicros} />
            {contents && !hasJobActions && <QueueList contents={contents} />}
          </>
        )}
      </div>
      {!isWithheld && (
        <div className={cx(shared.bottom, styles.foot)}>
          <Button kind="plain" size="small" className={styles.link} onClick={explain}>
            {getExplainLabel(isProgramRun(scenario))}
          </Button>
          <RawData process={process} />
        </div>
      )}
    </>
  );
}

/** The variables under their names in the code. They are read only while they are unfolded. */
function RawData({ process }: { readonly process: ProcessView }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles.data} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Raw data</summary>
      {isOpen && <DataRows title="In memory" value={process.status === 'crashed' ? undefined : process.inspect()} />}
      {isOpen && <DataRows title="On disk" value={process.disk} />}
    </details>
  );
}

function DataRows({ title, value }: { readonly title: string; readonly value: unknown }) {
  const { world, viewMicros } = useSessionStore().getState();
  const rows = toDataRows(value, viewMicros);
  return (
    <>
      <h3>{rows.length > 0 ? title : `${title}: nothing`}</h3>
      <dl>
        {rows.map(({ path, label, depth, text }) => (
          <div key={path} style={{ paddingInlineStart: `${depth}em` }}>
            <dt>{withDisplayNames(world, label)}</dt>
            <dd>{withDisplayNames(world, text)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
