import type { ComponentType } from 'react';
import type { StageView } from '../../simulation/scenarios/stageView.ts';
import { MenuButton, MessagesIcon, PictureIcon, ResultIcon, Segmented, StatesIcon } from '../../ui/index.ts';
import { releasePointerFocus } from './releasePointerFocus.ts';
import type { StageViewState } from './StageContent.tsx';
import styles from './TopBar.module.css';

type ViewOption = {
  readonly label: string;
  /** A one-sentence description of the view. */
  readonly sentence: string;
  readonly Icon: ComponentType<{ readonly size?: number }>;
};

const OPTIONS: Readonly<Record<StageView, ViewOption>> = {
  picture: { label: 'Picture', sentence: 'Who is doing what?', Icon: PictureIcon },
  messages: { label: 'Messages', sentence: 'Who said what to whom, and when?', Icon: MessagesIcon },
  states: { label: 'States', sentence: 'Which state is each process in, and why?', Icon: StatesIcon },
  result: { label: 'Result', sentence: 'What has happened so far?', Icon: ResultIcon },
};

const LABEL = 'The stage shows';

type ViewSwitchProps = Pick<StageViewState, 'current' | 'offered' | 'select'>;

/** Switches between the stage's views, if there are several. */
export function ViewSwitch({ current, offered, select }: ViewSwitchProps) {
  if (offered.length < 2) return null;
  const options = offered.map((value) => ({ value, label: OPTIONS[value].label }));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: only observes clicks on the radio buttons
    <div className={styles.switch} onClick={releasePointerFocus}>
      <Segmented label={LABEL} hideLabel value={current} options={options} onChange={select} />
    </div>
  );
}

/** The switch for a phone's bar: one button, which names the current view and opens a menu. */
export function ViewMenu({ current, offered, select }: ViewSwitchProps) {
  if (offered.length < 2) return null;
  const items = offered.map((id) => {
    const { label, sentence, Icon } = OPTIONS[id];
    const onSelect = () => {
      releasePointerFocus();
      select(id);
    };
    return { id, label, sentence, icon: <Icon />, checked: id === current, onSelect };
  });
  const { label, Icon } = OPTIONS[current];
  return (
    <MenuButton kind="plain" className={styles.view} label={LABEL} icon={<Icon size={20} />} items={items}>
      {label}
    </MenuButton>
  );
}
