import { toFreePlay } from '../../../playback/freePlay.ts';
import type { SessionState } from '../../../playback/types.ts';
import { getProcesses } from '../../../simulation/kernel/processLookup.ts';
import { msToMicros } from '../../../simulation/kernel/time.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import { getMachineProcess, hasStatechart } from '../../../simulation/machines/machineProcess.ts';
import { isSandbox } from '../../../simulation/scenarios/sandbox.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { getDesk } from '../../../state/worldModules.ts';
import { usePaneAddress } from '../../desk/Pane.tsx';
import { setOpenDrawer } from '../../panels/drawerStore.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';

/** The desk's commands that a laptop has as buttons, and a phone in a menu. */
export function useDeskCommands() {
  const session = useSessionStore();
  const address = usePaneAddress();
  const showsMachine = useSession(({ world, frame }) => {
    const kind = address && frame.view.process(address)?.kind;
    return address !== undefined && !getDesk(world.id).queues?.kinds.includes(kind ?? '');
  });
  const showsMessages = useSession(({ stageView }) => stageView === 'messages');
  const showsResult = useSession(({ stageView }) => stageView === 'result');
  const { select, setStageView, open, play } = session.getState();
  return {
    showsMachine,
    showsMessages,
    showsResult,
    toggleMachine() {
      const main = showsMachine ? undefined : findMainProcess(session.getState());
      setStageView('picture');
      setOpenDrawer(undefined);
      select(main === undefined ? undefined : { kind: 'address', id: main });
    },
    toggleMessages: () => setStageView(showsMessages ? 'picture' : 'messages'),
    toggleResult: () => setStageView(showsResult ? 'picture' : 'result'),
    /** Drops everything that the user has done. Undo brings it back. */
    startAgain() {
      const { world, opened } = session.getState();
      const start = isSandbox(opened) ? getLoadedPreset(opened.preset)! : opened;
      open(toFreePlay(start, world, msToMicros(start.opensAtMs ?? 0), start.parameters), { hasDesk: true });
      play();
    },
  };
}

/** The leader, or else the first process with a state machine, of the world's main kind if the run has one. */
function findMainProcess({ world, frame: { view } }: SessionState): Address | undefined {
  const hasLeader = world.roles.some(({ name }) => name === 'leader');
  const leader = hasLeader ? world.kernel.resolveRole('leader', view, () => 0) : undefined;
  const processes = world.processes
    .toSorted((a, b) => Number(b.isMain ?? false) - Number(a.isMain ?? false))
    .flatMap(({ kind }) => getProcesses(view, kind));
  const machines = processes.filter((process) => {
    const machine = getMachineProcess(process)?.machine;
    return machine !== undefined && hasStatechart(machine);
  });
  return leader ?? machines[0]?.address;
}
