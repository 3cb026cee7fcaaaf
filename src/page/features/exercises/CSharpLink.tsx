import { isCSharpPointer } from '#runs/grader/csharpDetection.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { to } from '../../state/route.ts';

/** Follows a mistake's sentence, if the mistake is C# in a TypeScript editor. */
export function CSharpLink({ mistake }: { readonly mistake: CodeError }) {
  if (!isCSharpPointer(mistake)) return null;
  return (
    <>
      {' '}
      <a href={to.csharp}>Set up C#</a>
    </>
  );
}
