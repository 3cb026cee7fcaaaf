import type { Address, ProcessView } from '../../../simulation/kernel/types.ts';
import { getMachineProcess, hasStatechart } from '../../../simulation/machines/machineProcess.ts';
import { withDisplayNames } from '../../../simulation/scenarios/names.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { useAfterPaint } from '../../../ui/afterPaint.ts';
import {
  BoltIcon,
  Button,
  CloseIcon,
  IconButton,
  RestartProcessIcon,
  useEscape,
  useIsPhone,
} from '../../../ui/index.ts';
import { sumBy } from '../../../utils/math.ts';
import { capitalize } from '../../../utils/text.ts';
import { performAtPlayhead } from '../../panels/actions.ts';
import { getNodeActions, type NodeAction } from '../../panels/NodeMenu/nodeActions.ts';
import { PanelBoundary } from '../../panels/PanelBoundary.tsx';
import { QueueList, useQueueContents } from '../../panels/parts/QueueList.tsx';
import { findAwaitedCommand } from '../../panels/Stage/clickEffects.ts';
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
  // On a phone, a chart needs all of the height, so the header has one action.
  const isCompact = useIsPhone() && !contents && hasChart(process);
  const title = capitalize(name.replace(/^the /, ''));
  return (
    <aside className={styles.pane} aria-label={contents ? title : `State machine of ${name}`}>
      <header className={styles.head}>
        <h2>{title}</h2>
        <span>{contents && sumBy(contents, ({ count }) => count)}</span>
        {isCompact && <Actions address={address} name={name} isCompact />}
        {process && <MoreButton address={address} isCompact={isCompact} />}
        <IconButton label="Close" size="small" icon={<CloseIcon />} onClick={close} />
      </header>
      <PanelBoundary name="the pane">
        {contents && process ? (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll a list without buttons.
          <div className={styles.list} tabIndex={0}>
            <QueueList contents={contents} />
          </div>
        ) : (
          <Machine process={process} />
        )}
        {!isCompact && <Actions address={address} name={name} />}
      </PanelBoundary>
    </aside>
  );
}

function hasChart(process: ProcessView | undefined): boolean {
  const machine = getMachineProcess(process)?.machine;
  return machine !== undefined && hasStatechart(machine);
}

function Machine({ process }: { readonly process: ProcessView | undefined }) {
  // The chart replays the run, so the pane appears first.
  const isPainted = useAfterPaint();
  if (process === undefined) return <p className={styles.note}>It doesn’t exist at this moment.</p>;
  if (!hasChart(process))
    return <p className={styles.note}>It never changes its state, so there is no state machine to show.</p>;
  return <div className={styles.machine}>{isPainted && <StatesColumn />}</div>;
}

/** The commands that kill a process or bring it back. */
const KILL_COMMANDS = ['crash', 'outage'];
const RESTART_COMMANDS = ['restart', 'recover'];
/** The tools and a queue's list offer these. */
const OFFERED_ELSEWHERE = ['pause', 'slow', 'redrive'];
/** These teach the most. */
const FEATURED_COMMANDS = ['resume', 'elect', 'terminate'];

type ActionsProps = { readonly address: Address; readonly name: string; readonly isCompact?: boolean };

/** Kill or Restart, and one fault that no tool injects, such as an election timeout. More would take the chart's room. */
function Actions({ address, name, isCompact }: ActionsProps) {
  const session = useSessionStore();
  const { view } = useFrame();
  if (!useCanInjectFaults()) return null;
  const actions = getNodeActions(session.getState().world, view, address);
  const restart = actions.find((action) => RESTART_COMMANDS.includes(action.do));
  const main = restart ?? actions.find((action) => KILL_COMMANDS.includes(action.do));
  const others = actions.filter((action) => action !== main && !OFFERED_ELSEWHERE.includes(action.do));
  const featured = others.find((action) => FEATURED_COMMANDS.includes(action.do)) ?? others[0];
  function perform({ command }: NodeAction): void {
    // The awaited command names a role instead of an address, which keeps the bet.
    const awaited = findAwaitedCommand(session.getState(), address);
    performAtPlayhead(session, awaited?.do === command.do && !command.processOnly ? awaited : command);
  }
  const toButton = (action: NodeAction | undefined) =>
    action && (
      <Button size="small" title={action.sentence} onClick={() => perform(action)}>
        {action.label}
      </Button>
    );
  if (isCompact) return toButton(restart ?? featured ?? main);
  return (
    <div className={styles.actions}>
      {main && (
        <Button
          size="small"
          kind={restart ? 'quiet' : 'danger'}
          icon={restart ? <RestartProcessIcon /> : <BoltIcon />}
          onClick={() => perform(main)}
        >
          {`${restart ? 'Restart' : 'Kill'} ${name}`}
        </Button>
      )}
      {toButton(featured)}
    </div>
  );
}

/** Opens the process's context menu, for those who don't try a right click or a long press. */
function MoreButton({ address, isCompact }: Omit<ActionsProps, 'name'>) {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const isOpen = useStageMenu(session)?.anchor instanceof HTMLButtonElement;
  const label = useCanInjectFaults() && !isCompact ? 'More faults' : 'More';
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
