import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { CheckDetail } from '#engine/recipes/checks.ts';
import { type FixCode, getFixRecipe, getStacksWithCode } from '#engine/recipes/fixCode.ts';
import { getRecipeTitle, getStackRecipe } from '#engine/recipes/index.ts';
import { describeMissingCode } from '#engine/recipes/markdown.ts';
import { TECH_STACK_NAMES, TECH_STACKS, type TechStack } from '#engine/recipes/techStack.ts';
import { Button, cx, Dialog, FullScreenIcon, IconButton } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { CodeBlock } from './CodeBlock.tsx';
import { Fold } from './Fold.tsx';
import { PreviewCode } from './PreviewCode.tsx';
import styles from './Recipe.module.css';
import { StackSwitch } from './StackSwitch.tsx';
import { useTechStack } from './techStackStore.ts';

/** The code under a fix, or a recipe as a topic of its own. */
export type RecipeSource = FixCode | { readonly topic: string };

const getReference = (source: RecipeSource): string => ('topic' in source ? source.topic : source.recipe);

const getRecipe = (source: RecipeSource, stack: TechStack) =>
  'topic' in source ? getStackRecipe(source.topic, stack) : getFixRecipe(source, stack);

type RecipeViewProps = {
  readonly source: RecipeSource;
  /** The stacks to offer, if not all. Until the user has chosen one of them, it shows the first. */
  readonly offered?: readonly TechStack[];
  readonly checks?: CheckDetail;
  readonly hasTitle?: boolean;
  /** It is in the side panel, and offers to open in a dialog. */
  readonly isNarrow?: boolean;
  /** The user has just opened it, perhaps at the lower edge of the panel. */
  readonly scrollsIntoView?: boolean;
};

/** A recipe for the user's stack, with the switch for that. */
export function RecipeView(props: RecipeViewProps) {
  const { source, offered, checks = 'full', hasTitle = false, isNarrow = false, scrollsIntoView = false } = props;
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
      {hasTitle && <p className={styles.title}>{getRecipeTitle(getReference(source))}</p>}
      <StackSwitch stack={stack} offered={offered} />
      {stack && <RecipeCode source={source} stack={stack} checks={checks} tools={enlarge} />}
      {stack && <Extras source={source} stack={stack} checks={checks} />}
      {isEnlarged && <RecipeDialog source={source} onClose={() => setEnlarged(false)} />}
    </div>
  );
}

/** A recipe with a fold for each stack, which needs no script. */
export function RecipeForEveryStack({ source }: Pick<RecipeViewProps, 'source'>) {
  return TECH_STACKS.map((stack) => {
    const { main, note } = getRecipe(source, stack);
    if (main.length === 0 && note === undefined) return null;
    return (
      <Fold key={stack} summary={`${main.length > 0 ? 'The code' : 'A note'} for ${TECH_STACK_NAMES[stack]}`}>
        <div className={cx(styles.recipe, styles.indented)}>
          <RecipeCode source={source} stack={stack} checks="full" />
          <Extras source={source} stack={stack} checks="full" />
        </div>
      </Fold>
    );
  });
}

type RecipeDialogProps = Pick<RecipeViewProps, 'source' | 'offered'> & { readonly onClose: () => void };

export function RecipeDialog({ source, offered, onClose }: RecipeDialogProps) {
  return (
    <Dialog title={getRecipeTitle(getReference(source))} size="full" onClose={onClose}>
      <RecipeView source={source} offered={offered} />
    </Dialog>
  );
}

/** The lines that do a fix, and a button that opens its whole recipe. Only the chosen stack's lines are shown. */
export function RecipePreview({ source }: { readonly source: FixCode }) {
  const [isOpen, setOpen] = useState(false);
  const chosen = useTechStack();
  const offered = getStacksWithCode(source);
  if (offered.length === 0) return null;
  const stack = offered.find((candidate) => candidate === chosen);
  return (
    <div className={styles.block}>
      <div className={styles.head}>
        {stack && <span className={styles.label}>{TECH_STACK_NAMES[stack]}</span>}
        <Button size="small" icon={<FullScreenIcon />} aria-haspopup="dialog" onClick={() => setOpen(true)}>
          {stack ? 'Show all the code' : 'Show the code'}
        </Button>
      </div>
      {stack && <PreviewCode code={source} stack={stack} />}
      {isOpen && <RecipeDialog source={source} offered={chosen && offered} onClose={() => setOpen(false)} />}
    </div>
  );
}

type StackProps = { readonly source: RecipeSource; readonly stack: TechStack; readonly checks: CheckDetail };

/** The blocks that a stack needs, without any control but their own. */
function RecipeCode({ source, stack, checks, tools }: StackProps & { readonly tools?: ReactNode }) {
  const { main, note } = getRecipe(source, stack);
  return (
    <div className={styles.recipe}>
      {main.length === 0 && <p>{describeMissingCode(stack)}</p>}
      {main.map((block) => (
        <CodeBlock key={block.label} reference={getReference(source)} block={block} checks={checks} tools={tools} />
      ))}
      {note && <p>{renderInlineCode(note)}</p>}
    </div>
  );
}

/** Other ways to do it, ranges and sources, and the recipes that the traps mention. */
function Extras({ source, stack, checks }: StackProps) {
  const { main, more, related = [] } = getRecipe(source, stack);
  const details = [...main, ...more].flatMap((block) => block.details ?? []);
  const others = related.filter((id) => getStackRecipe(id, stack).main.length > 0);
  return (
    <div className={styles.extras}>
      {more.map((block) => (
        <Fold key={block.label} summary={renderInlineCode(block.label)}>
          <CodeBlock reference={getReference(source)} block={block} checks={checks} />
        </Fold>
      ))}
      {others.map((id) => (
        <Fold key={id} summary={`See also: ${getRecipeTitle(id)}`}>
          <RecipeCode source={{ topic: id }} stack={stack} checks={checks} />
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
