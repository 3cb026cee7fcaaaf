import { Fragment, type ReactNode } from 'react';
import { type InlineNode, parseMarkup } from '../../../curriculum/markup.ts';
import { formatScenarioValue, parseValueReference } from '../../../curriculum/scenarioValue.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { usePreset } from '../../../state/useCatalogue.ts';
import { Concept } from './Concept.tsx';

/** Renders a card's markup. `{placeholders}` refer to `run` unless they name another preset. */
export function LessonMarkup({ children, run }: { readonly children: string; readonly run?: Scenario | undefined }) {
  return <Markup text={children} run={run} link={TrustedLink} />;
}

/** Renders user-written markup, in which links stay plain text. */
export function UntrustedMarkup({ children, run }: { readonly children: string; readonly run?: Scenario | undefined }) {
  return <Markup text={children} run={run} link={LiteralLink} />;
}

const LiteralLink: Link = ({ typed }) => typed;

type Link = (link: Extract<InlineNode, { is: 'link' }> & { readonly children: ReactNode }) => ReactNode;

const TrustedLink: Link = ({ to, children }) =>
  /^(?:https:|#)/.test(to) ? <a href={to}>{children}</a> : <Concept id={to}>{children}</Concept>;

function Markup({
  text,
  run,
  link: Link,
}: {
  readonly text: string;
  readonly run: Scenario | undefined;
  readonly link: Link;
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
        return <code>{node.text}</code>;
      case 'link':
        return <Link {...node}>{renderNodes(node.pieces)}</Link>;
      case 'number':
        return <ScenarioValue reference={node.of} typed={node.typed} run={run} />;
    }
  };
  return parseMarkup(text).map((block, index) =>
    block.is === 'paragraph' ? (
      <p key={index}>{renderNodes(block.pieces)}</p>
    ) : (
      <ul key={index}>
        {block.items.map((item, row) => (
          <li key={row}>{renderNodes(item)}</li>
        ))}
      </ul>
    ),
  );
}

/** Resolves a placeholder to a scenario's value, or shows it literally if that fails. */
function ScenarioValue({
  reference,
  typed,
  run,
}: {
  readonly reference: string;
  readonly typed: string;
  readonly run: Scenario | undefined;
}) {
  const { preset, of, as } = parseValueReference(reference);
  const other = usePreset(preset ?? '');
  const scenario = preset === undefined ? run : other;
  return (scenario && formatScenarioValue(scenario, of, as)) ?? typed;
}
