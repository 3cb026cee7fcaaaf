/* A text's key is the prefix of its storage keys, which end in `.code`, `.versions` and `.unsaved`. */

export const RULE_PREFIX = 'lockstep.rule.';
export const LESSON_PREFIX = 'lockstep.lesson.';

export const getProgramTextKey = (programId: string): string => `lockstep.build.${programId}`;
/** The key itself holds the exercise's results. */
export const getRuleKey = (exerciseId: string): string => RULE_PREFIX + exerciseId;
export const getLessonTextKey = (lessonKey: string): string => LESSON_PREFIX + lessonKey;

/** Undefined if the storage key isn't part of a text. */
export const findTextKey = (storageKey: string): string | undefined =>
  /^(lockstep\.(?:build|rule|lesson)\..+)\.(?:code|versions|unsaved)$/s.exec(storageKey)?.[1];
