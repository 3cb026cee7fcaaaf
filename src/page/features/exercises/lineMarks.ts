import { type Extension, RangeSet, StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, GutterMarker, gutter } from '@codemirror/view';
import styles from './CodeEditor.module.css';

/** A process that waits in a line, or has stopped there. */
export type LineMark = {
  readonly line: number;
  readonly label: string;
  readonly title: string;
  /** Only `crashed` means that the line itself has failed. */
  readonly status: 'waiting' | 'frozen' | 'killed' | 'exited' | 'crashed';
  /** Shown at the end of the line. */
  readonly note?: string | undefined;
};

/** `caller` is the line that called the function around `line`. */
export type SelectedLine = { readonly line: number | undefined; readonly caller?: number | undefined };

export const setLineMarks = StateEffect.define<readonly LineMark[]>();
export const setSelectedLine = StateEffect.define<SelectedLine | undefined>();

class Badge extends GutterMarker {
  constructor(private readonly mark: LineMark) {
    super();
  }

  override eq(other: Badge): boolean {
    return other.mark.title === this.mark.title;
  }

  override toDOM(): Node {
    const { label, title, status } = this.mark;
    const badge = Object.assign(document.createElement('span'), { className: styles.badge, textContent: label, title });
    badge.dataset.status = status;
    return badge;
  }
}

const field = StateField.define<readonly LineMark[]>({
  create: () => [],
  update: (marks, { effects }) => effects.findLast((effect) => effect.is(setLineMarks))?.value ?? marks,
});

const selectedLine = StateField.define<SelectedLine | undefined>({
  create: () => undefined,
  update: (line, { effects }) =>
    effects.reduce((last, effect) => (effect.is(setSelectedLine) ? effect.value : last), line),
  provide: (self) =>
    EditorView.decorations.compute([self, 'doc'], (state) => {
      const { line, caller } = state.field(self) ?? {};
      function decorate(number: number | undefined, attribute: string) {
        if (number === undefined || number < 1 || number > state.doc.lines) return [];
        const decoration = Decoration.line({ class: styles.selectedLine!, attributes: { [attribute]: '' } });
        return [decoration.range(state.doc.line(number).from)];
      }
      return Decoration.set([...decorate(line, 'data-selected'), ...decorate(caller, 'data-caller')], true);
    }),
});

const place = (marks: readonly LineMark[], doc: Text) =>
  marks.filter(({ line }) => line >= 1 && line <= doc.lines).map((mark) => ({ mark, from: doc.line(mark.line).from }));

export const lineMarks: Extension = [
  field,
  selectedLine,
  gutter({
    class: styles.badges!,
    markers: ({ state }) =>
      RangeSet.of(
        place(state.field(field), state.doc).map(({ mark, from }) => new Badge(mark).range(from)),
        true,
      ),
  }),
  EditorView.decorations.compute([field, 'doc'], (state) =>
    Decoration.set(
      place(state.field(field), state.doc)
        .filter(({ mark }) => mark.note !== undefined)
        .map(({ mark, from }) =>
          Decoration.line({
            class: styles.stoppedLine!,
            attributes: { 'data-status': mark.status, 'data-note': mark.note! },
          }).range(from),
        ),
      true,
    ),
  ),
];
