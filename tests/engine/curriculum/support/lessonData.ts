import { workshops } from './workshops.ts';

/** Each workshop with its table of terms and its challenge. */
export const lessonData = workshops.map(({ lesson, content }) => ({
  lesson,
  names: content.names?.pairs ?? [],
  challenge: content.challenge!,
}));
