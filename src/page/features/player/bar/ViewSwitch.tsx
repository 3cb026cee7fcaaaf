import type { ComponentType } from 'react';
import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import {
  ChevronDownIcon,
  MenuButton,
  type MenuItem,
  MessagesIcon,
  PictureIcon,
  ResultIcon,
  Segmented,
  StatesIcon,
} from '../../../ui/index.ts';
import { releasePointerFocus } from '../../session/releasePointerFocus.ts';
import type { StageViewState } from '../stage/useStageView.ts';

type ViewOption = {
  readonly label: string;
  /** A one-sentence description of the view. */
  readonly sentence: string;
  readonly Icon: ComponentType<{ readonly size?: number }>;
};

const OPTIONS: Readonly<Record<StageView, ViewOption>> = {
  picture: { label: 'Picture', sentence: 'Who is doing what?', Icon: PictureIcon },
  messages: { label: 'Messages', sentence: 'Who said what to whom, and when?', Icon: MessagesIcon },
  states: { label: 'State machine', sentence: 'Which state is each process in, and why?', Icon: StatesIcon },
  result: { label: 'Result', sentence: 'What has happened so far?', Icon: ResultIcon },
};

const LABEL = 'View';

/** The views as items of a menu. There are none if there is nothing to choose. */
export function getViewItems({ current, offered, select }: StageViewState): readonly MenuItem[] {
  if (offered.length < 2) return [];
  return offered.map((id) => {
    const { label, sentence, Icon } = OPTIONS[id];
    const onSelect = () => {
      releasePointerFocus();
      select(id);
    };
    return { id, label, sentence, icon: <Icon />, checked: id === current, onSelect };
  });
}

/** Switches between the stage's views. Folded, it is one button with a menu. */
export function ViewSwitch({ isFolded, ...view }: StageViewState & { readonly isFolded: boolean }) {
  const { current, offered, select } = view;
  if (offered.length < 2) return null;
  if (isFolded)
    return (
      <MenuButton kind="plain" label={LABEL} items={getViewItems(view)}>
        <span aria-hidden="true">{`${LABEL}: `}</span>
        {OPTIONS[current].label} <ChevronDownIcon size={14} />
      </MenuButton>
    );
  const options = offered.map((value) => ({ value, label: OPTIONS[value].label }));
  return (
    <Segmented
      label={LABEL}
      hideLabel
      value={current}
      options={options}
      onChange={select}
      onClick={releasePointerFocus}
    />
  );
}
