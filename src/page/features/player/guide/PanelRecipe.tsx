import { useIsPhone } from '../../../ui/index.ts';
import { useIsPlainProjector } from '../../lessons/projectorContext.ts';
import { LazyRecipe } from '../../recipes/LazyRecipe.tsx';
import type { RecipeSource } from '../../recipes/RecipeView.tsx';
import { useTechStack } from '../../recipes/techStackStore.ts';
import { useIsProjected } from '../../session/layout/useIsProjected.ts';

type PanelRecipeProps = { readonly source: RecipeSource; readonly isFolded?: boolean };

/** A recipe below a verdict or a step. It starts open only on a laptop, and only once a stack has been chosen. */
export function PanelRecipe({ source, isFolded = false }: PanelRecipeProps) {
  const isPhone = useIsPhone();
  const isProjected = useIsProjected();
  const hasStack = useTechStack() !== undefined;
  if (useIsPlainProjector()) return null;
  const opens = isProjected ? 'dialog' : isPhone || isFolded || !hasStack ? 'onPress' : 'atOnce';
  return <LazyRecipe key={'topic' in source ? source.topic : source.recipe} source={source} opens={opens} />;
}
