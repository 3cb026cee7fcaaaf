// What the player shows only during a lesson.

export { LessonEditor } from '../authoring/lessons/LessonEditor.tsx';
export { CustomLesson } from './lesson/CustomLesson.tsx';
export { Workshop } from './lesson/Workshop.tsx';
