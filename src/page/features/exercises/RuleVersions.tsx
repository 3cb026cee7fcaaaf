import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { saveFile } from '../../state/saveFile.ts';
import { UnsavedText } from '../versions/UnsavedText.tsx';
import { Versions } from '../versions/Versions.tsx';
import { getRuleDraft, replaceRule } from './savedRule.ts';

type Props = { readonly exercise: Exercise };

export function RuleVersions({ exercise, hidden }: Props & { readonly hidden?: readonly string[] }) {
  return (
    <Versions
      draft={getRuleDraft(exercise)}
      size="small"
      hidden={hidden}
      onRestore={(code) => replaceRule(exercise, code)}
    >
      When you restore a version, it becomes your rule, and your current rule is saved here too.
    </Versions>
  );
}

export function UnsavedRule({ exercise }: Props) {
  const draft = getRuleDraft(exercise);
  return (
    <UnsavedText textKey={draft.key} onDownload={() => saveFile(`${exercise.id}.ts`, draft.read() ?? '', 'text/plain')}>
      your rule
    </UnsavedText>
  );
}
