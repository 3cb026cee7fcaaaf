import type { Address, ProcessView } from '../../../simulation/kernel/types.ts';
import { getMachineProcess, hasStatechart } from '../../../simulation/machines/machineProcess.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { useAfterPaint } from '../../../ui/afterPaint.ts';
import { BoltIcon, Button, CloseIcon, IconButton, RestartProcessIcon, useEscape } from '../../../ui/index.ts';
import { sumBy } from '../../../utils/math.ts';
import { capitalize } from '../../../utils/text.ts';
import { performAtPlayhead } from '../../panels/actions.ts';
import { PanelBoundary } from '../../panels/PanelBoundary.tsx';
import { QueueList, useQueueContents } from '../../panels/parts/QueueList.tsx';
import { closeStageMenu, openStageMenu, useStageMenu } from '../../panels/Stage/menuStore.ts';
import { StatesColumn } from '../../panels/States/StatesColumn.tsx';
import { useCanInjectFaults } from '../../panels/toolStore.ts';
import { useFrame, useSession, useSessionStore } from '../../panels/useSession.ts';
import styles from './Pane.module.css';

/** The selected queue's jobs, or the selected process's state machine. */
export function Pane({ address }: { readonly address: Address }) {
  const session = useSessionStore();
  const name = useSession(({ world }) => withDisplayNames(world, address));
  const process = useFrame().view.process(address);
  const contents = useQueueContents(address);
  const close = () => session.getState().select(undefined);
  useEscape(close);
  const title = capitalize(name.replace(/^the /, ''));
  return (
    <aside className={styles.pane} aria-label={contents ? title : `State machine of ${name}`}>
      <header className={styles.head}>
        <h2>{title}</h2>
        <span>{contents && sumBy(contents, ({ count }) => count)}</span>
        {process && <MoreButton address={address} />}
        <IconButton label="Close" size="small" icon={<CloseIcon />} onClick={close} />
      </header>
      <PanelBoundary name="the pane">
        {contents && process ? (
          <>
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll a list without buttons. */}
            <div className={styles.list} tabIndex={0}>
              <QueueList contents={contents} />
            </div>
            <KillButton process={process} name={name} />
          </>
        ) : (
          <Machine process={process} />
        )}
      </PanelBoundary>
    </aside>
  );
}

function Machine({ process }: { readonly process: ProcessView | undefined }) {
  // The chart replays the run, so the pane appears first.
  const isPainted = useAfterPaint();
  const machine = getMachineProcess(process)?.machine;
  if (process === undefined) return <p className={styles.note}>It doesn’t exist at this moment.</p>;
  if (machine === undefined || !hasStatechart(machine))
    return <p className={styles.note}>It never changes its state, so there is no state machine to show.</p>;
  return <div className={styles.machine}>{isPainted && <StatesColumn />}</div>;
}

/** A click on a queue opens its list, so the list has the Kill button. */
function KillButton({ process, name }: { readonly process: ProcessView; readonly name: string }) {
  const session = useSessionStore();
  if (!useCanInjectFaults()) return null;
  const isCrashed = process.status === 'crashed';
  return (
    <Button
      size="small"
      kind={isCrashed ? 'quiet' : 'danger'}
      className={styles.kill}
      icon={isCrashed ? <RestartProcessIcon /> : <BoltIcon />}
      onClick={() => performAtPlayhead(session, { do: isCrashed ? 'restart' : 'crash', target: process.address })}
    >
      {`${isCrashed ? 'Restart' : 'Kill'} ${name}`}
    </Button>
  );
}

/** Opens the process's context menu, for those who don't try a right click or a long press. */
function MoreButton({ address }: { readonly address: Address }) {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const isOpen = useStageMenu(session)?.anchor instanceof HTMLButtonElement;
  const label = useCanInjectFaults() ? 'More faults' : 'More';
  const open = (anchor: Element) =>
    openStageMenu({ session, anchor, target: { kind: 'process', address } }, isFollowing);
  return (
    <Button
      size="small"
      aria-haspopup="menu"
      aria-expanded={isOpen}
      onClick={(event) => (isOpen ? closeStageMenu() : open(event.currentTarget))}
    >
      {label}
    </Button>
  );
}
