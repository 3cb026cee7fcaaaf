import { exercises } from '../../worlds/exercises.ts';
import { Attack } from './Attack.tsx';
import styles from './Build.module.css';
import { useWritten } from './written.ts';

/** Stress test of the rule that the learner saved in the Implement stage. */
export default function AttackWritten({ exercise: id }: { readonly exercise: string }) {
  const exercise = exercises.find((one) => one.id === id)!;
  const { code = exercise.starter.code, hasPassed = false } = useWritten(exercise);
  return (
    <section aria-label={exercise.question}>
      <pre className={styles.written}>{code.trim()}</pre>
      <Attack exercise={exercise} code={code} isReady={hasPassed} />
    </section>
  );
}
