export { processNotes } from './explanations/processNotes.ts';
export { stepRules } from './explanations/stepRules.ts';
export { jobTracing } from './picture/jobTracing.ts';
