import { formatList, uncapitalize } from '#common/utils/text.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { PlayedIncident } from '#runs/on-call/playIncident.ts';
import { getListing, getPhrase, listOptions, type Stage } from '#runs/on-call/shift.ts';
import { TOUR_OF_WORLD } from '#worlds/registry/tours.ts';
import { createLink } from '../../state/links.ts';
import { to } from '../../state/route.ts';
import { Button } from '../../ui/index.ts';
import { Explanations } from '../story/Explanations.tsx';
import { StoryChart } from '../story/StoryChart.tsx';
import { Mark } from './Incident.tsx';
import styles from './OnCall.module.css';
import { Sheet } from './Sheet.tsx';

type Props = {
  readonly stage: Stage;
  readonly played: PlayedIncident;
  /** The option that worked. */
  readonly optionId: string;
  readonly nextLabel: string;
  onNext(): void;
};

/** The story's chart and its *Why*, with the fix's usual name, its cost, and any other option that works. */
export function Debrief({ stage, played, optionId, nextLabel, onNext }: Props) {
  const { title, world } = getListing(stage);
  const { firstMove } = stage;
  const options = listOptions(stage).filter(({ id }) => id !== firstMove);
  const { scenario, alertMicros, why, afterword, failure, firstFix } = played;
  const { chart, price, sentence } = played.options[optionId]!;
  function name(id: string): string {
    const { term } = played.options[id] ?? firstFix!;
    return `${getPhrase(stage, id)}${term ? ` (“${term}”)` : ''}`;
  }
  const others = options
    .filter(({ id, verdict }) => verdict === 'fixes' && id !== optionId)
    .map(({ id }) => uncapitalize(name(id)));
  const help = [
    firstMove && `This took two changes, in either order. ${name(firstMove)}. The cost: ${firstFix!.price}`,
    `${name(optionId)}.`,
    price ? `The cost: ${price}` : sentence,
    others.length > 0 && `You could also ${formatList(others, 'or')}.`,
    afterword,
  ];
  const link = createLink(scenario, { viewMs: microsToMs(alertMicros) });
  return (
    <Sheet
      title={title}
      onNext={onNext}
      buttons={
        <Button kind="primary" size="large" onClick={onNext}>
          {nextLabel}
        </Button>
      }
    >
      <StoryChart chart={chart} />
      <Explanations why={why} help={help.filter(Boolean).join(' ')} earlier={title} />
      <details className={styles.others}>
        <summary>What the other options do</summary>
        {options
          .filter(({ id }) => id !== optionId)
          .map(({ id, phrase, verdict }) => (
            <p key={id}>
              <Mark verdict={verdict} /> <b>{`${phrase}.`}</b> {played.options[id]!.sentence}
            </p>
          ))}
      </details>
      <p className={styles.links}>
        {link && <a href={link}>Open it in the playground</a>}{' '}
        {failure?.pageId && <a href={getPageAddress(failure.pageId)}>{`Troubleshoot: ${failure.name}`}</a>}{' '}
        <a href={to.tour(TOUR_OF_WORLD[world].name)}>Take this system’s tour</a>
      </p>
    </Sheet>
  );
}
