/** The jobs whose ids occur more than once, as a subject and its verb: "no job is", "job 3 is" or "2 jobs are". */
export function formatRepeatedJobs(ids: readonly number[]): string {
  const repeated = [...new Set(ids.filter((id, index) => ids.indexOf(id) < index))];
  if (repeated.length === 0) return 'no job is';
  return repeated.length === 1 ? `job ${repeated[0]} is` : `${repeated.length} jobs are`;
}
