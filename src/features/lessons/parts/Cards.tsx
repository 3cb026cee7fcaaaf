import { type ReactNode, useMemo } from 'react';
import type { Card, CardRun, CollapsedCards, StageContent } from '../../../curriculum/lesson.ts';
import { ReadingContext, useReading } from '../room.ts';
import { runAt, useScenarioOf } from './cardRun.ts';
import { Folded } from './Folded.tsx';
import { Names } from './Names.tsx';
import { Notes, Question } from './Notes.tsx';
import { Photo } from './Photo.tsx';
import { TheirWords, Words } from './Words.tsx';

/** A stage to read: all its cards, one below the other. */
export function StageCards({ stage: { cards, deeper = [] } }: { readonly stage: StageContent }) {
  return (
    <>
      <Cards cards={cards} />
      <Deeper more={deeper} />
    </>
  );
}

/** What leads further than the minutes allow. */
export const Deeper = ({ more }: { readonly more: readonly CollapsedCards[] }) =>
  more.map(({ title, cards }) => (
    <Folded key={title} title={`Go deeper: ${title}`}>
      <Cards cards={cards} />
    </Folded>
  ));

/** Cards below one another. What would give a run's answer away stands folded until the run has shown it. */
export function Cards({ cards, run: before, isOnStage = false }: CardsShown) {
  return groupsOf(cards).map(({ waits, after, cards: group }, place) => {
    const shown = group.map((card, row) => (
      <OneCard key={row} card={card} run={runAt(cards, cards.indexOf(card)) ?? before} isOnStage={isOnStage} />
    ));
    return waits === undefined ? (
      shown
    ) : (
      <AfterRun key={place} title={whenOf(waits)} run={after ?? before}>
        {shown}
      </AfterRun>
    );
  });
}

export function CardNotes({ card: { notes, isTheirs } }: { readonly card: Card }) {
  const Text = isTheirs ? TheirWords : Words;
  return (
    notes && (
      <Notes>
        <Text>{notes}</Text>
      </Notes>
    )
  );
}

function OneCard({ card, ...more }: CardShown) {
  return (
    <>
      {card.heading && <h3>{card.heading}</h3>}
      <CardBody card={card} {...more} />
      <CardNotes card={card} />
    </>
  );
}

type OfRun = {
  /** The run to which its words belong. */
  readonly run?: CardRun | undefined;
  /** Its run stands on the stage already, and needs no button. */
  readonly isOnStage?: boolean;
};
type CardsShown = OfRun & { readonly cards: readonly Card[] };
type CardShown = OfRun & { readonly card: Card };

export const whenOf = (waits: NonNullable<Card['waits']>): string => (waits === true ? 'After the run' : waits);

/** Somebody's own run counts as it is: they may have made several of one scenario, each with its own answer. */
function AfterRun({
  title,
  run,
  children,
}: {
  readonly title: string;
  readonly run: CardRun | undefined;
  readonly children: ReactNode;
}) {
  const own = useScenarioOf(run?.own && run);
  return (
    <Folded title={title} after={run?.own ? own : run?.preset}>
      {children}
    </Folded>
  );
}

type Group = { readonly waits: Card['waits']; readonly after: CardRun | undefined; readonly cards: Card[] };

function groupsOf(cards: readonly Card[]): readonly Group[] {
  const groups: Group[] = [];
  let run: CardRun | undefined;
  for (const card of cards) {
    const last = groups.at(-1);
    if (last !== undefined && last.waits === card.waits) last.cards.push(card);
    else groups.push({ waits: card.waits, after: run, cards: [card] });
    run = card.runs?.at(-1) ?? run;
  }
  return groups;
}

/** A card without its heading and its notes. */
export function CardBody({ card, run: ofRun, isOnStage = false }: CardShown) {
  const { words: here, parts } = useReading();
  const words = here.from?.get(card) ?? here;
  const { say, isTheirs, part, question, guess, guessAgain, exercise, attack, runs = [], asks = [], more = [] } = card;
  const run = useScenarioOf(ofRun);
  const Text = isTheirs ? TheirWords : Words;
  const below = (
    <>
      {!isOnStage && runs.map((one) => <parts.Open key={`${one.preset} ${one.label}`} run={one} />)}
      {asks.map((one) => (
        <parts.Ask key={`${one.preset} ${one.label}`} ask={one} />
      ))}
      {more.map(({ title, cards }) => (
        <Folded key={title} title={title}>
          <Cards cards={cards} run={ofRun} />
        </Folded>
      ))}
    </>
  );
  const asked = words.questions.find(({ n }) => n === question);
  return (
    <ReadingContext value={useMemo(() => ({ words, parts }), [words, parts])}>
      {say && <Text run={run}>{say}</Text>}
      {part === 'photo' && <Photo />}
      {part === 'names' && words.names && <Names {...words.names} />}
      {part === 'ladder' && <parts.Ladder />}
      {part === 'policies' && <parts.Policies />}
      {part === 'hundred' && words.challenge && <parts.Hundred challenge={words.challenge} />}
      {guess && <parts.Guess id={guess.id}>{guess.ask}</parts.Guess>}
      {guessAgain && <parts.GuessAgain id={guessAgain.id}>{guessAgain.ask}</parts.GuessAgain>}
      {exercise && (
        <parts.Exercise id={exercise.id} challenge={exercise.sliders && words.challenge}>
          {exercise.sliders && <Cards cards={exercise.sliders} />}
        </parts.Exercise>
      )}
      {attack && <parts.Attack exercise={attack} />}
      {asked ? <Question asked={asked}>{below}</Question> : below}
    </ReadingContext>
  );
}
