import { Fragment } from 'react';
import type { FixCode } from '#engine/recipes/fixCode.ts';
import { getPreview } from '#engine/recipes/preview.ts';
import type { TechStack } from '#engine/recipes/techStack.ts';
import { cx } from '../../ui/index.ts';
import { HighlightedCode } from './CodeBlock.tsx';
import styles from './Recipe.module.css';

/** The lines that do a fix. They wrap, and a dashed rule marks where others are left out. */
export function PreviewCode({ code, stack }: { readonly code: FixCode; readonly stack: TechStack }) {
  return (
    <pre className={cx(styles.code, styles.preview)} translate="no">
      {getPreview(code, stack).map(({ block, lines }) => (
        <span key={`${block.label} ${lines[0]!.from}`} className={styles.passage}>
          {lines.map(({ from, to, depth }) => (
            <span key={from} className={styles.line} style={{ marginInlineStart: `${depth}ch` }}>
              <HighlightedCode reference={code.recipe} {...{ block, from, to }} renderText={renderWithBreaks} />
            </span>
          ))}
        </span>
      ))}
    </pre>
  );
}

/** Lets a line wrap after an opening parenthesis and before a member's dot, instead of inside a name. */
function renderWithBreaks(text: string) {
  const parts = text.replace(/\((?!\))|(?=\.[a-z])/gi, '$&\n').split('\n');
  return parts.map((part, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ));
}
