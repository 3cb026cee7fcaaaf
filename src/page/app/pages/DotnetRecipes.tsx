import { RECIPE_TOPICS } from '#engine/recipes/index.ts';
import { DOTNET } from '#engine/recipes/techStack.ts';
import { Fold } from '../../features/recipes/Fold.tsx';
import { RecipeView } from '../../features/recipes/RecipeView.tsx';
import styles from './CSharpPage.module.css';

/** Every recipe, folded, for the two .NET stacks. */
export default function DotnetRecipes() {
  return RECIPE_TOPICS.map(({ title, recipes }) => (
    <section key={title} className={styles.topic} aria-label={title}>
      <h3 className={styles.name}>{title}</h3>
      <div>
        {Object.entries(recipes).map(([id, recipe]) => (
          <Fold key={id} summary={recipe.title}>
            <div className={styles.recipe}>
              <RecipeView source={{ topic: id }} offered={DOTNET} />
            </div>
          </Fold>
        ))}
      </div>
    </section>
  ));
}
