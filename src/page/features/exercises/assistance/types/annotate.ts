import ts from '@typescript/typescript6';

/** A copy of the code that only the checker sees, and the mapping between their offsets. */
export type Annotated = { readonly text: string; toText(at: number): number; toCode(at: number): number };

type Insertion = { readonly at: number; readonly text: string };

export const API_MODULE = 'lockstep-api';

/** A helper's parameter with one of these names has that type, if the program's API has it. */
const TYPE_BY_NAME = new Map([
  ['job', 'Job'],
  ['request', 'Request'],
]);

export function listNodes(root: ts.Node, nodes: ts.Node[] = []): ts.Node[] {
  nodes.push(root);
  root.forEachChild((child) => void listNodes(child, nodes));
  return nodes;
}

/** `export function entry`, `const entry = …` or the default export. */
function isEntry(owner: ts.SignatureDeclaration, entry: string): boolean {
  const isTopLevel = ts.findAncestor(owner.parent, ts.isFunctionLike) === undefined;
  const isDefault =
    ts.isExportAssignment(owner.parent) || ts.getCombinedModifierFlags(owner) & ts.ModifierFlags.Default;
  return isTopLevel && (Boolean(isDefault) || ts.getNameOfDeclaration(owner)?.getText() === entry);
}

function insertType(parameter: ts.ParameterDeclaration, type: string, code: string): readonly Insertion[] {
  const at = (parameter.questionToken ?? parameter.name).end;
  const text = `: import('${API_MODULE}').${type}`;
  // `clients => …` has no parentheses.
  const isBare = code[parameter.parent.parameters.pos - 1] !== '(';
  if (!isBare) return [{ at, text }];
  return [
    { at: parameter.getStart(), text: '(' },
    { at, text: `${text})` },
  ];
}

/** Gives a program's parameters the types that its starter leaves out. */
export function annotate(code: string, entry: string, declarations: string): Annotated {
  const file = ts.createSourceFile('code.ts', code, ts.ScriptTarget.Latest, true);
  function findType(parameter: ts.ParameterDeclaration): string | undefined {
    const owner = parameter.parent;
    if (isEntry(owner, entry)) return owner.parameters[0] === parameter ? 'Clients' : undefined;
    return ts.isFunctionDeclaration(owner) ? TYPE_BY_NAME.get(parameter.name.getText()) : undefined;
  }
  const insertions = listNodes(file)
    .filter(ts.isParameter)
    .filter(({ type, dotDotDotToken }) => !type && !dotDotDotToken)
    .flatMap((parameter) => {
      const type = findType(parameter);
      return type && declarations.includes(`export interface ${type} `) ? insertType(parameter, type, code) : [];
    })
    .sort((a, b) => a.at - b.at);
  return {
    text: insertions.reduceRight((all, { at, text }) => all.slice(0, at) + text + all.slice(at), code),
    toText: (position) => insertions.reduce((sum, { at, text }) => (at < position ? sum + text.length : sum), position),
    toCode: (position) =>
      insertions.reduce((rest, { at, text }) => (rest > at ? Math.max(at, rest - text.length) : rest), position),
  };
}
