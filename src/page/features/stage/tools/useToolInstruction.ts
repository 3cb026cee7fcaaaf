import { useEffect } from 'react';
import { create } from 'zustand';
import { withArticle } from '#common/utils/text.ts';
import { getJobName } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { runOrDefer } from '../../../ui/deferredUpdates.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { useIsToolRequested, usePointerKind, useTool } from './toolStore.ts';
import type { Tool } from './tools.ts';

const INSTRUCTION_MS = 4_000;

const PURPOSES: { readonly [tool in Tool]: string } = {
  kill: 'to kill it',
  freeze: 'to freeze it',
  slow: 'to slow it down',
  cut: 'to cut all of its links, or a single link to cut it',
  inspect: 'to inspect it',
};

/** How many tools were picked since the instruction last went. */
const usePickCount = create<number>(() => 0);

export const showInstruction = (): void => usePickCount.setState((count) => count + 1);
const hideInstruction = (): void => usePickCount.setState(0);

export const useClickVerb = (): string => (usePointerKind() === 'touch' ? 'Tap' : 'Click');

/** "Click a server to kill it": until a playground's first action, and for a while after a tool was picked. */
export function useToolInstruction(): string | undefined {
  const session = useSessionStore();
  const pickCount = usePickCount();
  useEffect(() => {
    if (pickCount === 0) return;
    const timer = setTimeout(hideInstruction, INSTRUCTION_MS);
    const unsubscribe = session.subscribe((state, before) => {
      if (state.scenario.script !== before.scenario.script) runOrDefer(hideInstruction);
    });
    return () => {
      clearTimeout(timer);
      unsubscribe();
    };
  }, [session, pickCount]);
  const tool = useTool();
  // A scenario's captions tell its story, so there the instruction lasts only until the start.
  const isUntouched = useSession((state) =>
    state.isPlayground ? state.scenario.script.length === 0 : tool !== 'inspect' && !hasBegun(state),
  );
  const killsMachine = useSession(({ world }) => world.kernel.pool?.router !== undefined);
  const purpose = tool === 'kill' && killsMachine ? 'to kill its machine' : PURPOSES[tool];
  const jobNoun = useSession(({ world }) => getJobName(world));
  const holder = useSession(findHolderName);
  const { isFollowing } = useFollowing();
  const isRequested = useIsToolRequested();
  const pointer = usePointerKind();
  function describeRest(): string {
    if (tool === 'cut') return '';
    if (tool === 'slow') return ', or any other process';
    const opensHeldJob = tool === 'inspect' ? pointer === 'mouse' : !isRequested;
    if (holder && !opensHeldJob) return `, even on the ${jobNoun} it holds`;
    const inspectsWhenPaused = tool === 'kill' && !isRequested && !isFollowing;
    if (!inspectsWhenPaused) return `, or ${withArticle(jobNoun)} or message to open it`;
    return holder
      ? `, or ${withArticle(jobNoun)} to open it. Pause to look inside`
      : '. To look inside, pause or choose Inspect';
  }
  const verb = useClickVerb();
  const process = useSession(nameMainProcess);
  const instruction = `${verb} ${process} ${purpose}${describeRest()}.`;
  const isPhone = useIsPhone();
  if (!isUntouched && pickCount === 0) return undefined;
  return isPhone && tool === 'inspect' ? `${verb} ${process} or a message to look inside.` : instruction;
}

const hasProcess = ({ frame: { view } }: SessionState, kind: string): boolean =>
  view.addresses().some((address) => view.process(address)!.kind === kind);

/** The kind of process that holds a job while it works on it, if this run has one. */
function findHolderName(state: SessionState): string | undefined {
  const { world } = state;
  const holder = world.processes.find(
    ({ kind }) => (kind === 'worker' || kind === world.kernel.pool?.kind) && hasProcess(state, kind),
  );
  return holder && applyTerms(world, holder.label);
}

function nameMainProcess(state: SessionState): string {
  const { world } = state;
  const main = world.processes.find(({ isMain }) => isMain);
  return withArticle(applyTerms(world, main && hasProcess(state, main.kind) ? main.label : 'process'));
}
