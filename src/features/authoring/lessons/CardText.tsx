import { useEffect, useState } from 'react';
import type { CardRun, LessonContent } from '../../../curriculum/lesson.ts';
import type { CustomCard } from '../../../simulation/scenarios/customLesson.ts';
import { keepTrying } from '../../../ui/keepTrying.ts';
import { lessonParts } from '../../exercises/lessonParts.ts';
import { Cards } from '../../lessons/parts/Cards.tsx';
import { ReadingContext } from '../../lessons/room.ts';
import { WithWords } from '../../lessons/WithWords.tsx';
import { cardsOf } from './asLesson.ts';
import { type FoundPiece, pieceOf } from './pieces.ts';

const NO_WORDS: Pick<LessonContent, 'questions'> = { questions: [] };
const OWN = { words: NO_WORDS as LessonContent, parts: lessonParts };

/** What is said about the run of a card: by the author of the lesson, or by the workshop from which it is taken. */
export function CardText({
  card,
  run,
}: {
  readonly card: CustomCard | string;
  /** The run before it, for words alone. */
  readonly run: CardRun | undefined;
}) {
  if (typeof card === 'string') return <PieceText card={card} />;
  return (
    <ReadingContext value={OWN}>
      <Cards cards={cardsOf(card)} run={run} isOnStage />
    </ReadingContext>
  );
}

function PieceText({ card }: { readonly card: string }) {
  const found = usePiece(card);
  if (found === undefined) return null;
  const { lesson, piece } = found;
  const [first, ...more] = piece.cards;
  // Its heading is the name of the card.
  const { heading: _, ...rest } = first!;
  const isOneRun = piece.cards.flatMap(({ runs = [] }) => runs).length === 1;
  return (
    <WithWords lesson={lesson} parts={lessonParts}>
      {() => <Cards cards={[rest, ...more]} isOnStage={isOneRun} />}
    </WithWords>
  );
}

/** The piece that a card names, as soon as its workshop's words are here. */
export function usePiece(card: CustomCard | string | undefined): FoundPiece | undefined {
  const [found, setFound] = useState<{ readonly card: string; readonly piece: FoundPiece | undefined }>();
  useEffect(() => {
    if (typeof card !== 'string') return;
    return keepTrying(
      () => pieceOf(card),
      (piece) => setFound({ card, piece }),
    );
  }, [card]);
  return found?.card === card ? found?.piece : undefined;
}
