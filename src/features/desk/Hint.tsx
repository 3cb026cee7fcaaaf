import { useState } from 'react';
import { isSandbox } from '../../simulation/scenarios/sandbox.ts';
import { applyTerms } from '../../simulation/scenarios/terms.ts';
import { ChevronRightIcon, cx, IconButton, useMediaQuery } from '../../ui/index.ts';
import { withArticle } from '../../utils/text.ts';
import { useTool } from '../panels/toolStore.ts';
import type { Tool } from '../panels/tools.ts';
import { useSession } from '../panels/useSession.ts';
import styles from './Hint.module.css';
import { useDesk } from './useDesk.ts';

const PURPOSES: { readonly [tool in Tool]: string } = {
  kill: 'to kill it',
  freeze: 'to freeze it',
  slow: 'to slow it down',
  cut: 'to cut its links',
  inspect: 'to see its state machine',
};

/** "Click a server to kill it". */
export function useToolInstruction(): string {
  const tool = useTool() ?? 'kill';
  const isTouch = useMediaQuery('(pointer: coarse)');
  const process = useSession(({ world, frame: { view } }) => {
    const present = world.processes.filter(({ kind }) =>
      view.addresses().some((address) => view.process(address)!.kind === kind),
    );
    return withArticle(applyTerms(world, present.find(({ isMain }) => isMain)?.label ?? 'process'));
  });
  return `${isTouch ? 'Tap' : 'Click'} ${process} ${PURPOSES[tool]}`;
}

/** Whether the user has acted since choosing the tool. It stays true after Undo. */
export function useHasUsedTool(): boolean {
  const tool = useTool();
  const script = useSession((state) => state.scenario.script);
  const [chosen, setChosen] = useState({ tool, script, isUsed: false });
  if (chosen.tool !== tool) setChosen({ tool, script, isUsed: false });
  else if (!chosen.isUsed && chosen.script !== script) setChosen({ tool, script, isUsed: true });
  return chosen.isUsed;
}

/** The dares were made for the sandboxes' settings. */
export const useHasDares = (): boolean => useSession(({ opened }) => isSandbox(opened));

/** The line beside the tools: how to use the chosen one, and after an action something to try. */
export function Hint({ hasDare }: { readonly hasDare: boolean }) {
  const instruction = useToolInstruction();
  const hasUsedTool = useHasUsedTool();
  const showsDare = useHasDares() && hasDare && hasUsedTool;
  return (
    <>
      {!showsDare && <p className={styles.hint}>{`${instruction}, or a link to cut it.`}</p>}
      <Dare isHidden={!showsDare} />
    </>
  );
}

/** One of the world's things to try, with a button for the next. It keeps its place while it is hidden. */
export function Dare({ isHidden = false }: { readonly isHidden?: boolean }) {
  const { dares } = useDesk();
  const [index, setIndex] = useState(0);
  if (isHidden) return null;
  return (
    <div className={styles.dare}>
      <p aria-live="polite">
        <strong>Try:</strong> {dares[index]}
      </p>
      <IconButton
        label="Next thing to try"
        icon={<ChevronRightIcon />}
        onClick={() => setIndex((index + 1) % dares.length)}
      />
    </div>
  );
}

/** All of the world's things to try, for a workshop's last step. */
export function DareList({ className }: { readonly className?: string | undefined }) {
  const { dares } = useDesk();
  return (
    <ol className={cx(styles.list, className)} aria-label="Things to try">
      {dares.map((dare) => (
        <li key={dare}>{dare}</li>
      ))}
    </ol>
  );
}
