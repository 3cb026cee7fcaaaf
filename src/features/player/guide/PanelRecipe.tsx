import { useIsPhone } from '../../../ui/index.ts';
import { useIsPlainWall } from '../../lessons/wallContext.ts';
import { useIsProjected } from '../../panels/layout/useIsProjected.ts';
import { LazyRecipe } from '../../recipes/LazyRecipe.tsx';
import type { RecipeSource } from '../../recipes/RecipeView.tsx';

type PanelRecipeProps = { readonly source: RecipeSource; readonly isFolded?: boolean };

/** A recipe below a verdict or a step. Only a laptop has the room to show it at once. */
export function PanelRecipe({ source, isFolded = false }: PanelRecipeProps) {
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  if (useIsPlainWall()) return null;
  const opens = isProjected ? 'dialog' : isPhone || isFolded ? 'onPress' : 'atOnce';
  return <LazyRecipe key={'topic' in source ? source.topic : source.recipe} source={source} opens={opens} />;
}
