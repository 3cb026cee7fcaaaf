import { type ReactNode, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { formatMoment } from '#common/format/clock.ts';
import { formatMs } from '#common/format/duration.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { describeEventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import { MAX_OWN_ROWS, MAX_STOP_TARGETS, MAX_STOPS, MAX_TEXT_LENGTHS } from '#engine/simulation/scenarios/shape.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { Button, NumberField, PlusIcon } from '../../../ui/index.ts';
import { useUndo } from '../../../ui/useUndo.tsx';
import { Waiting, WaitingPage } from '../../story/DraftStatus.tsx';
import { countStaleTexts, type OpenedStory } from '../../story/openedStory.ts';
import { StoryFrame } from '../../story/StoryFrame.tsx';
import { Summary } from '../../story/Summary.tsx';
import {
  getStillAt,
  getStopMicros,
  refreshDraftedSteps,
  replaceDraftedSteps,
  type TimedStop,
  toDraftedStops,
  toShownSteps,
  withStep,
} from '../../story/steps.ts';
import { type OwnSteps, useTimedStops } from '../../story/useTimedStops.ts';
import { saveAuthorName } from '../authorName.ts';
import { NameFields } from '../NameFields.tsx';
import { sanitizeText } from '../sanitizeText.ts';
import { BetFields } from './BetFields.tsx';
import { applyEdits, type Edits, getEarliestEndMs, toEdits, withAllConfirmed, withEnd } from './edits.ts';
import { StaleNotice, TextField } from './fields.tsx';
import { StepFields } from './StepFields.tsx';
import styles from './StoryEditor.module.css';
import { ExplanationField, HarmField } from './SummaryFields.tsx';
import { TableFields } from './TableFields.tsx';
import { useDraft } from './useDraft.ts';

type Props = {
  /** It's read once, so another story needs another `key`. */
  readonly opened: OpenedStory;
  /** The moment that the picture shows first. */
  readonly atMs: number | undefined;
  /** Called at the start, and after each change. */
  readonly onChange: (scenario: Scenario, isByUser: boolean) => void;
  readonly title?: ReactNode;
  readonly action?: ReactNode;
  readonly controls: ReactNode;
  /** Below the fields. */
  readonly children?: ReactNode;
};

/** The one editor for a run's headline, explanations, steps, bet, names and author. */
export function StoryEditor(props: Props) {
  const { timed, progress } = useTimedStops(props.opened);
  return timed ? <Editor {...props} original={timed} /> : <WaitingPage progress={progress} />;
}

/** A power of ten that gives the slider 100 to 1,000 positions, unless the run is very short. */
const getSliderStepMs = (endMs: number): number => 10 ** Math.max(0, Math.floor(Math.log10(endMs / 100)));

const adviseEarlierEnd = (shorterMs: number): string =>
  `To get our draft, end the story by ${formatMs(shorterMs)}. If it has later actions, remove them first with “Change the run”.`;

/** A moment has one step, so a new one goes to the nearest moment that has none. */
function findFreeMicros(steps: readonly TimedStop[], atMicros: Micros, gapMicros: Micros, endMicros: Micros): Micros {
  const isFree = (micros: Micros) =>
    micros >= 0 && micros <= endMicros && steps.every((step) => getStopMicros(step) !== micros);
  const offsets = Array.from({ length: MAX_STOPS }, (_, count) => count * gapMicros);
  return offsets.flatMap((offset) => [atMicros + offset, atMicros - offset]).find(isFree) ?? atMicros;
}

function Editor({ opened, original, atMs, onChange, children, ...frame }: Props & { readonly original: OwnSteps }) {
  const { isPlayground } = opened;
  const [{ edits, isByUser }, setState] = useState(() => ({ edits: toEdits(opened, original.stops), isByUser: false }));
  const scenario = useMemo(() => applyEdits(opened, original, edits), [opened, original, edits]);
  const draft = useDraft(scenario, isPlayground);
  const { request, story, hasFailed, limit, progress } = draft;
  const drafted = useMemo(() => story && toDraftedStops(story), [story]);
  const [chosenMicros, setMicros] = useState<Micros>();
  const [firstMicros] = useState(msToMicros(atMs ?? edits.endMs));
  const { offerUndo, notice } = useUndo();
  // Once the draft has given up, the picture doesn't go on towards the end either.
  const atMicros = Math.min(chosenMicros ?? (limit ? 0 : firstMicros), request.endMicros);
  const steps = edits.steps ?? drafted ?? [];
  const hasSteps = edits.steps !== undefined || drafted !== undefined || hasFailed === true;
  const current = steps.find((step) => getStopMicros(step) === atMicros);
  const stepMs = getSliderStepMs(edits.endMs);
  const isFull = steps.length >= MAX_STOPS;
  const freeMicros = findFreeMicros(steps, atMicros, msToMicros(stepMs), request.endMicros);
  const { bet } = edits;
  const staleCount = countStaleTexts(scenario);

  const update = (change: (edits: Edits) => Edits) =>
    setState(({ edits }) => ({ edits: change(edits), isByUser: true }));
  const change = (changes: Partial<Edits>) => update((edits) => ({ ...edits, ...changes }));
  const changeStep = (before: TimedStop | undefined, step: TimedStop | undefined) =>
    update((edits) => ({ ...edits, steps: withStep(edits.steps ?? steps, before, step) }));
  const report = useEffectEvent(onChange);
  useEffect(() => report(scenario, isByUser), [scenario, isByUser]);
  const lastStory = useRef(story);
  useEffect(() => {
    if (story === undefined) return;
    const before = lastStory.current ?? story;
    lastStory.current = story;
    const refresh = (steps: readonly TimedStop[]) =>
      before.outcomeId === story.outcomeId
        ? refreshDraftedSteps(steps, toDraftedStops(story))
        : replaceDraftedSteps(steps, toDraftedStops(before), toDraftedStops(story));
    setState(({ edits, isByUser }) => ({ edits: { ...edits, steps: edits.steps && refresh(edits.steps) }, isByUser }));
  }, [story]);

  function addStep(): void {
    setMicros(freeMicros);
    changeStep(undefined, { when: { atMs: microsToMs(freeMicros) }, why: '' });
  }
  function deleteStep(step: TimedStop): void {
    changeStep(step, undefined);
    offerUndo(`The step at ${formatMoment(getStopMicros(step))} is deleted.`, () => changeStep(undefined, step));
  }
  function deleteRow(index: number): void {
    const row = edits.rows[index]!;
    change({ rows: edits.rows.toSpliced(index, 1) });
    const restore = (later: Edits) => ({ ...later, rows: later.rows.toSpliced(index, 0, row).slice(0, MAX_OWN_ROWS) });
    offerUndo('The row is deleted.', () => update(restore));
  }
  function deleteBet(): void {
    change({ bet: undefined });
    offerUndo('The bet is deleted.', () => change({ bet }));
  }
  function point(address: Address): void {
    const { at = [], ...step } = current!;
    const targets = at.includes(address) ? at.filter((other) => other !== address) : [...at, address];
    changeStep(current, { ...step, ...(targets.length > 0 && { at: targets.slice(-MAX_STOP_TARGETS) }) });
  }

  const timeline = (
    <div className={styles.timeline}>
      <input
        type="range"
        aria-label="Moment"
        aria-valuetext={formatMoment(atMicros)}
        max={edits.endMs}
        step={stepMs}
        value={microsToMs(atMicros)}
        onChange={({ target }) => setMicros(msToMicros(target.valueAsNumber))}
      />
      <Button icon={<PlusIcon />} disabled={!hasSteps || isFull} onClick={addStep}>
        {isFull ? `At most ${MAX_STOPS} steps` : `Add a step at ${formatMoment(freeMicros)}`}
      </Button>
    </div>
  );
  const givenHeadline = story?.headline ?? (isPlayground ? '' : scenario.title);
  return (
    <StoryFrame
      {...{ request, isPlayground }}
      {...frame}
      screen="editor"
      still={getStillAt(toShownSteps(steps, story), atMicros)}
      belowPicture={timeline}
      onPoint={current && point}
    >
      <div className={styles.fields}>
        {limit && !progress && <p className={styles.stale}>{describeEventLimit(limit, adviseEarlierEnd)}</p>}
        {story?.isLarge && (
          <p className={styles.stale}>
            This run is so large that we can replay it only a few times, so our draft says less. For a fuller one, press
            “Change the run”, and divide your load and your capacity by the same number.
          </p>
        )}
        {staleCount > 1 && (
          <p className={styles.stale}>
            {`The run has changed, so check the ${staleCount} marked parts below. Readers won’t get them until you confirm them.`}
            <Button size="small" onClick={() => update(withAllConfirmed)}>
              Confirm all
            </Button>
          </p>
        )}
        {story && (
          <HarmField story={story} chosenId={edits.outcomeId} onChange={(outcomeId) => change({ outcomeId })} />
        )}
        <TextField
          label="Headline"
          isOneLine
          className={styles.headline}
          placeholder={givenHeadline || 'What happened?'}
          maxLength={MAX_TEXT_LENGTHS.title}
          value={edits.headline ?? givenHeadline}
          onChange={(headline) =>
            change({ headline: headline.slice(0, MAX_TEXT_LENGTHS.title), isHeadlineStale: false })
          }
        />

        {edits.isHeadlineStale && (
          <StaleNotice onConfirm={() => change({ isHeadlineStale: false })}>this headline</StaleNotice>
        )}
        <details className={styles.names}>
          <summary>Use your own names for the system’s parts</summary>
          <NameFields scenario={scenario} onChange={(names) => change({ names })} />
        </details>
        <ExplanationField
          label="Why"
          prompt="Why did it happen?"
          own={edits.why}
          drafted={story?.why}
          onChange={(why) => change({ why })}
        />
        <ExplanationField
          label="What helps"
          prompt="What would keep it from happening again?"
          own={edits.help}
          drafted={story?.help}
          onChange={(help) => change({ help })}
        />
        {story && <TableFields {...{ scenario, edits, draft }} onChange={change} onDeleteRow={deleteRow} />}
        <section>
          <h2 className={styles.label}>Steps</h2>
          {steps.length === 0 && hasSteps && (
            <p className={styles.hint}>Drag the slider to a moment, and add a step there.</p>
          )}
          <ol>
            {steps.map((step, index) => (
              <StepFields
                key={`${step.when.atMs}-${steps.slice(0, index).filter(({ when }) => when.atMs === step.when.atMs).length}`}
                step={step}
                isCurrent={step === current}
                onFocus={() => setMicros(getStopMicros(step))}
                onChange={(changed) => changeStep(step, changed)}
                onDelete={() => deleteStep(step)}
              />
            ))}
          </ol>
        </section>
        {story && <Summary story={story} isAside />}
        {isPlayground && (
          <NumberField
            label="The story ends at"
            unit="s"
            displayMultiplier={0.001}
            step={stepMs}
            value={edits.endMs}
            min={Math.min(edits.endMs, Math.ceil(getEarliestEndMs(scenario, edits) / stepMs) * stepMs)}
            max={DAY_MS}
            onCommit={(endMs) => endMs !== edits.endMs && update((edits) => withEnd(edits, endMs))}
          />
        )}
        {bet && (
          <section>
            <h2 className={styles.label}>Bet</h2>
            <BetFields bet={bet} onChange={(bet) => change({ bet })} />
          </section>
        )}
        <div>
          {bet ? (
            <Button onClick={deleteBet}>Delete the bet</Button>
          ) : (
            <Button
              icon={<PlusIcon />}
              onClick={() => change({ bet: { question: '', answers: [{ text: '', right: true }, { text: '' }] } })}
            >
              Add a bet
            </Button>
          )}
        </div>
        <TextField
          label="Your name (optional)"
          isOneLine
          maxLength={MAX_TEXT_LENGTHS.by}
          value={edits.by}
          onChange={(by) => {
            saveAuthorName(sanitizeText(by));
            change({ by });
          }}
        />

        {children}
        <div className={styles.notice}>
          {notice}
          {progress && <Waiting progress={progress} />}
        </div>
      </div>
    </StoryFrame>
  );
}
