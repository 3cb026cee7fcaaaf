import { formatMsInWords } from '#common/format/duration.ts';
import { crashLeader, leaderElectionScenario } from './define.ts';

const restartAtMs = 15_000;
const script = crashLeader(restartAtMs);

export const noStandby = leaderElectionScenario('no-standby', {
  title: 'One coordinator',
  watch: 'Watch the number of jobs to assign.',
  parameters: { strategy: 'static', coordinators: 1 },
  script,
  untilMs: 22_000,
  headline: 'jobs',
  shownWhen: { after: 'crash', figure: 'jobsWaiting', min: 5 },
  question: 'The only coordinator has crashed, but the workers are healthy. What happens to the jobs?',
  answers: [
    {
      text: 'They all stop.',
      right: true,
      because: `Nobody else may assign jobs. They pile up until someone restarts coordinator 1 at ${formatMsInWords(restartAtMs)}. The workers have nothing to do.`,
    },
    { text: 'They go on: workers help themselves.' },
    { text: 'About half of them get done.' },
  ],
  expects: [
    { figure: 'completions', atMs: 6_000, min: 1, max: 2 },
    { figure: 'completions', atMs: restartAtMs, min: 1, max: 2 },
    { figure: 'jobsWaiting', atMs: restartAtMs, min: 10, max: 14 },
    { figure: 'completions', atMs: 22_000, min: 8 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
