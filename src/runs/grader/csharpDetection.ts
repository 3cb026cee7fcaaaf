import { formatPackageCommand } from '#common/package/packageCommand.ts';
import type { CodeError } from './ruleCodeError.ts';

/** Comments and strings may say anything. */
const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`[^`]*`?/g;

/** Every rule and program in TypeScript has at least its export. */
const TYPESCRIPT_SYNTAX = /\bexport\s+[a-z{]|\bexports\b|\bfunction\s+\w+\s*\(|\bconst\s+\w+\s*[=:]/;

const CSHARP_SYNTAX = {
  directive: /\b(?:using|namespace)\s+[A-Z][\w.]*;/,
  primaryConstructor: /\b(?:class|record)\s+\w+\s*\(/,
  method:
    /\b(?:public|private|internal|static|async)\s+(?:void|bool|int|long|double|string|[A-Z])[\w<>,?[\] ]{0,80} \w+\(/,
  asyncCall: /\bawait\s+\w+\.[A-Z]\w*Async\(/,
};

/** Whether the code is C# as a whole. TypeScript with some habits from C# is not. */
export function isCSharp(code: string): boolean {
  const syntax = code.replace(COMMENT_OR_STRING, ' ');
  return !TYPESCRIPT_SYNTAX.test(syntax) && Object.values(CSHARP_SYNTAX).some((pattern) => pattern.test(syntax));
}

const POINTER = 'This looks like C#. To run it, save it in a .cs file on your computer and use this command:';

export const formatCSharpPointer = (args: string): string => `${POINTER} \`${formatPackageCommand(args)} --watch\`.`;

export const isCSharpPointer = ({ sentence }: CodeError): boolean => sentence.startsWith(POINTER);
