import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { csharpChecks } from '#worlds/registry/workshops/csharpChecks.prepared.ts';
import styles from './LaptopCheck.module.css';

/** Compiles and runs the workshop's C# starter, which takes Node, the package and the .NET SDK. */
export const getLaptopCheck = (lessonId: string): string => formatPackageCommand(csharpChecks[lessonId]!);

/** For the screen, while people join a workshop in C#. */
export function LaptopCheck({ lessonId }: { readonly lessonId: string }) {
  return (
    <p className={styles.check}>
      To check your laptop, run this beside the package. It’s ready if the starter code runs and fails.
      <code translate="no">{getLaptopCheck(lessonId)}</code>
    </p>
  );
}
