import { type Completion, type CompletionSource, ifNotIn } from '@codemirror/autocomplete';
import type { ApiEntry } from './protocol.ts';

/** The syntax nodes in which the user writes prose or invents a name. */
const FREE_TEXT = ['LineComment', 'BlockComment', 'String', 'TemplateString', 'VariableDefinition'];

function toCompletion({ signature, sentence }: ApiEntry): Completion {
  const label = signature.replace(/[([].*/, '');
  return { label, detail: signature.slice(label.length), info: sentence };
}

/** The user names the variables, so an unknown one gets the fields of all values: `e.` offers `name`. */
function listMembers(completions: readonly Completion[], owner: string): readonly Completion[] {
  const own = completions.filter(({ label }) => label.startsWith(`${owner}.`));
  const fields = completions.filter(({ label, detail }) => label.includes('.') && detail === '');
  const isUnknownVariable = own.length === 0 && /^[a-z]/.test(owner) && !(owner in globalThis);
  return (isUnknownVariable ? fields : own).map((member) => ({ ...member, label: member.label.split('.')[1]! }));
}

/** Only prefixes match. With fuzzy matching, Enter after `else` would write `queue.release`. */
const listNames = (completions: readonly Completion[], typed: string): readonly Completion[] =>
  completions.filter(({ label, detail }) =>
    detail === '' ? !label.includes('.') && label.startsWith(typed) : `.${label}`.includes(`.${typed}`),
  );

/** Completes an API's calls and fields, each with its parameters and its description. */
export function completeApi(api: readonly ApiEntry[]): CompletionSource {
  const completions = api.map(toCompletion);
  return ifNotIn(FREE_TEXT, (context) => {
    const path = (context.matchBefore(/[\w$.?]+/)?.text ?? '').split(/\??\./);
    const typed = path.at(-1)!;
    const owner = path.at(-2);
    if (owner === undefined && typed === '' && !context.explicit) return null;
    const options = owner === undefined ? listNames(completions, typed) : listMembers(completions, owner);
    return { from: context.pos - typed.length, options };
  });
}
