/* The fields of `history.state` that stories use. This file imports nothing, so a page can link to a story without loading the player. */

export const EDITOR_STATE_KEY = 'storyEditor';
export const STORY_STATE_KEY = 'story';
