import type { Address, Micros, ProcessView, RunningTimer } from '#engine/simulation/kernel/types.ts';
import { getArrowId } from '#engine/simulation/machines/statechart.ts';
import { MenuButton } from '../../../ui/index.ts';
import styles from './Chart.module.css';
import type { ChartModel } from './chartModel.ts';
import { getTokenSlots, type Layout, type Point } from './layout.ts';
import { findNextTimer, getStateId } from './processState.ts';
import { Token, toTranslate } from './Token.tsx';

type TokensProps = {
  readonly model: ChartModel;
  readonly layout: Layout;
  /** By state: the width that its words take. */
  readonly textWidths: ReadonlyMap<string, number>;
};

type Countdown = Pick<RunningTimer, 'startedMicros' | 'dueMicros'>;

/** The end of the grace period takes a process to Down from any state. */
const getGraceTimer = ({ termination }: ProcessView): Countdown | undefined =>
  termination?.deadlineMicros === undefined
    ? undefined
    : { startedMicros: termination.sinceMicros, dueMicros: termination.deadlineMicros };

const getTimeLeft = ({ startedMicros, dueMicros }: Countdown, nowMicros: Micros): number =>
  Math.max(0, dueMicros - nowMicros) / Math.max(1, dueMicros - startedMicros);

/** The processes that get a slot of their own. In a crowd, one slot goes to the "+5" button, and the focused process always has one. */
function pickVisible(
  processes: readonly ProcessView[],
  slotCount: number,
  focused: Address | undefined,
): readonly ProcessView[] {
  if (processes.length <= slotCount) return processes;
  const visible = processes.slice(0, slotCount - 1);
  const hiddenFocus = processes.slice(visible.length).find(({ address }) => address === focused);
  return hiddenFocus === undefined || visible.length === 0 ? visible : [...visible.slice(0, -1), hiddenFocus];
}

/** All processes of the chart's kind. */
export function Tokens({ model, layout, textWidths }: TokensProps) {
  const { chart, processes, focused, log, isCurrent } = model;
  const positions = new Map<Address, Point>();
  const crowds = chart.states.flatMap((state) => {
    const inState = processes.filter((process) => getStateId(process) === state.id);
    const slots = getTokenSlots(
      layout.states.get(state.id)!,
      layout.direction,
      inState.length,
      textWidths.get(state.id)!,
    );
    const visible = pickVisible(inState, slots.length, focused.address);
    for (const [index, { address }] of visible.entries()) positions.set(address, slots[index]!);
    const hidden = inState.filter((process) => !visible.includes(process));
    return hidden.length === 0 ? [] : [{ state, hidden, at: slots.at(-1)!, isAll: visible.length === 0 }];
  });
  return (
    <>
      {/* One list in a fixed order, so that a token keeps its element, and the keyboard focus, when it changes state. */}
      {processes.map((process) => {
        const { address } = process;
        const at = positions.get(address);
        if (at === undefined) return null;
        const step = isCurrent ? log.getLastStepOf(address) : undefined;
        const timer = getGraceTimer(process) ?? findNextTimer(chart, process);
        return (
          <Token
            key={address}
            initials={model.getInitials(address)}
            name={`${model.getName(address)}: ${model.describeState(process)}`}
            at={at}
            status={process.stop === 'exited' ? 'stopped' : process.status}
            isCutOff={model.isCutOff(address)}
            path={
              step?.transitions.flatMap((transition) => layout.routes.get(getArrowId(transition))?.points ?? []) ?? []
            }
            stepId={step?.entry.id ?? Number.NaN}
            timeLeft={timer && getTimeLeft(timer, model.nowMicros)}
            isFocused={address === focused.address}
            isSelected={address === model.selected}
            onClick={() => model.select(address === model.selected ? undefined : address)}
          />
        );
      })}
      {crowds.map(({ state, hidden, at, isAll }) => (
        <div key={state.id} className={styles.crowd} style={{ translate: toTranslate(at) }}>
          <MenuButton
            kind="plain"
            label={`${isAll ? 'All' : 'More'} that are ${state.label}`}
            items={hidden.map(({ address }) => ({
              id: address,
              label: model.getName(address),
              onSelect: () => model.select(address),
            }))}
          >
            {isAll ? `${hidden.length}` : `+${hidden.length}`}
          </MenuButton>
        </div>
      ))}
    </>
  );
}
