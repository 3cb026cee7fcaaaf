import type { ReactNode } from 'react';
import { formatPlaybackClock } from '#common/format/clock.ts';
import { formatDuration } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { describeStatus } from '#engine/narration/processConditions.ts';
import { OFF } from '#engine/simulation/machines/statechart.ts';
import { Button, ChevronDownIcon, cx, Menu, MenuButton, type MenuItem } from '../../../ui/index.ts';
import { openCard } from '../../session/cards/openCard.ts';
import { useIsPlaying, useSessionStore } from '../../session/useSession.ts';
import type { ChartKind, ChartModel } from './chartModel.ts';
import styles from './Details.module.css';
import type { DetailsPlacement } from './fitChart.ts';
import { KeyFacts } from './KeyFacts.tsx';
import { findNextTimer, getStateId } from './processState.ts';
import { describeStep, describeTimer } from './sentences.ts';

type DetailsProps = {
  readonly model: ChartModel;
  readonly kinds: readonly ChartKind[];
  readonly placement: DetailsPlacement;
  /** While an arrow is selected, its stepper takes the place of the facts. */
  readonly stepper: ReactNode;
};

/** The focused process: its state, how it got there, its next timer and its key facts. */
export function Details({ model, kinds, placement, stepper }: DetailsProps) {
  const { world, focused, lastStep, nowMicros } = model;
  const isPlaying = useIsPlaying();
  const isCompact = placement === 'compact';
  const stateId = getStateId(focused);
  const timer = findNextTimer(model.chart, focused);
  const due = timer && describeTimer(timer, nowMicros);
  const killMicros = focused.termination?.deadlineMicros;
  const session = useSessionStore();
  const inspect = () => openCard(session, { kind: 'process', address: focused.address });
  const showKind = ({ isMain, processes }: ChartKind) => model.select(isMain ? undefined : processes[0]!.address);
  const getKindName = ({ label, plural, processes }: ChartKind) => (processes.length > 1 ? plural : label);
  const getMenuItems = (): (MenuItem | 'line')[] => [
    { id: 'inspect', label: 'Inspect it', onSelect: inspect },
    ...kinds
      .filter(({ kind }) => kind !== model.kind)
      .map((other) => ({
        id: other.kind,
        label: `Show the ${getKindName(other)}`,
        onSelect: () => showKind(other),
      })),
    'line',
    ...model.processes.map((process) => ({
      id: process.address,
      label: `${model.getName(process.address)}: ${model.describeState(process)}`,
      checked: process.address === focused.address,
      onSelect: () => model.select(process.address),
    })),
  ];

  return (
    <section className={cx(styles.details, styles[placement])} aria-label="The selected process">
      <MenuButton
        kind="plain"
        className={styles.picker}
        label="Choose a process"
        menu={(props) => <Menu {...props} items={getMenuItems()} />}
      >
        <span className={styles.name}>{model.getName(focused.address)}</span>{' '}
        <span className={styles.stateName}>{model.describeState(focused)}</span>
        <ChevronDownIcon size={14} />
      </MenuButton>
      {/* A screen reader follows single steps, but not a run that plays. */}
      <div className={styles.summary} aria-live={isPlaying ? 'off' : 'polite'}>
        {(!isCompact || lastStep === undefined) && (
          <p className={styles.description}>
            {stateId === OFF ? describeStatus(focused).filter(Boolean).join(' ') : model.getState(stateId).description}
          </p>
        )}
        {lastStep && (
          <p className={styles.event}>
            <b className={styles.past}>{formatPlaybackClock(lastStep.entry.atMicros, 0)}</b>{' '}
            <span>{describeStep(world, lastStep, !isCompact)}</span>
          </p>
        )}
        {due && !isCompact && (
          <p className={styles.event}>
            <b className={styles.due}>{due.when}</b> <span>{due.sentence}</span>
          </p>
        )}
        {killMicros !== undefined && !isCompact && (
          <p className={styles.event}>
            <b className={styles.due}>{`in ${formatDuration(Math.ceil((killMicros - nowMicros) / 1_000) * 1_000)}`}</b>{' '}
            <span>It will be killed unless it stops first.</span>
          </p>
        )}
      </div>
      {stepper ?? <KeyFacts process={focused} className={styles.facts} />}
      {!isCompact && (
        <div className={styles.links}>
          {kinds.length > 1 &&
            kinds.map((other) => (
              <Button
                key={other.kind}
                kind="plain"
                size="small"
                pressed={other.kind === model.kind}
                onClick={() => showKind(other)}
              >
                {capitalize(getKindName(other))}
              </Button>
            ))}
          <Button kind="plain" size="small" className={styles.inspect} onClick={inspect}>
            Inspect it
          </Button>
        </div>
      )}
    </section>
  );
}
