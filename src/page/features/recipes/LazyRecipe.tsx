import { type ReactNode, useState } from 'react';
import { lazyExport, lazyModule } from '../../ui/index.ts';
import styles from './Fold.module.css';
import { Fold } from './Fold.tsx';
import type { RecipeSource } from './RecipeView.tsx';

const recipeViews = lazyModule(() => import('./RecipeView.tsx'));
const RecipeView = lazyExport('the code', recipeViews, (views) => views.RecipeView);
const RecipeDialog = lazyExport('the code', recipeViews, (views) => views.RecipeDialog);
export const RecipePreview = lazyExport('the code', recipeViews, (views) => views.RecipePreview);

const SUMMARY = 'The code for your stack';

type LazyRecipeProps = {
  readonly source: RecipeSource;
  /** `dialog` is for the projector, whose panel is too narrow for code that a room can read. */
  readonly opens: 'atOnce' | 'onPress' | 'dialog';
  /** Stands above the code. */
  readonly children?: ReactNode;
};

/** A recipe in the side panel. The recipes load when the first one opens. */
export function LazyRecipe({ source, opens, children }: LazyRecipeProps) {
  const [isDialogOpen, setDialogOpen] = useState(false);
  if (opens !== 'dialog')
    return (
      <Fold summary={SUMMARY} startsOpen={opens === 'atOnce'}>
        {children}
        <RecipeView source={source} hasTitle isNarrow scrollsIntoView={opens === 'onPress'} />
      </Fold>
    );
  return (
    <>
      <button type="button" className={styles.opener} aria-haspopup="dialog" onClick={() => setDialogOpen(true)}>
        {SUMMARY}
      </button>
      {isDialogOpen && <RecipeDialog source={source} onClose={() => setDialogOpen(false)} />}
    </>
  );
}
