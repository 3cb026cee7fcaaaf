import type { Step } from '#engine/curriculum/step.ts';
import { lazyComponent } from '../../../ui/index.ts';
import { type PanelAction, usePanelControls } from '../../lessons/panelStore.ts';
import { hideProgram, useShownProgram } from '../../presenter/shownProgram.ts';
import { BACK_TO_STEP } from './useStepMoves.tsx';

const SubmittedProgram = lazyComponent('this program', () => import('../../programs/SubmittedProgram.tsx'));

/** A participant's program on the projector. A clicker and the notes can only leave it, and the phones keep their step. */
export function ProgramInterlude({ step }: { readonly step: Step }) {
  const shown = useShownProgram();
  const leave: PanelAction = { label: BACK_TO_STEP, onPress: hideProgram };
  usePanelControls({ layout: 'program', primary: leave, back: leave });
  return shown && <SubmittedProgram key={JSON.stringify(shown)} shown={shown} step={step} leave={leave} />;
}
