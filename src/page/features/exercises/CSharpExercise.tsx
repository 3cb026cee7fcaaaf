import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { DOTNET_REQUIREMENT } from '#common/package/requirements.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { CopyButton, useCopy } from '../../ui/CopyButton.tsx';
import { Checkbox } from '../../ui/index.ts';
import { useStepTask } from '../lessons/stepTask.ts';
import { GetPackage } from '../package/GetPackage.tsx';
import { PowerShellHint } from '../package/PowerShellHint.tsx';
import CodeEditor from './CodeEditor.tsx';
import styles from './CodeExercise.module.css';
import { saveCSharpResult, useSavedRule } from './savedRule.ts';

const programs = import.meta.glob<string>('../../../../csharp/rules/*/Program.cs', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export type CSharpExerciseProps = {
  readonly exercise: Exercise;
  /** Lines generated from the sliders, which replace the starter's method body. */
  readonly lines?: readonly string[] | undefined;
};

/**
 * Shows the exercise as a C# program, with the command that grades it locally. The browser can't run C# (see
 * `grader/README.md`).
 */
export default function CSharpExercise({ exercise, lines }: CSharpExerciseProps) {
  const program = programs[`../../../../csharp/rules/${exercise.id}/Program.cs`] ?? '';
  const code =
    lines === undefined
      ? program
      : program.replace(
          RULE_METHOD_PATTERN,
          (_, head) => `${head}\n${lines.map((line) => `        ${line}\n`).join('')}    }`,
        );
  const file = `${exercise.id}.cs`;
  const command = formatPackageCommand(`exercise ${exercise.id} ${file} --watch`);
  // Only the learner knows whether the checks on their computer pass.
  const { hasPassed = false, csharp } = useSavedRule(exercise);
  const { status, copy } = useCopy();
  useStepTask({
    label: status ?? 'Copy the command',
    isDone: hasPassed || csharp === 'passed',
    onPress: () => copy(command),
  });
  return (
    <>
      <p className={styles.task}>
        <strong>C# runs on your own computer,</strong> with Node and the {DOTNET_REQUIREMENT}. <GetPackage /> Then run
        this in the folder that has the file:
      </p>
      <pre className={styles.command} translate="no">
        {command}
      </pre>
      <CopyButton size="small" className={styles.copy} text={command}>
        Copy the command
      </CopyButton>
      <p className={styles.task}>
        {code === program ? 'The command writes this program to ' : 'First save this program as '}
        <code translate="no">{file}</code>. Each time you save that file, you see which checks pass and get a link to
        the first run that fails. <PowerShellHint />
      </p>
      <div className={styles.program}>
        <CodeEditor label="The rule in C#" value={code} language="csharp" />
      </div>
      <CopyButton size="small" className={styles.copy} text={code}>
        Copy the program
      </CopyButton>
      <Checkbox
        label="My C# rule passes all checks"
        checked={csharp === 'passed'}
        onChange={(isPassed) => saveCSharpResult(exercise, isPassed)}
      />
    </>
  );
}

/** Matches the first method with a body, which is the rule. */
const RULE_METHOD_PATTERN = /(public [^\n]*\n {4}\{)\n[\s\S]*?\n {4}\}/;
