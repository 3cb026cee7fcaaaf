import type { FixText } from '#engine/failures/failureTexts.ts';
import { Fold } from '../../../features/recipes/Fold.tsx';
import { RecipeForEveryStack, RecipeView } from '../../../features/recipes/RecipeView.tsx';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import { useIsStaticPage } from '../../../ui/staticPage.ts';
import styles from './FixList.module.css';

/** A page's fixes, in the order in which to try them. */
export function FixList({ fixes }: { readonly fixes: readonly FixText[] }) {
  return (
    <ol className={styles.fixes}>
      {fixes.map((fix) => (
        <FixItem key={fix.name} fix={fix} />
      ))}
    </ol>
  );
}

function FixItem({ fix }: { readonly fix: FixText }) {
  const { name, steps, price, canLoseData } = fix;
  const isStatic = useIsStaticPage();
  const priceText = (
    <>
      <b>The cost:</b> {renderInlineCode(price)}
    </>
  );
  return (
    <li>
      <h3>{renderInlineCode(name)}</h3>
      {canLoseData && (
        <div className={styles.warning} role="note">
          <strong>This can lose data.</strong>
          <p>{priceText}</p>
        </div>
      )}
      {steps && <Steps lines={steps.split('\n')} />}
      {!canLoseData && <p className={styles.price}>{priceText}</p>}
      {fix.recipe && (
        <div className={styles.code}>
          {isStatic ? (
            <RecipeForEveryStack source={fix} />
          ) : (
            <Fold summary="Show the code">
              <RecipeView source={fix} />
            </Fold>
          )}
        </div>
      )}
    </li>
  );
}

function Steps({ lines }: { readonly lines: readonly string[] }) {
  if (lines.length === 1) return <p>{renderInlineCode(lines[0]!)}</p>;
  return (
    <ol className={styles.steps} type="a">
      {lines.map((line) => (
        <li key={line}>
          <p>{renderInlineCode(line)}</p>
        </li>
      ))}
    </ol>
  );
}
