import { useState } from 'react';
import { lazyComponent, MenuButton, MoreIcon, useCloseOnNavigation } from '../../../ui/index.ts';
import { ReportDialog } from '../../log-import/lazyLogImport.ts';
import { TimeMenu } from '../../timeline/TimeMenu.tsx';
import type { MoreMenuProps, Next, Placement } from './MoreMenuItems.tsx';
import { ScenarioMenu } from './ScenarioMenu.tsx';

const Items = lazyComponent('the menu', () => import('./MoreMenuItems.tsx'), { silent: true });
const EditorDialog = lazyComponent('the story editor', () => import('../../authoring/story/EditorDialog.tsx'));

/** The ⋯ button: rare commands, and on a phone whatever the bar and the timeline have no room for. */
export function MoreMenu(props: MoreMenuProps) {
  const [next, setNext] = useState<{ readonly kind: Next; readonly menu: Placement }>();
  const onClose = () => setNext(undefined);
  useCloseOnNavigation(onClose);
  return (
    <span data-opens-details="">
      <MenuButton
        kind="plain"
        label="Menu"
        hideLabel
        icon={<MoreIcon size={20} />}
        menu={(menu) => <Items {...props} menu={menu} open={(kind) => setNext({ kind, menu })} />}
      />
      {next?.kind === 'time' && <TimeMenu menu={{ ...next.menu, label: 'Time and speed', onClose }} />}
      {next?.kind === 'scenarios' && <ScenarioMenu menu={{ ...next.menu, label: 'Scenarios', onClose }} />}
      {next?.kind === 'story' && <EditorDialog onClose={onClose} />}
      {next?.kind === 'log' && <ReportDialog onClose={onClose} />}
    </span>
  );
}
