import { useContext } from 'react';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { getMachineProcess, hasStatechart } from '#engine/simulation/machines/machineProcess.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { useFollowing } from '../../state/liveSession.ts';
import { CrossIcon, LinkIcon, Menu, type MenuItem } from '../../ui/index.ts';
import { performAtPlayhead } from '../session/actions.ts';
import { askWhy } from '../session/askWhy.ts';
import { openCard } from '../session/cards/openCard.ts';
import { useFrame } from '../session/useSession.ts';
import { CanSwitchViewContext } from '../session/viewSwitching.ts';
import { listDataItems } from './dataItems.ts';
import { NodeMenu } from './menu/NodeMenu.tsx';
import { closeStageMenu, type MenuTarget, type OpenMenu, openStageMenu } from './menuStore.ts';
import type { SceneController } from './sceneController.ts';
import { getRestoreCommands } from './tools/tools.ts';

type StageMenuProps = OpenMenu & { readonly controller: SceneController };

type MenuPropsFor<Kind extends MenuTarget['kind']> = StageMenuProps & {
  readonly target: Extract<MenuTarget, { kind: Kind }>;
  readonly perform: (...commands: Command[]) => void;
  readonly onOpen: (next: MenuTarget) => void;
};

/** The context menu of a process or a link. */
export default function StageMenu({ target, session, anchor, controller }: StageMenuProps) {
  const { isFollowing } = useFollowing();
  const rest = {
    session,
    anchor,
    controller,
    perform: (...commands: Command[]) => performAtPlayhead(session, ...commands),
    onOpen: (next: MenuTarget) => openStageMenu({ session, anchor, target: next }, isFollowing),
  };
  switch (target.kind) {
    case 'process':
      return <ProcessMenu key={target.address} target={target} {...rest} />;
    case 'peers':
      return <PeersMenu target={target} {...rest} />;
    case 'data':
      return <DataMenu target={target} {...rest} />;
    case 'link':
      return <LinkMenu target={target} {...rest} />;
  }
}

function ProcessMenu({ target: { address }, session, controller, anchor, perform, onOpen }: MenuPropsFor<'process'>) {
  const { select, setStageView, world, scenario } = session.getState();
  const canSwitchView = useContext(CanSwitchViewContext);
  const { view } = useFrame();
  const node = controller.store.getState().nodes.find((candidate) => candidate.address === address);
  const machine = getMachineProcess(view.process(address))?.machine;
  const canShowStates = canSwitchView && machine !== undefined && hasStatechart(machine);
  const showStates = () => {
    select({ kind: 'address', id: address });
    setStageView('states');
  };
  return (
    <NodeMenu
      world={world}
      view={view}
      address={address}
      name={node?.name ?? withDisplayNamesCapitalised(world, address)}
      jobId={node?.jobId}
      anchor={anchor}
      onAction={perform}
      onOpenLinks={controller.getPeers(address).length > 0 ? () => onOpen({ kind: 'peers', address }) : undefined}
      isProgramRun={isProgramRun(scenario)}
      onWhy={() => askWhy(session, { kind: 'address', id: address })}
      onInspect={() => openCard(session, { kind: 'process', address })}
      onShowStates={canShowStates ? showStates : undefined}
      onOpenData={() => onOpen({ kind: 'data', address })}
      onOpenJob={(id) => openCard(session, { kind: 'job', id })}
      onClose={closeStageMenu}
    />
  );
}

/** Lists the node's peers, to cut a link or to restore one that is cut. */
function PeersMenu({ target: { address }, session, controller, anchor, perform, onOpen }: MenuPropsFor<'peers'>) {
  const { world } = session.getState();
  const { view } = useFrame();
  const items = controller.getPeers(address).map((to): MenuItem => {
    const name = withDisplayNames(world, to);
    const restores = getRestoreCommands(view.rules(), address, to);
    return restores.length > 0
      ? { id: to, label: `Restore the link to ${name}`, icon: <LinkIcon />, onSelect: () => perform(...restores) }
      : {
          id: to,
          label: `To ${name} …`,
          icon: <CrossIcon />,
          onSelect: () => onOpen({ kind: 'link', from: address, to }),
        };
  });
  if (items.length === 0) items.push({ id: 'none', label: 'It has no links to cut', onSelect: closeStageMenu });
  const label = `Cut a link of ${withDisplayNames(world, address)}`;
  return <Menu label={label} showLabel items={items} anchor={anchor} onClose={closeStageMenu} />;
}

/** How a keyboard reaches what a pointer clicks in the picture. */
function DataMenu({ target: { address }, session, controller, anchor }: MenuPropsFor<'data'>) {
  const items = listDataItems(session.getState(), controller, address).map(
    ({ subject, ...item }): MenuItem => ({ ...item, onSelect: () => openCard(session, subject) }),
  );
  if (items.length === 0) items.push({ id: 'none', label: 'There’s nothing to open yet', onSelect: closeStageMenu });
  return <Menu label="Open" showLabel items={items} anchor={anchor} onClose={closeStageMenu} />;
}

/** Cuts a link in one direction or both, or restores it. */
function LinkMenu({ target: { from: address, to }, session, anchor, perform }: MenuPropsFor<'link'>) {
  const { world } = session.getState();
  const { view } = useFrame();
  const [fromName, toName] = [withDisplayNames(world, address), withDisplayNames(world, to)];
  const oneWay = (from: string, towards: string): MenuItem => ({
    id: from,
    label: `Only from ${withDisplayNames(world, from)} to ${withDisplayNames(world, towards)}`,
    sentence: `${withDisplayNamesCapitalised(world, towards)} can still send.`,
    icon: <CrossIcon />,
    onSelect: () => perform({ do: 'cut', from, to: towards, bothWays: false }),
  });
  const both: MenuItem = {
    id: 'both',
    label: 'Both ways',
    sentence: 'No message gets through.',
    icon: <CrossIcon />,
    onSelect: () => perform({ do: 'cut', from: address, to }),
  };
  const restores = getRestoreCommands(view.rules(), address, to);
  const isCut = restores.length > 0;
  const items: (MenuItem | 'line')[] = isCut
    ? [{ id: 'restore', label: 'Restore this link', icon: <LinkIcon />, onSelect: () => perform(...restores) }]
    : [both, oneWay(address, to), oneWay(to, address)];
  const label = `${isCut ? 'The' : 'Cut the'} link from ${fromName} to ${toName}`;
  return <Menu label={label} showLabel items={items} anchor={anchor} onClose={closeStageMenu} />;
}
