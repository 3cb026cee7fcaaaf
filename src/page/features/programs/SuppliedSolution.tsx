import { useState } from 'react';
import { useStore } from 'zustand';
import { capitalize } from '#common/utils/text.ts';
import { keepGuard } from '#runs/grader/programs/csharpGuard.ts';
import { listEarlierLevels } from '#worlds/common/programs/program.ts';
import { Button, Lazy, lazyModule } from '../../ui/index.ts';
import { CodeToPaste } from './Hint.tsx';
import type { PageStore } from './pageStore.ts';
import { findLevel } from './programStore.ts';
import styles from './WorkshopProgram.module.css';

const csharpPrograms = lazyModule(() => import('../presenter/csharpPrograms.ts'));

/** Offers a level's C# from that level on, while the code fails it. The user's file needn't be connected. */
export function SuppliedSolution({ store, levelId }: { readonly store: PageStore; readonly levelId: string }) {
  const { program } = store;
  const { level: open, results, passedLevels, code, file } = useStore(store);
  const [isShown, setShown] = useState(false);
  const level = findLevel(program, levelId)!;
  const isBehind = listEarlierLevels(program, open).includes(level) && !passedLevels.includes(levelId);
  const isNeeded = open === level ? results[levelId] !== 'passed' : isBehind;
  if (!isNeeded && !isShown) return null;
  return (
    <div className={styles.catchUp}>
      <p>“{level.title}” takes a lot of C#, so start from our solution.</p>
      <Button size="small" aria-haspopup="dialog" onClick={() => setShown(true)}>
        Show the C#
      </Button>
      {isShown && (
        <Lazy name="the solution" module={csharpPrograms}>
          {({ toCSharpProgram }) => (
            <CodeToPaste
              title={`A solution for “${level.title}”`}
              code={keepGuard(findLevel(toCSharpProgram(program), levelId)!.solution, code)}
              language="csharp"
              fileName={file?.name ?? `${capitalize(program.id)}.cs`}
              onClose={() => setShown(false)}
            />
          )}
        </Lazy>
      )}
    </div>
  );
}
