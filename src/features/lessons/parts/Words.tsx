import { Fragment, type ReactNode } from 'react';
import { type InlineNode, parseMarkup } from '../../../curriculum/markup.ts';
import { formatScenarioValue, parseValueReference } from '../../../curriculum/scenarioValue.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { usePreset } from '../../../state/useCatalogue.ts';
import { Concept } from './Concept.tsx';

/** The text of a card. Its `{numbers}` are those of `run`, where they name no other scenario. */
export function Words({ children, run }: { readonly children: string; readonly run?: Scenario | undefined }) {
  return <Marked text={children} run={run} link={OurLink} />;
}

/** Somebody else's words: what looks like a link is text. */
export function TheirWords({ children, run }: { readonly children: string; readonly run?: Scenario | undefined }) {
  return <Marked text={children} run={run} link={AsTyped} />;
}

const AsTyped: Link = ({ typed }) => typed;

type Link = (link: Extract<InlineNode, { is: 'link' }> & { readonly children: ReactNode }) => ReactNode;

const OurLink: Link = ({ to, children }) =>
  /^(?:https:|#)/.test(to) ? <a href={to}>{children}</a> : <Concept id={to}>{children}</Concept>;

function Marked({
  text,
  run,
  link: Link,
}: {
  readonly text: string;
  readonly run: Scenario | undefined;
  readonly link: Link;
}) {
  const inWords = (pieces: readonly InlineNode[]): ReactNode =>
    pieces.map((piece, place) => <Fragment key={place}>{inWord(piece)}</Fragment>);
  const inWord = (piece: InlineNode): ReactNode => {
    if (typeof piece === 'string') return piece;
    switch (piece.is) {
      case 'strong':
        return <strong>{inWords(piece.pieces)}</strong>;
      case 'em':
        return <em>{inWords(piece.pieces)}</em>;
      case 'code':
        return <code>{piece.text}</code>;
      case 'link':
        return <Link {...piece}>{inWords(piece.pieces)}</Link>;
      case 'number':
        return <NumberOf named={piece.of} typed={piece.typed} run={run} />;
    }
  };
  return parseMarkup(text).map((block, place) =>
    block.is === 'paragraph' ? (
      <p key={place}>{inWords(block.pieces)}</p>
    ) : (
      <ul key={place}>
        {block.items.map((item, row) => (
          <li key={row}>{inWords(item)}</li>
        ))}
      </ul>
    ),
  );
}

/** A number of a scenario, from the scenario itself; what names none stands as it was typed. */
function NumberOf({
  named,
  typed,
  run,
}: {
  readonly named: string;
  readonly typed: string;
  readonly run: Scenario | undefined;
}) {
  const { preset, of, as } = parseValueReference(named);
  const other = usePreset(preset ?? '');
  const scenario = preset === undefined ? run : other;
  return (scenario && formatScenarioValue(scenario, of, as)) ?? typed;
}
