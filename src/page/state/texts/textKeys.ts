/* A text's key is the prefix of its storage keys, which end in `.code`, `.versions` and `.unsaved`. */

export const RULE_PREFIX = 'lockstep.rule.';
const GUESS_PREFIX = 'lockstep.guess.';
export const LESSON_PREFIX = 'lockstep.lesson.';
export const STORY_PREFIX = 'lockstep.story.';

export const getProgramTextKey = (programId: string): string => `lockstep.build.${programId}`;
/** The key itself holds the exercise's results. */
export const getRuleKey = (exerciseId: string): string => RULE_PREFIX + exerciseId;
export const getLessonTextKey = (lessonKey: string): string => LESSON_PREFIX + lessonKey;

/** A written answer. */
export const getGuessKey = (fieldId: string): string => GUESS_PREFIX + fieldId;

/** Where the current text is stored. A written answer has nothing else under its key, so it needs no ending. */
export const getCodeKey = (textKey: string): string => (textKey.startsWith(GUESS_PREFIX) ? textKey : `${textKey}.code`);

/** Undefined if the storage key isn't part of a text. */
export const findTextKey = (storageKey: string): string | undefined =>
  /^(lockstep\.(?:build|rule|lesson|story|guess)\..+)\.(?:code|versions|unsaved)$/s.exec(storageKey)?.[1];
