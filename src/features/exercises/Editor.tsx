import { autocompletion, closeBrackets, closeBracketsKeymap, completeFromList } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, StreamLanguage, syntaxHighlighting } from '@codemirror/language';
import { csharp } from '@codemirror/legacy-modes/mode/clike';
import { Annotation, Compartment, EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { useEffect, useEffectEvent, useRef } from 'react';
import styles from './Editor.module.css';

export type EditorProps = {
  readonly label: string;
  readonly value: string;
  readonly language: 'typescript' | 'csharp';
  /** Hears what somebody typed, and what stood there before. Without it the code is there to read and copy. */
  readonly onChange?: (value: string, before: string) => void;
  /** What it completes, beside the language. */
  readonly words?: readonly string[];
  /** The line with the mistake, from 1. */
  readonly badLine?: number | undefined;
};

const colours = syntaxHighlighting(
  HighlightStyle.define([
    { tag: [tags.keyword, tags.modifier, tags.operatorKeyword], color: 'var(--state-duplicate-text)' },
    { tag: [tags.typeName, tags.className], color: 'var(--state-active-text)' },
    { tag: [tags.number, tags.bool, tags.null, tags.string], color: 'var(--state-suspect-text)' },
    { tag: tags.comment, color: 'var(--ink-soft)' },
  ]),
);

const setBadLine = StateEffect.define<number | undefined>();
const badLineMark = Decoration.line({ class: styles.bad! });
const badLineField = StateField.define({
  create: () => Decoration.none,
  update(marks, transaction) {
    let next = marks.map(transaction.changes);
    for (const effect of transaction.effects) {
      if (!effect.is(setBadLine)) continue;
      const isThere = effect.value !== undefined && effect.value <= transaction.state.doc.lines;
      next = isThere
        ? Decoration.set([badLineMark.range(transaction.state.doc.line(effect.value!).from)])
        : Decoration.none;
    }
    return next;
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** A change that nobody typed here. */
const isGiven = Annotation.define<true>();

const languages: { readonly [language in EditorProps['language']]: Extension } = {
  typescript: javascript({ typescript: true }),
  csharp: StreamLanguage.define(csharp),
};

/** A few lines of code to write, or to read. Tab leaves it, as it leaves every field. */
export default function Editor({ label, value, language, onChange, words = [], badLine }: EditorProps) {
  const place = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const named = useRef(new Compartment());
  const isReadOnly = onChange === undefined;

  const onTyped = useEffectEvent((next: string, previous: string) => onChange?.(next, previous));
  // Read only when the editor is created: creating it again would lose the cursor and the undo history.
  const getInitialContent = useEffectEvent(() => ({ doc: value, completions: words }));

  useEffect(() => {
    const { doc, completions } = getInitialContent();
    const complete = autocompletion({
      override: [completeFromList(completions.map((word) => ({ label: word })))],
      icons: false,
    });
    const writing: Extension = isReadOnly
      ? [EditorState.readOnly.of(true)]
      : [
          history(),
          closeBrackets(),
          complete,
          lineNumbers(),
          badLineField,
          keymap.of([...closeBracketsKeymap, ...historyKeymap, ...defaultKeymap]),
        ];
    const made = new EditorView({
      parent: place.current!,
      state: EditorState.create({
        doc,
        extensions: [
          writing,
          languages[language],
          colours,
          bracketMatching(),
          EditorView.lineWrapping,
          named.current.of([]),
          EditorView.updateListener.of((update) => {
            const isTyped = update.docChanged && !update.transactions.some((one) => one.annotation(isGiven));
            if (isTyped) onTyped(update.state.doc.toString(), update.startState.doc.toString());
          }),
        ],
      }),
    });
    view.current = made;
    return () => made.destroy();
  }, [language, isReadOnly]);

  useEffect(() => {
    view.current?.dispatch({
      effects: named.current.reconfigure(EditorView.contentAttributes.of({ 'aria-label': label })),
    });
  }, [label]);

  // Another text than the one that was typed: the solution was taken over, the sliders moved, or another tab wrote.
  useEffect(() => {
    const made = view.current;
    if (made === undefined || made.state.doc.toString() === value) return;
    made.dispatch({ changes: { from: 0, to: made.state.doc.length, insert: value }, annotations: isGiven.of(true) });
  }, [value]);

  useEffect(() => {
    if (!isReadOnly) view.current?.dispatch({ effects: setBadLine.of(badLine) });
  }, [badLine, isReadOnly]);

  return <div ref={place} className={styles.editor} />;
}
