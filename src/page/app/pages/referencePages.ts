// The reference pages that need no world. They load together.
export { default as CloudPage } from './CloudPage.tsx';
export { default as ConceptsPage } from './ConceptsPage.tsx';
export { default as CSharpPage } from './CSharpPage.tsx';
export { default as EtcdLabPage } from './lab/EtcdLabPage.tsx';
export { default as ReadingPage } from './ReadingPage.tsx';
