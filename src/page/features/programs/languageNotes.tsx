import { Button } from '../../ui/index.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';
import { useCanType } from './useCanType.ts';
import styles from './WorkshopProgram.module.css';

/* What a step says in a C# plan, because a browser can only run TypeScript. */

type StarterSwitchProps = { readonly isRecording: boolean; readonly onSwitch: () => void };

/** Switches the starter within its step, so that the plan stays as it is. */
export function StarterSwitch({ isRecording, onSwitch }: StarterSwitchProps) {
  return (
    <div className={styles.catchUp}>
      <p>
        {isRecording ? (
          <>
            This is a recording of <span translate="no">starter.cs</span>, so it can’t take faults.
          </>
        ) : (
          'This is the same starter in TypeScript, which can take faults.'
        )}
      </p>
      <Button size="small" onClick={onSwitch}>
        {isRecording ? 'Try faults in TypeScript' : 'Back to C#'}
      </Button>
    </div>
  );
}

export const PHONE_NOTE = 'On a phone, the code and its edits are TypeScript. To write C#, use a laptop.';
const PROJECTOR_NOTE = 'Live editing here is TypeScript. On your laptop, press “In C#”.';
const LAPTOP_NOTE = 'This workshop uses C#. Press “In C#” to use your own editor, because the one below is TypeScript.';

export function TypeScriptNote() {
  const isProjected = useIsProjected();
  const ownNote = useCanType() ? LAPTOP_NOTE : PHONE_NOTE;
  return (
    <p role="note" className={styles.catchUp}>
      {isProjected ? PROJECTOR_NOTE : ownNote}
    </p>
  );
}
