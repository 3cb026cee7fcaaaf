import { type ReactNode, useEffect, useRef, useState } from 'react';
import { getRecipeTitle, getStackRecipe } from '../../recipes/index.ts';
import { describeMissingCode } from '../../recipes/markdown.ts';
import type { TechStack } from '../../recipes/techStack.ts';
import { Dialog, FullScreenIcon, IconButton } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { CodeBlock } from './CodeBlock.tsx';
import { Fold } from './Fold.tsx';
import styles from './Recipe.module.css';
import { StackSwitch } from './StackSwitch.tsx';
import { useTechStack } from './techStackStore.ts';

type RecipeViewProps = {
  readonly reference: string;
  /** The stacks to offer, if not all. Until the user has chosen one of them, it shows the first. */
  readonly offered?: readonly TechStack[];
  readonly hasTitle?: boolean;
  /** It is in the side panel, and offers to open in a dialog. */
  readonly isNarrow?: boolean;
  /** The user has just opened it, perhaps at the lower edge of the panel. */
  readonly scrollsIntoView?: boolean;
};

/** A recipe for the user's stack, with the switch for that. */
export function RecipeView(props: RecipeViewProps) {
  const { reference, offered, hasTitle = false, isNarrow = false, scrollsIntoView = false } = props;
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (scrollsIntoView) root.current!.scrollIntoView?.({ block: 'nearest' });
  }, [scrollsIntoView]);
  const chosen = useTechStack();
  const stack = offered === undefined ? chosen : (offered.find((candidate) => candidate === chosen) ?? offered[0]);
  const [isEnlarged, setEnlarged] = useState(false);
  const enlarge = isNarrow && (
    <IconButton label="Enlarge the code" size="small" icon={<FullScreenIcon />} onClick={() => setEnlarged(true)} />
  );
  return (
    <div ref={root} className={styles.recipe}>
      {hasTitle && <p className={styles.title}>{getRecipeTitle(reference)}</p>}
      <StackSwitch stack={stack} offered={offered} />
      {stack && <RecipeCode reference={reference} stack={stack} tools={enlarge} />}
      {stack && <Extras reference={reference} stack={stack} />}
      {isEnlarged && <RecipeDialog reference={reference} onClose={() => setEnlarged(false)} />}
    </div>
  );
}

export function RecipeDialog({ reference, onClose }: { readonly reference: string; readonly onClose: () => void }) {
  return (
    <Dialog title={getRecipeTitle(reference)} size="full" onClose={onClose}>
      <RecipeView reference={reference} />
    </Dialog>
  );
}

type StackProps = { readonly reference: string; readonly stack: TechStack };

/** The blocks that a stack needs, without any control but their own. */
export function RecipeCode({ reference, stack, tools }: StackProps & { readonly tools?: ReactNode }) {
  const { main, note } = getStackRecipe(reference, stack);
  return (
    <div className={styles.recipe}>
      {main.length === 0 && <p>{describeMissingCode(stack)}</p>}
      {main.map((block) => (
        <CodeBlock key={block.label} {...{ reference, block, tools }} />
      ))}
      {note && <p>{renderInlineCode(note)}</p>}
    </div>
  );
}

/** Other ways to do it, ranges and sources, and the recipes that the traps mention. */
function Extras({ reference, stack }: StackProps) {
  const { main, more, related = [] } = getStackRecipe(reference, stack);
  const details = [...main, ...more].flatMap((block) => block.details ?? []);
  const others = related.filter((id) => getStackRecipe(id, stack).main.length > 0);
  return (
    <div className={styles.extras}>
      {more.map((block) => (
        <Fold key={block.label} summary={renderInlineCode(block.label)}>
          <CodeBlock reference={reference} block={block} />
        </Fold>
      ))}
      {others.map((id) => (
        <Fold key={id} summary={`See also: ${getRecipeTitle(id)}`}>
          <RecipeCode reference={id} stack={stack} />
        </Fold>
      ))}
      {details.length > 0 && (
        <Fold summary="Ranges and sources">
          <p>{renderInlineCode(details.join(' '))}</p>
        </Fold>
      )}
    </div>
  );
}
