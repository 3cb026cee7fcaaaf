import { type ReactNode, useLayoutEffect } from 'react';
import { create } from 'zustand';

export type PanelAction = {
  readonly label: string;
  readonly icon?: ReactNode;
  /** The label is followed by an arrow. */
  readonly leadsOn?: boolean;
  /** It plays or pauses the run, so it also works while the panel's content is covered. */
  readonly isPlayback?: boolean;
  /** It has the focus during a run, where Space must still play and pause instead of giving away the result. */
  readonly isEnterOnly?: boolean;
  /** The verdict can replace it at any moment, so it stands apart from the button that leads on from the verdict. */
  readonly isRunControl?: boolean;
  /** Drawn as a secondary button, because the user should try something else first. */
  readonly isQuiet?: boolean;
  /** It follows the last step. A clicker doesn't press it, so that one press too many can't end the workshop. */
  readonly leavesLesson?: boolean;
  /** The id of the scenario's action that it performs in a lesson, which then has no button of its own. */
  readonly stageActionId?: string | undefined;
  readonly isDisabled?: boolean;
  readonly onPress: () => void;
};

/**
 * How a phone shares its screen. `text`: the picture above the panel's text. `run`: the picture above the readout and the controls.
 * `full`: the panel alone, for an editor, a text field or a table. `page`: the panel alone on every screen. `program`: the step's
 * program takes the run's place, and draws the buttons itself.
 */
type PanelLayout = 'text' | 'run' | 'full' | 'page' | 'program';

/** The buttons at the foot of the panel. They outlive its content, so they keep their place and the focus. */
export type PanelControls = {
  readonly layout: PanelLayout;
  readonly primary?: PanelAction | undefined;
  readonly back?: PanelAction | undefined;
  /** Leads on without an answer, or without an optional task. */
  readonly skip?: PanelAction | undefined;
  /** The step's own controls decide its run, in place of the scenario's actions. */
  readonly task?: 'goal' | 'choice';
  /** The step plays its run without a bet, so there is nothing to give away. */
  readonly skipsBet?: boolean;
  /** The step asks nothing about its run. */
  readonly hasNoVerdict?: boolean;
  /** The open run is a step's own variant of its preset, so it is neither a user's text nor a user's change. */
  readonly isStepVariant?: boolean;
};

const NO_CONTROLS: PanelControls = { layout: 'text' };

export const usePanelStore = create<
  PanelControls & {
    /** Set while Details or *Why?* covers the panel's content. */
    readonly uncover?: PanelAction | undefined;
  }
>(() => NO_CONTROLS);

/** A program has a session of its own. Nobody sees the page's run meanwhile, so it is not played, bet on or recorded. */
export const isProgramShown = (): boolean => usePanelStore.getState().layout === 'program';

const setControls = (controls: PanelControls) =>
  usePanelStore.setState(({ uncover }) => ({ ...controls, uncover }), true);

/** Sets the panel's buttons. Only one mounted component may call it. */
export function usePanelControls(controls: PanelControls): void {
  useLayoutEffect(() => setControls(controls));
  useLayoutEffect(() => () => setControls(NO_CONTROLS), []);
}

/** What a button does now. Nobody should answer or go on without seeing what the panel says. */
export function getPanelButton(button: 'primary' | 'back', state = usePanelStore.getState()): PanelAction | undefined {
  const action = state[button];
  if (state.uncover === undefined || action === undefined || action.isPlayback) return action;
  return button === 'primary' ? state.uncover : undefined;
}

/** Presses one of the panel's buttons, for a presentation clicker or the facilitator's notes. */
export function pressPanelButton(button: 'primary' | 'back'): void {
  const action = getPanelButton(button);
  if (action !== undefined && !action.isDisabled) action.onPress();
}
