import { LazyRecipe } from '../../../features/recipes/LazyRecipe.tsx';
import type { RecipeRef } from '../../../recipes/index.ts';
import { useIsPhone } from '../../../ui/index.ts';
import { useIsProjected } from '../useIsProjected.ts';

type PanelRecipeProps = { readonly reference: RecipeRef; readonly isFolded?: boolean };

/** A recipe below a verdict or a step. Only a laptop has the room to show it at once. */
export function PanelRecipe({ reference, isFolded = false }: PanelRecipeProps) {
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  const opens = isProjected ? 'dialog' : isPhone || isFolded ? 'onPress' : 'atOnce';
  return <LazyRecipe key={reference} reference={reference} opens={opens} />;
}
