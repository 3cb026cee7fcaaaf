// What the player shows only on a projector.

export { PlaygroundProjector } from './PlaygroundProjector.tsx';
export { ProjectorHost, ProjectorLesson } from './ProjectorHost.tsx';
export { ProjectorMenu } from './ProjectorMenu.tsx';
