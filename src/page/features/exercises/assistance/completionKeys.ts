import {
  closeCompletion,
  currentCompletions,
  selectedCompletion,
  selectedCompletionIndex,
} from '@codemirror/autocomplete';
import { type EditorState, type Extension, Prec } from '@codemirror/state';
import { keymap } from '@codemirror/view';

/** The word before the cursor is on the list, and the user hasn't moved on to another entry. */
function isWordComplete(state: EditorState): boolean {
  const { head } = state.selection.main;
  const [word] = /[\w$]*$/.exec(state.sliceDoc(state.doc.lineAt(head).from, head))!;
  const candidates = selectedCompletionIndex(state) === 0 ? currentCompletions(state) : [selectedCompletion(state)];
  return candidates.some((completion) => completion?.label === word);
}

/** After a complete word, Enter closes the list and starts a line. It must precede `autocompletion`, to go first. */
export const newlineAfterCompleteWord: Extension = Prec.highest(
  keymap.of([
    {
      key: 'Enter',
      run(view) {
        if (isWordComplete(view.state)) closeCompletion(view);
        return false;
      },
    },
  ]),
);
