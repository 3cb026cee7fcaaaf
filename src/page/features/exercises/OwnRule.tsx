import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { releaseCode, useIsCodeHeld } from '../../state/heldCode.ts';
import { Button } from '../../ui/index.ts';
import styles from './MultipleChoice.module.css';
import { RuleChecks } from './RuleChecks.tsx';
import { replaceRule } from './savedRule.ts';

/** On a phone: a rule that the learner wrote on a computer. It may have come in a work file. */
export function OwnRule({ exercise, code }: { readonly exercise: Exercise; readonly code: string }) {
  const isHeld = useIsCodeHeld(code);
  return (
    <>
      <p>
        {isHeld
          ? 'Your saved rule comes from a work file, so it won’t run until you ask.'
          : 'This is your saved rule. Your choice above doesn’t replace it.'}
      </p>
      <pre className={styles.code} translate="no">
        {code.trim()}
      </pre>
      {!isHeld && <RuleChecks exercise={exercise} code={code} />}
      <div className={styles.actions}>
        {isHeld && (
          <Button size="small" onClick={() => releaseCode(code)}>
            Run this code
          </Button>
        )}
        <Button size="small" kind="plain" onClick={() => replaceRule(exercise, undefined)}>
          Start again
        </Button>
      </div>
    </>
  );
}
