import { useEffect } from 'react';
import { exercises } from '#worlds/registry/exercises.ts';
import { allowCode, useIsCodeAllowed } from '../../../state/allowedCodeStore.ts';
import { Button, PopoverButton } from '../../../ui/index.ts';
import { rerecordRule, rerecordRuleOnChange } from '../../exercises/ruleRecording.ts';
import { replaceRule } from '../../exercises/savedRule.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import styles from './RuleNote.module.css';

/**
 * Shows the code of a rule that someone else wrote. The code runs only after the user agrees, and the run can then be
 * changed like any other.
 */
export default function RuleNote() {
  const code = useSession(({ scenario }) => scenario.code);
  const session = useSessionStore();
  const name = useSession(({ scenario }) => scenario.rule?.name);
  const exercise = exercises.find(({ rule }) => rule === name);
  const isAllowed = useIsCodeAllowed(code);
  useEffect(() => rerecordRuleOnChange(session), [session]);
  if (isAllowed) return null;
  if (code === undefined || exercise === undefined)
    return <p className={styles.note}>This run was recorded with a custom rule.</p>;
  const run = () => {
    allowCode(code);
    rerecordRule(session, code, session.getState().playing);
  };
  return (
    <PopoverButton label="The rule of this run" title="The rule of this run">
      {() => (
        <>
          <pre className={styles.code} translate="no">
            {code.trim()}
          </pre>
          <p>You’re watching a recording. To change what happens, run this code first.</p>
          <p className={styles.actions}>
            <Button size="small" onClick={run}>
              Run it
            </Button>
            <Button size="small" onClick={() => replaceRule(exercise, code)}>
              Put it into my editor
            </Button>
          </p>
        </>
      )}
    </PopoverButton>
  );
}
