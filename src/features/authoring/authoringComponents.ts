// What the player shows only to an author.

export { QuestionDialog } from './QuestionDialog.tsx';
export { RemarkEditor } from './RemarkEditor.tsx';
