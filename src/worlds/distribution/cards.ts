export { markJob } from './picture/jobMarks.ts';
