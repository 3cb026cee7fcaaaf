import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import styles from './CodeEditor.module.css';

export type LineWarning = { readonly sentence: string; readonly line?: number | undefined };

export const setLineWarnings = StateEffect.define<readonly LineWarning[]>();

class Note extends WidgetType {
  constructor(private readonly sentence: string) {
    super();
  }

  override toDOM(): HTMLElement {
    const note = document.createElement('div');
    note.className = styles.warning!;
    note.textContent = this.sentence.replaceAll('`', '');
    return note;
  }
}

/** Shows each warning below its line. */
export const lineWarnings = StateField.define({
  create: () => Decoration.none,
  update(notes, { effects, changes, newDoc }) {
    const warnings = effects.findLast((effect) => effect.is(setLineWarnings))?.value;
    if (warnings === undefined) return notes.map(changes);
    const toNote = ({ sentence, line }: LineWarning) => {
      const { to } = newDoc.line(Math.min(line || 1, newDoc.lines));
      return Decoration.widget({ widget: new Note(sentence), block: true, side: 1 }).range(to);
    };
    return Decoration.set(warnings.map(toNote), true);
  },
  provide: (field) => EditorView.decorations.from(field),
});
