import { useLayoutEffect, useState } from 'react';
import { Button, type HelpSection, useHelpSection } from '../../ui/index.ts';
import { usePanelStore } from '../lessons/panelStore.ts';
import { useRoomKey } from '../room/useRoomKey.ts';

const HELP: HelpSection = {
  title: 'On the screen',
  rows: [{ keys: ['P'], description: 'Show only the picture and its status line, or everything again' }],
};

/** Hides all of a projected playground but its picture, its status line and this button. The style sheets do the hiding. */
export function PictureOnlyButton() {
  const [isChosen, setChosen] = useState(false);
  // *Why?*, a card and *Details* need the panel while they are open.
  const needsPanel = usePanelStore(({ uncover }) => uncover !== undefined);
  const isPictureOnly = isChosen && !needsPanel;
  function toggle(): void {
    usePanelStore.getState().uncover?.onPress();
    setChosen(!isPictureOnly);
  }
  useHelpSection(HELP);
  useRoomKey('KeyP', toggle);
  useRoomKey('Escape', isPictureOnly ? toggle : undefined);
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute('data-picture-only', isPictureOnly);
    return () => document.documentElement.removeAttribute('data-picture-only');
  }, [isPictureOnly]);
  return (
    <Button kind="plain" aria-keyshortcuts="P" data-picture-toggle="" onClick={toggle}>
      {isPictureOnly ? 'Show all (P)' : 'Picture only (P)'}
    </Button>
  );
}
