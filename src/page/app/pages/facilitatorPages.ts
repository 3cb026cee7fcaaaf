// The pages for leading a workshop. They load together.
export { default as NotesPage } from '../../features/presenter/NotesPage.tsx';
export { default as RunSheetPage } from './run-sheet/RunSheetPage.tsx';
