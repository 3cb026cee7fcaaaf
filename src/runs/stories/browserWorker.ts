import { draftStory } from './draftStory.ts';
import type { StoryRequest } from './storyRequest.ts';

/** Handles the one message of a story's Web Worker. */
export const handleMessage = (request: StoryRequest): void => self.postMessage(draftStory(request));
