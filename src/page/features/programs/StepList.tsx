import { type KeyboardEvent, memo, useLayoutEffect, useRef, useState } from 'react';
import { formatPlaybackClock } from '#common/format/clock.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { type EvidenceCard, getCardAt } from '#runs/grader/programs/evidenceCards.ts';
import { Button, Dialog, formatCounted } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import styles from './StepList.module.css';
import { getStepId, selectStep, useSelectedStep } from './selectedStep.ts';

/** The list below the picture is laid out again during playback, so it is the shorter one. */
const MAX_STEPS = 40;
const MAX_DIALOG_STEPS = 300;

export type Steps = {
  readonly cards: readonly EvidenceCard[];
  readonly decisive: EvidenceCard | undefined;
  /** Where the evidence ends. Undefined if it grows as the run plays. */
  readonly harmMicros: Micros | undefined;
};

const formatTimes = ({ atMicros, lastMicros }: EvidenceCard): string =>
  [...new Set([atMicros, lastMicros].map((micros) => formatPlaybackClock(micros, 1)))].join('–').replace(' s–', '–');

/** The list is one tab stop. */
export function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const index = buttons.indexOf(event.target as HTMLButtonElement);
  const next = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (next === undefined || event.altKey) return;
  event.preventDefault();
  buttons[next]?.focus();
}

type ListProps = { readonly steps: Steps; readonly limit?: number; readonly onSelect?: () => void };

/** The latest steps, oldest first. The decisive one sticks to the list's edge instead of scrolling away. */
export function StepList({ steps: { cards, decisive, harmMicros }, limit = MAX_STEPS, onSelect }: ListProps) {
  const session = useSessionStore();
  const viewMicros = useSession((state) => state.viewMicros);
  const selectedId = useSelectedStep((step) => step?.id);
  const list = useRef<HTMLOListElement>(null);
  const shown = cards.filter((card, index) => index >= cards.length - limit || card === decisive || card.isMarked);
  const selected = shown.find((card) => getStepId(card) === selectedId);
  const latest = shown.findLast(({ atMicros }) => atMicros <= viewMicros) ?? shown[0];
  // The list follows the playhead, but doesn't move under the pointer that has selected a step.
  useLayoutEffect(() => {
    if (selected !== undefined || latest === undefined) return;
    const items = [...list.current!.children];
    const past = items.slice(0, items.findIndex((item) => item.hasAttribute('data-latest')) + 1);
    // Heights are added up, because a sticky item's offset is not its place in the list.
    const bottom = past.reduce((sum, item) => sum + item.getBoundingClientRect().height, 0);
    list.current!.scrollTop = bottom - list.current!.clientHeight;
  }, [latest, selected]);
  function select(card: EvidenceCard): void {
    selectStep(session, card, harmMicros ?? session.getState().frontierMicros);
    onSelect?.();
  }
  return (
    <ol ref={list} className={styles.steps} aria-label="Calls" onKeyDown={moveFocus}>
      {shown.length < cards.length && (
        <li className={styles.omitted}>{formatCounted(cards.length - shown.length, 'earlier step')} not shown</li>
      )}
      {shown.map((card) => {
        const known = getCardAt(card, viewMicros, harmMicros ?? viewMicros);
        return (
          <li
            key={cards.indexOf(card)}
            data-decisive={card === decisive || undefined}
            data-latest={card === latest || undefined}
          >
            <button
              type="button"
              data-kind={known.kind}
              data-marked={card.isMarked || card === decisive || undefined}
              aria-current={card === selected || undefined}
              tabIndex={card === (selected ?? decisive ?? latest) ? 0 : -1}
              onClick={() => select(card)}
            >
              <StepText card={known} />
            </button>
          </li>
        );
      })}
    </ol>
  );
}

const StepText = memo(function StepText({ card }: { readonly card: EvidenceCard }) {
  const { world } = useSessionStore().getState();
  return (
    <>
      <small>{formatTimes(card)}</small> <b>{withDisplayNamesCapitalised(world, card.process)}</b>{' '}
      <span>
        {card.rows[0]!.kind === 'event' ? card.title : <code translate="no">{card.title}</code>}{' '}
        <samp translate="no">{card.result}</samp> <strong>{card.note}</strong>{' '}
        <small>{card.duration && card.kind !== 'pending' ? `(${card.duration})` : card.duration}</small>
      </span>{' '}
      <small>{card.place}</small>
    </>
  );
});

/** Opens the same list with room for more steps. */
export function AllStepsButton({ steps, caption }: { readonly steps: Steps; readonly caption: string }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button size="small" aria-haspopup="dialog" title="Show a longer list" onClick={() => setOpen(true)}>
        {formatCounted(steps.cards.length, 'step')}
      </Button>
      {isOpen && (
        <Dialog title="What happened" size="wide" onClose={close}>
          <p className={styles.caption}>{caption}</p>
          <StepList steps={steps} limit={MAX_DIALOG_STEPS} onSelect={close} />
        </Dialog>
      )}
    </>
  );
}
