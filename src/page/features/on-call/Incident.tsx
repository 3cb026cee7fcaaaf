import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  useCallback,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { useStore } from 'zustand';
import { uncapitalize } from '#common/utils/text.ts';
import type { OptionVerdict } from '#engine/curriculum/incident.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { hideCauses } from '#runs/on-call/hideCauses.ts';
import type { Counter, PlayedIncident, PlayedOption } from '#runs/on-call/playIncident.ts';
import { type Deal, getListing, getPhrase, getPoints, getStage, listOptions } from '#runs/on-call/shift.ts';
import { Button, cx } from '../../ui/index.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { useDoubleTapGuard } from '../screens/useDoubleTapGuard.ts';
import { useScreenKeys } from '../screens/useScreenKeys.ts';
import { createPlayhead } from '../story/playhead.ts';
import { PlayheadPicture } from '../story/StoryPicture.tsx';
import styles from './OnCall.module.css';
import { ProcessDialog } from './ProcessDialog.tsx';

/** In real time. A longer period plays faster. */
const MAX_LEAD_IN_MS = 10_000;
const MAX_TRY_MS = 12_000;
const SECOND_ALERT = 'It isn’t over yet';
const HIDDEN_CLUE = 'Your first change is working, but something else is still wrong.';
const NO_TARGETS: readonly string[] = [];

const VERDICTS = {
  fixes: { title: 'That worked.', mark: '✓' },
  half: { title: 'That’s half of the fix, so it stays.', mark: '½' },
  helps: { title: 'That only helped.', mark: '◐' },
  fails: { title: 'That didn’t work.', mark: '✕' },
};

const CONTINUE_LABELS: { readonly [verdict in OptionVerdict]?: string } = {
  fixes: 'See why it broke',
  half: 'Make your second change',
};

type Props = {
  readonly deal: Deal;
  readonly played: PlayedIncident;
  readonly tries: readonly string[];
};

/** A room's vote on an alert's options. */
export type Vote = {
  /** Below the options. */
  readonly fields: ReactNode;
  /** The option that a clicker chooses, unless it has moved to another. */
  readonly mostPopularId: string | undefined;
};

type AlertProps = Props & { readonly vote?: Vote | undefined; onChoose(optionId: string): void };

/** Plays a run from one moment to another, at its own speed if that takes at most `maxMs`. */
function usePlayback(
  scenario: Scenario,
  { times }: PlayedIncident,
  fromMicros: Micros,
  toMicros: Micros,
  maxMs: number,
  plays = true,
) {
  const [playhead] = useState(() => {
    const speed = Math.max(scenario.speed, (toMicros - fromMicros) / (1_000 * maxMs));
    const created = createPlayhead({ ...scenario, speed }, true, plays ? fromMicros : toMicros);
    if (plays) created.play(fromMicros, toMicros);
    return created;
  });
  const index = useStore(playhead.store, ({ micros }) => times.findLastIndex((sampleMicros) => sampleMicros <= micros));
  // At the end, other buttons take the place of *Skip*.
  const subscribeToEnd = useCallback(
    (onEnd: () => void) =>
      playhead.store.subscribe(({ micros }, before) => before.micros < toMicros && micros >= toMicros && onEnd()),
    [playhead, toMicros],
  );
  return {
    playhead,
    guardClick: useDoubleTapGuard(subscribeToEnd),
    index,
    isOver: times[index]! >= toMicros,
    skip: () => playhead.show(toMicros),
    replay: () => playhead.play(fromMicros, toMicros),
  };
}

/** The fault strikes, the run pauses, and the player chooses. */
export function Alert({ deal, played, tries, vote, onChoose }: AlertProps) {
  const { scenario, times, alertMicros, system, clue, harm } = played;
  const stage = getStage(deal, tries);
  const { firstMove, triedIds } = stage;
  const { playhead, guardClick, index, isOver, skip, replay } = usePlayback(
    scenario,
    played,
    times[0]!,
    alertMicros,
    MAX_LEAD_IN_MS,
    tries.length === 0,
  );
  const [hasFired, setFired] = useState(isOver);
  if (isOver && !hasFired) setFired(true);
  const [inspected, setInspected] = useState<Address>();
  const options = listOptions(stage);
  const group = useRef<HTMLFieldSetElement>(null);

  const listButtons = () => [...(group.current?.querySelectorAll<HTMLButtonElement>('button:enabled') ?? [])];
  const findFocused = () => listButtons().find((button) => button === document.activeElement);
  function moveFocus(step: 1 | -1): void {
    const buttons = listButtons();
    const focused = findFocused();
    buttons.at(focused ? (buttons.indexOf(focused) + step) % buttons.length : 0)?.focus();
  }
  function onArrow(event: KeyboardEvent): void {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    moveFocus(event.key === 'ArrowDown' ? 1 : -1);
  }
  function chooseByClicker(): void {
    const focused = findFocused();
    if (focused) focused.click();
    else if (vote?.mostPopularId) onChoose(vote.mostPopularId);
    // A trainer who only presses on must not choose for the room.
    else if (vote === undefined) moveFocus(1);
  }
  // A clicker has two keys. One moves through the options, and the other chooses.
  useScreenKeys({
    next: hasFired ? chooseByClicker : skip,
    back: () => moveFocus(1),
    findOtherAction(key) {
      const option = options[Number(key) - 1];
      return hasFired && option && !triedIds.includes(option.id) ? () => onChoose(option.id) : undefined;
    },
  });

  return (
    <Layout
      tone={isOver ? 'alarm' : 'calm'}
      title={
        isOver ? (firstMove ? SECOND_ALERT : getListing(deal).alert) : firstMove ? 'The run so far' : 'No alert yet'
      }
      subtitle={clue && deal.isHard ? HIDDEN_CLUE : (clue ?? system)}
      isAnnounced
      guardClick={guardClick}
      counters={hasFired && <Figure counter={harm} index={index} />}
      picture={
        <PlayheadPicture
          {...{ playhead }}
          isPlayground
          targets={NO_TARGETS}
          onPoint={isOver ? setInspected : undefined}
          pointVerb="Inspect"
          editPicture={deal.isHard && hideCauses}
        />
      }
    >
      {hasFired ? (
        <>
          <fieldset ref={group} className={styles.options} aria-label="What do you change?" onKeyDown={onArrow}>
            {options.map(({ id, phrase, verdict }, position) => (
              <button
                key={id}
                type="button"
                disabled={triedIds.includes(id)}
                aria-keyshortcuts={String(position + 1)}
                onClick={() => onChoose(id)}
              >
                {triedIds.includes(id) && <Mark verdict={verdict} />}{' '}
                {keepNumbersAttached(id === firstMove ? `Still in force: ${uncapitalize(phrase)}` : phrase)}
              </button>
            ))}
          </fieldset>
          {vote?.fields}
          <p className={styles.aside}>
            <span>{`Worth ${getPoints(deal, tries)} points. Press any part to inspect it.`}</span>
            <Button kind="plain" size="small" onClick={isOver ? replay : skip}>
              {isOver ? 'Watch it again' : 'Skip'}
            </Button>
          </p>
        </>
      ) : (
        <>
          <p className={styles.waiting}>Watch closely. Something is about to go wrong.</p>
          <Button kind="plain" size="small" onClick={skip}>
            Skip
          </Button>
        </>
      )}
      {inspected && (
        <ProcessDialog
          session={playhead.session}
          address={inspected}
          hidesFaults={deal.isHard}
          onClose={() => setInspected(undefined)}
        />
      )}
    </Layout>
  );
}

/** The run goes on with the latest choice, and one sentence judges it. */
export function Try({ deal, played, tries, onContinue }: Props & { onContinue(): void }) {
  const { times, alertMicros } = played;
  const optionId = tries.at(-1)!;
  const option = played.options[optionId]!;
  const { playhead, guardClick, index, isOver, skip } = usePlayback(
    option.scenario,
    played,
    alertMicros,
    times.at(-1)!,
    MAX_TRY_MS,
  );
  const isChange = optionId !== 'nothing';
  const isSolved = isOver && option.verdict === 'fixes';
  const editPicture = deal.isHard && !isSolved ? hideCauses : undefined;
  useScreenKeys({ next: isOver ? onContinue : skip, back: undefined });
  return (
    <Layout
      {...describeAlert(deal, option, index, played.endText)}
      subtitle={`You chose: ${getPhrase(deal, optionId)}.`}
      guardClick={guardClick}
      counters={
        <>
          <Figure counter={option.harm} index={index} isCompared={isChange} />
          {option.cost && <Cost counter={option.cost} index={index} />}
        </>
      }
      picture={<PlayheadPicture {...{ playhead, editPicture }} isPlayground targets={NO_TARGETS} />}
    >
      <div aria-live="polite">
        {isOver ? <Verdict {...{ deal, tries, option }} /> : <p className={styles.waiting}>Let’s see what happens.</p>}
      </div>
      <Button
        kind={isOver ? 'primary' : 'plain'}
        size={isOver ? 'large' : 'small'}
        onClick={isOver ? onContinue : skip}
      >
        {!isOver ? 'Skip' : (CONTINUE_LABELS[option.verdict] ?? 'Choose again')}
      </Button>
    </Layout>
  );
}

/** Only the option that works turns the banner green. */
function describeAlert(
  deal: Deal,
  option: PlayedOption,
  index: number,
  endText = 'It has stopped',
): Pick<LayoutProps, 'tone' | 'title'> {
  const { alertStates, verdict, stop, cost } = option;
  if (alertStates[index] === 'firing') return { tone: 'alarm', title: getListing(deal).alert };
  if (alertStates[index] === 'eased') return { tone: 'calm', title: 'Some requests still fail' };
  if (alertStates[index] === 'quiet') return { tone: 'calm', title: 'It’s quiet for now' };
  if (verdict === 'fixes') return { tone: 'solved', title: endText };
  if (stop!.isNeedless) return { tone: 'calm', title: 'It would have stopped anyway' };
  return { tone: 'calm', title: cost ? 'It has stopped, but at a cost' : 'It has stopped, but late' };
}

function Verdict({ deal, tries, option }: Pick<Props, 'deal' | 'tries'> & { readonly option: PlayedOption }) {
  const { verdict, sentence, stop } = option;
  const points = getPoints(deal, tries);
  const lost = getPoints(deal, tries.slice(0, -1)) - points;
  return (
    <p className={styles.verdict}>
      <b data-verdict={verdict}>
        {stop?.isNeedless ? 'That wasn’t needed.' : VERDICTS[verdict].title}{' '}
        <span>{verdict === 'fixes' ? `+${points}` : lost > 0 && `−${lost}`}</span>
      </b>{' '}
      {keepNumbersAttached(sentence)}
    </p>
  );
}

export const Mark = ({ verdict }: Pick<PlayedOption, 'verdict'>) => (
  <b role="img" aria-label={VERDICTS[verdict].title} data-verdict={verdict}>
    {VERDICTS[verdict].mark}
  </b>
);

function Figure({
  counter,
  index,
  isCompared,
}: {
  readonly counter: Counter;
  readonly index: number;
  readonly isCompared?: boolean;
}) {
  return (
    <p className={styles.counter} data-counter="">
      <span>{counter.title}</span> <b>{keepNumbersAttached(counter.figures[index]!)}</b>{' '}
      {isCompared && <span>{keepNumbersAttached(`${counter.others[index]} without you`)}</span>}
    </p>
  );
}

function Cost({ counter, index }: { readonly counter: Counter; readonly index: number }) {
  const { title, figures, others } = counter;
  return (
    <p className={styles.cost}>{keepNumbersAttached(`${title}: ${figures[index]} (${others[index]} without you)`)}</p>
  );
}

type LayoutProps = {
  readonly tone: 'calm' | 'alarm' | 'solved';
  readonly title: string;
  readonly subtitle: string;
  /** A try's title may change often, and its verdict is announced instead. */
  readonly isAnnounced?: boolean;
  readonly counters: ReactNode;
  readonly picture: ReactNode;
  readonly children: ReactNode;
  guardClick(event: MouseEvent): void;
};

function Layout({ tone, title, subtitle, isAnnounced, counters, picture, children, guardClick }: LayoutProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that led here is gone, and a screen reader should begin at the top.
  useLayoutEffect(() => heading.current!.focus({ preventScroll: true }), []);
  return (
    <section className={styles.incident} onClickCapture={guardClick}>
      <div className={cx(styles.banner, styles[tone])} data-tone={tone}>
        <div>
          <h2 ref={heading} tabIndex={-1} aria-live={isAnnounced ? 'assertive' : undefined}>
            {title}
          </h2>
          <p>{keepNumbersAttached(subtitle)}</p>
        </div>
        {counters}
      </div>
      <div className={styles.panel}>{children}</div>
      <div className={styles.picture}>{picture}</div>
    </section>
  );
}
