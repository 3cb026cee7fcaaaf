import { Fragment, type ReactNode, useState } from 'react';
import { type InlineNode, parseMarkup } from '#engine/curriculum/markup.ts';
import { fillPlaceholder, type ValueSource } from '#engine/curriculum/placeholders.ts';
import { parseValueReference } from '#engine/curriculum/scenarioValue.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { usePreset } from '../../../state/useCatalogue.ts';
import { lazyComponent } from '../../../ui/index.ts';
import { useIsPlainProjector } from '../projectorContext.ts';
import { InlineCode } from './InlineCode.tsx';
import styles from './parts.module.css';

// Lazy, so that a verdict doesn't load the whole glossary.
const ConceptPopover = lazyComponent('the definition', () => import('./ConceptPopover.tsx'));

/** `{placeholders}` refer to `run` unless they name another preset. */
type Values = Pick<ValueSource, 'metrics' | 'secondMetrics'> & { readonly run?: Scenario | undefined };
type MarkupProps = Values & { readonly children: string };

/** Renders a lesson's markup. */
export function LessonMarkup({ children, ...values }: MarkupProps) {
  return <Markup text={children} values={values} link={TrustedLink} />;
}

/** Renders one paragraph of markup without an element around it. */
export function InlineMarkup({ children, ...values }: MarkupProps) {
  return <Markup text={children} values={values} link={TrustedLink} paragraph={Fragment} />;
}

/** Renders user-written markup, in which links stay plain text. */
export function UntrustedMarkup({ children, lang, ...values }: MarkupProps & { readonly lang: string | undefined }) {
  return <Markup text={children} values={values} link={LiteralLink} attributes={{ dir: 'auto', lang }} />;
}

const LiteralLink: Link = ({ typed }) => typed;

type Link = (link: Extract<InlineNode, { is: 'link' }> & { readonly children: ReactNode }) => ReactNode;

const TrustedLink: Link = ({ to, children }) => {
  // Another website gets its own tab: this one may be the projector, its notes, or following it.
  if (to.startsWith('https:'))
    return (
      <a href={to} target="_blank" rel="noreferrer">
        {children}
      </a>
    );
  return to.startsWith('#') ? <a href={to}>{children}</a> : <Concept id={to}>{children}</Concept>;
};

function Markup({
  text,
  values,
  link: Link,
  paragraph: Paragraph = 'p',
  attributes,
}: {
  readonly text: string;
  readonly values: Values;
  readonly link: Link;
  readonly paragraph?: 'p' | typeof Fragment;
  /** For each paragraph and list. */
  readonly attributes?: { readonly dir: 'auto'; readonly lang: string | undefined };
}) {
  const renderNodes = (nodes: readonly InlineNode[]): ReactNode =>
    nodes.map((node, index) => <Fragment key={index}>{renderNode(node)}</Fragment>);
  const renderNode = (node: InlineNode): ReactNode => {
    if (typeof node === 'string') return node;
    switch (node.is) {
      case 'strong':
        return <strong>{renderNodes(node.pieces)}</strong>;
      case 'em':
        return <em>{renderNodes(node.pieces)}</em>;
      case 'code':
        return <InlineCode>{node.text}</InlineCode>;
      case 'link':
        return <Link {...node}>{renderNodes(node.pieces)}</Link>;
      case 'number':
        return <Placeholder reference={node.of} typed={node.typed} {...values} />;
    }
  };
  return parseMarkup(text).map((block, index) =>
    block.is === 'paragraph' ? (
      <Paragraph key={index} {...attributes}>
        {renderNodes(block.pieces)}
      </Paragraph>
    ) : (
      <ul key={index} {...attributes}>
        {block.items.map((item, row) => (
          <li key={row}>{renderNodes(item)}</li>
        ))}
      </ul>
    ),
  );
}

/** Resolves a placeholder to a value of the scenario or the run, or shows it literally if that fails. */
function Placeholder({
  reference,
  typed,
  run,
  ...metrics
}: Values & { readonly reference: string; readonly typed: string }) {
  const other = usePreset(parseValueReference(reference).preset ?? '');
  return fillPlaceholder(reference, { scenario: run, ...metrics, getPreset: () => other }) ?? typed;
}

/** A glossary term that shows its definition in a popover, with a link to the full entry. */
function Concept({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  const [anchor, setAnchor] = useState<HTMLButtonElement>();
  if (useIsPlainProjector()) return <strong>{children}</strong>;
  return (
    <>
      <button
        type="button"
        className={styles.concept}
        aria-haspopup="dialog"
        aria-expanded={anchor !== undefined}
        onClick={(event) => setAnchor(event.currentTarget)}
      >
        {children}
      </button>
      {anchor && <ConceptPopover id={id} anchor={anchor} onClose={() => setAnchor(undefined)} />}
    </>
  );
}
