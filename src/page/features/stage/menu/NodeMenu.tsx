import type { Address, Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { getJobName } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import {
  type Anchor,
  ChevronRightIcon,
  CrossIcon,
  CrownIcon,
  HelpIcon,
  InfoIcon,
  Menu,
  type MenuItem,
  MinusIcon,
  PauseProcessIcon,
  PlusIcon,
  RestartProcessIcon,
  SearchIcon,
  SlowIcon,
  StatesIcon,
  TrashIcon,
} from '../../../ui/index.ts';
import { useCanInjectFaults } from '../tools/toolStore.ts';
import { getNodeActions, isKill, type NodeAction } from './nodeActions.ts';

export type NodeMenuProps = {
  readonly world: World;
  readonly view: WorldView;
  readonly address: Address;
  /** The display name, e.g. "Worker 2". */
  readonly name: string;
  /** The job that the node is working on, if any. */
  readonly jobId?: number | undefined;
  readonly anchor: Anchor;
  readonly onAction: (command: Command) => void;
  /** Opens the menu of links to cut. Absent if the node has none. */
  readonly onOpenLinks?: (() => void) | undefined;
  /** In the run of a learner's program, a process has no explanation, so `onWhy` shows its calls. */
  readonly isProgramRun?: boolean;
  readonly onWhy: () => void;
  readonly onInspect: () => void;
  /** Absent where the stage can't show its statechart. */
  readonly onShowStates?: (() => void) | undefined;
  readonly onOpenData: () => void;
  readonly onOpenJob: (jobId: number) => void;
  readonly onClose: () => void;
};

const ICONS: { readonly [verb: string]: React.ReactNode } = {
  terminate: <MinusIcon />,
  crash: <CrossIcon />,
  restart: <RestartProcessIcon />,
  pause: <PauseProcessIcon />,
  resume: <RestartProcessIcon />,
  slow: <SlowIcon />,
  wipeDisk: <TrashIcon />,
  submit: <PlusIcon />,
  hangDisk: <PauseProcessIcon />,
  freeDisk: <RestartProcessIcon />,
  redrive: <RestartProcessIcon />,
  outage: <CrossIcon />,
  recover: <RestartProcessIcon />,
  skew: <SlowIcon />,
  elect: <CrownIcon />,
  transfer: <CrownIcon />,
  addServer: <PlusIcon />,
  removeServer: <MinusIcon />,
};

export const toMenuItem = (action: NodeAction, onAction: (command: Command) => void): MenuItem => ({
  id: JSON.stringify(action.command),
  label: action.label,
  sentence: action.sentence,
  icon: ICONS[action.do] ?? <ChevronRightIcon />,
  danger: isKill(action),
  onSelect: () => onAction(action.command),
});

export const CUT_LINK_ITEM = {
  id: 'links',
  label: 'Cut the link to …',
  sentence: 'Choose who it can no longer reach.',
  icon: <CrossIcon />,
};

export const getExplainLabel = (isProgramRun: boolean): string =>
  isProgramRun ? 'Show its calls' : 'Explain what it does';

/** A node's context menu. It opens beside the node and never covers it. */
export function NodeMenu({
  world,
  view,
  address,
  name,
  jobId,
  anchor,
  onAction,
  onOpenLinks,
  isProgramRun = false,
  onWhy,
  onInspect,
  onShowStates,
  onOpenData,
  onOpenJob,
  onClose,
}: NodeMenuProps) {
  const canInjectFaults = useCanInjectFaults();
  const actions = canInjectFaults ? getNodeActions(world, view, address) : [];
  const items: (MenuItem | 'line')[] = actions.map((action) => toMenuItem(action, onAction));
  if (canInjectFaults && onOpenLinks !== undefined) items.push({ ...CUT_LINK_ITEM, onSelect: onOpenLinks });
  if (items.length > 0) items.push('line');
  items.push({ id: 'why', label: getExplainLabel(isProgramRun), icon: <HelpIcon />, onSelect: onWhy });
  const noun = getJobName(world);
  if (jobId !== undefined)
    items.push({ id: 'job', label: `Open ${noun} ${jobId}`, icon: <SearchIcon />, onSelect: () => onOpenJob(jobId) });
  items.push({ id: 'data', label: `Open a ${noun} or message …`, icon: <SearchIcon />, onSelect: onOpenData });
  if (onShowStates !== undefined) {
    items.push({ id: 'states', label: 'Show its state machine', icon: <StatesIcon />, onSelect: onShowStates });
  }
  items.push({ id: 'inspect', label: 'Inspect what it knows', icon: <InfoIcon />, onSelect: onInspect });
  return <Menu label={name} showLabel items={items} anchor={anchor} onClose={onClose} />;
}
