import { Fragment, type KeyboardEvent, type ReactNode } from 'react';
import { type CheckDetail, describeCheck } from '#engine/recipes/checks.ts';
import { getRecipeId, RECIPES } from '#engine/recipes/index.ts';
import type { Block } from '#engine/recipes/recipe.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import { Label } from '../../ui/Label.tsx';
import styles from './Recipe.module.css';
import { tokensByRecipe } from './tokens.prepared.ts';

type CodeBlockProps = {
  readonly reference: string;
  readonly block: Block;
  readonly checks: CheckDetail;
  /** Beside the copy button. */
  readonly tools?: ReactNode;
};

/** The player's arrow keys move the playhead. Here they scroll. */
const keepArrowKeys = (event: KeyboardEvent) => event.key.startsWith('Arrow') && event.stopPropagation();

/** One block of a recipe, with its trap and how it was checked. */
export function CodeBlock({ reference, block, checks, tools }: CodeBlockProps) {
  const { label, check, code, note, trap } = block;
  const checkText = describeCheck(check, checks);
  return (
    <div className={styles.block}>
      <div className={styles.head}>
        <span className={styles.label}>{renderInlineCode(label)}</span>
        {tools}
        <CopyButton text={code} size="small">
          Copy
        </CopyButton>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
      <pre className={styles.code} tabIndex={0} translate="no" onKeyDown={keepArrowKeys}>
        <HighlightedCode reference={reference} block={block} />
      </pre>
      {note && <p>{renderInlineCode(note)}</p>}
      {trap && (
        <p>
          <Label className={styles.trap}>The trap</Label> {renderInlineCode(trap)}
        </p>
      )}
      {checkText && <p className={styles.muted}>{renderInlineCode(checkText)}</p>}
    </div>
  );
}

type HighlightedCodeProps = Pick<CodeBlockProps, 'reference' | 'block'> & {
  /** The range of the block's code to show. */
  readonly from?: number;
  readonly to?: number;
  readonly renderText?: (text: string) => ReactNode;
};

export function HighlightedCode(props: HighlightedCodeProps) {
  const { reference, block, from = 0, to = block.code.length, renderText = String } = props;
  const id = getRecipeId(reference);
  const allTokens = tokensByRecipe[id]![RECIPES[id]!.blocks.indexOf(block)]!;
  const tokens = allTokens.filter(([start, end]) => end > from && start < to);
  const render = (start: number, end: number) => renderText(block.code.slice(Math.max(from, start), Math.min(to, end)));
  return (
    <code translate="no">
      {tokens.map(([start, end, kind], index) => (
        <Fragment key={start}>
          {render(tokens[index - 1]?.[1] ?? from, start)}
          <span className={styles[kind]}>{render(start, end)}</span>
        </Fragment>
      ))}
      {render(tokens.at(-1)?.[1] ?? from, to)}
    </code>
  );
}
