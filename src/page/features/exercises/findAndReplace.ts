import { search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';

/** The other bindings need multiple selections, or take a shortcut from the browser. */
const KEYS = ['Mod-f', 'F3', 'Mod-g', 'Escape'];

/** CodeMirror's own panel, with our labels. `CodeEditor.module.css` gives it our look. */
export const findAndReplace: Extension = [
  search({ top: true, literal: true }),
  keymap.of(searchKeymap.filter(({ key }) => KEYS.includes(key!))),
  EditorState.phrases.of({
    Replace: 'Replace with',
    next: 'Next',
    previous: 'Previous',
    'match case': 'Match case',
    'by word': 'Whole word',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close',
    Diagnostics: 'Problems',
    'No diagnostics': 'No problems found',
  }),
];
