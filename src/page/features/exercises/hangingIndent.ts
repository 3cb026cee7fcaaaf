import { Decoration, EditorView } from '@codemirror/view';
import styles from './CodeEditor.module.css';

const indentation = Decoration.mark({ class: styles.indentation! });
const tabs = Decoration.mark({ class: styles.tabs! });

/**
 * Continues a wrapped line to the right of its indentation. In read-only code, padding replaces the indentation, so that
 * `--indent-scale` can reduce it. Editable code keeps its spaces for the cursor.
 */
export const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc, readOnly }) => {
  const lines = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1));
  const decorations = lines.flatMap(({ from, text }) => {
    const [whitespace] = /^[ \t]*/.exec(text)!;
    const columns = whitespace.replaceAll('\t', '    ').length;
    const attributes = { style: `--columns: ${columns}` };
    const line = Decoration.line({ class: readOnly ? styles.scaled! : styles.hanging!, attributes }).range(from);
    const to = from + whitespace.length;
    if (readOnly && columns > 0) return [line, indentation.range(from, to)];
    return whitespace.includes('\t') ? [line, tabs.range(from, to)] : [line];
  });
  return Decoration.set(decorations);
});
