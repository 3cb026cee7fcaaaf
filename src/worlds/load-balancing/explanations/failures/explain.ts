/** The last sentence of an explanation, after one in which the workers fell behind. */
export function explainCongestion(harmId: string): string {
  if (harmId === 'gaveUp') return 'Answers took so long that clients gave up.';
  if (harmId === 'refused') return 'With no room left, the load balancer rejected new jobs.';
  if (harmId === 'takenOut') return 'A worker didn’t answer pings in time, so the load balancer stopped using it.';
  return harmId === 'openJobs' ? 'That made unfinished jobs pile up.' : 'That kept jobs waiting.';
}
