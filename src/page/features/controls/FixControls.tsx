import { Fragment, type MouseEvent, useLayoutEffect, useRef, useState } from 'react';
import { formatList, getFirstSentence, joinLabel } from '#common/utils/text.ts';
import {
  describeRow,
  type FixOption,
  type FixRow,
  getSettingCommands,
  isSwitch,
  listOptions,
  readOption,
  setsRow,
} from '#engine/simulation/scenarios/fixRows.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import { applyTerms, MAX_NAME_LENGTHS } from '#engine/simulation/scenarios/terms.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { listGestures } from '#runs/forks/gestures.ts';
import { ChevronDownIcon, cx, MenuButton, Switch, useIsTouchScreen } from '../../ui/index.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';
import { findNormalDay } from '../session/usualParameters.ts';
import styles from './FixControls.module.css';
import { FixTip } from './FixTip.tsx';
import { usePlayground } from './usePlayground.ts';

/** The rows of *Fix it*. */
export function FixControls() {
  const { fixes } = usePlayground();
  const world = useSession((state) => state.world);
  const parameters = useSession(({ frame }) => frame.view.parameters);
  const rows = fixes
    .map((row) => ({ row, options: listOptions(row, world, parameters), current: readOption(row, parameters) }))
    .filter(({ options }) => options.length > 0);
  if (rows.length === 0) return <p className={styles.note}>This run’s fixes are under Details › What if.</p>;
  return (
    <>
      {rows.map((props, index) => (
        <Fragment key={props.row.id}>
          {props.row.group !== rows[index - 1]?.row.group && (
            <h3 className={styles.group}>{applyTerms(world, props.row.group!)}</h3>
          )}
          <FixControl {...props} />
        </Fragment>
      ))}
      <OtherSettings />
    </>
  );
}

/** The settings that a fix has changed, and that no control shows. */
function OtherSettings() {
  const playground = usePlayground();
  const text = useSession(({ scenario, world, tried, frame: { view } }) => {
    const isShown = (entry: ScenarioEntry) =>
      playground.fixes.some((row) => setsRow(entry, row) && readOption(row, view.parameters));
    const names = listGestures({ scenario, world, playground, tried }, view.nowMicros)
      .flatMap(({ kind, slider, entries }) => (kind === 'fix' && !slider ? entries : []))
      .flatMap((entry) => (isShown(entry) ? [] : entry.parameter));
    const settings = world.parameters
      .filter(({ name }) => names.includes(name) && view.parameters[name] !== scenario.parameters[name])
      .map(
        (parameter) => `“${parameter.label}” to ${formatParameterValue(parameter, view.parameters[parameter.name]!)}`,
      );
    return settings.length > 0 && applyTerms(world, `The fix has set ${formatList(settings)}.`);
  });
  return text && <p className={styles.note}>{text}</p>;
}

type FixControlProps = {
  readonly row: FixRow;
  readonly options: readonly FixOption[];
  readonly current: FixOption | undefined;
};

/** The scoreboard shows every cost that has a figure. */
const getCostText = ({ caveat }: FixOption) => caveat && joinLabel('The cost', caveat);

/** A menu item says what its option is, and what it costs. */
const describeOption = (option: FixOption) =>
  [option.purpose && getFirstSentence(option.purpose), getCostText(option)].filter(Boolean).join(' ');

function FixControl({ row, options, current }: FixControlProps) {
  const session = useSessionStore();
  const world = useSession((state) => state.world);
  const initial = useSession((state) => readOption(row, findNormalDay(state) ?? state.opened.parameters));
  const hasSwitch = isSwitch(row) && current !== undefined && !current.isUnlisted;
  const element = useRef<HTMLDivElement>(null);
  const hasJustChosen = useRef(false);
  // A switch takes the focus from the menu button that stood in for it while it read “Custom”.
  useLayoutEffect(() => {
    if (hasSwitch && hasJustChosen.current) element.current?.querySelector('input')?.focus();
    hasJustChosen.current = false;
  }, [hasSwitch]);

  function choose(option: FixOption): void {
    const { performAll, frame } = session.getState();
    hasJustChosen.current = true;
    const { parameters } = frame.view;
    if (option !== readOption(row, parameters)) performAll(getSettingCommands({ row, option }, parameters));
  }
  const name = applyTerms(world, row.label, MAX_NAME_LENGTHS.label);
  const about = applyTerms(world, describeRow(row));
  const [tipAnchor, setTipAnchor] = useState<HTMLElement>();
  const closeTip = () => setTipAnchor(undefined);
  // A finger can't hover, so there the label opens the sentence instead of flipping the switch.
  const tipHandlers = useIsTouchScreen()
    ? {
        onClick(event: MouseEvent<HTMLElement>) {
          event.preventDefault();
          setTipAnchor(tipAnchor ? undefined : event.currentTarget);
        },
      }
    : { onMouseEnter: (event: MouseEvent<HTMLElement>) => setTipAnchor(event.currentTarget), onMouseLeave: closeTip };
  const label = (
    <span className={styles.name} {...tipHandlers}>
      <span>{name}</span> <small>{applyTerms(world, row.detail ?? `for ${row.against}`, MAX_NAME_LENGTHS.label)}</small>
    </span>
  );
  // The panel has no room for a line under each switch, so only their offers state the cost.
  const cost = current && !isSwitch(row) && getCostText(current);
  return (
    <>
      <div ref={element} className={cx(styles.fix, !hasSwitch && styles.choice)} data-fix={row.id}>
        {hasSwitch ? (
          <Switch
            label={label}
            aria-description={about}
            checked={current.id === 'on'}
            disabled={options.length === 1}
            onChange={(checked) => choose(options[Number(checked)]!)}
          />
        ) : (
          <>
            <span>{label}</span>
            <MenuButton
              size="small"
              className={cx(current?.improves && current !== initial && styles.on)}
              label={name}
              icon={<ChevronDownIcon size={14} />}
              items={options.map((option) => ({
                id: option.id,
                label: applyTerms(world, option.label),
                sentence: applyTerms(world, describeOption(option)) || undefined,
                checked: option === current,
                onSelect: () => choose(option),
              }))}
            >
              {applyTerms(world, current?.label ?? 'Custom')}
            </MenuButton>
          </>
        )}
      </div>
      {tipAnchor && <FixTip text={about} anchor={tipAnchor} onClose={closeTip} />}
      {cost && <p className={styles.note}>{cost}</p>}
    </>
  );
}
