import { Decoration, EditorView } from '@codemirror/view';
import styles from './CodeEditor.module.css';

const indentation = Decoration.mark({ class: styles.indentation! });

/** Continues a wrapped line to the right of its indentation, whose width `--indent-scale` can reduce. */
export const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const lines = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1));
  const decorations = lines.flatMap(({ from, text }) => {
    const [whitespace] = /^[ \t]*/.exec(text)!;
    const columns = whitespace.replaceAll('\t', '    ').length;
    const line = Decoration.line({ class: styles.hanging!, attributes: { style: `--columns: ${columns}` } }).range(
      from,
    );
    return columns === 0 ? [line] : [line, indentation.range(from, from + whitespace.length)];
  });
  return Decoration.set(decorations);
});
