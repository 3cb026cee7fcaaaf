/** 7 for the timer `wait:7`. */
export const parseTimerId = (name: string): number => Number(name.split(':')[1]);
