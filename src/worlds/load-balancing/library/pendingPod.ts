import { distributionScenario } from './define.ts';

export const pendingPod = distributionScenario('pending-pod', {
  title: 'One large Kubernetes pod',
  watch: 'Watch each node’s free CPUs when pod 8 arrives.',
  // The question describes this moment: seven small pods run, and pod 8 comes next.
  opensAtMs: 7_500,
  untilMs: 30_000,
  parameters: {
    workers: 3,
    nodeCpus: 4,
    videoCpus: 4,
    arrivalRatePerSecond: 1,
    processingMs: 6_500,
    bigJobEvery: 8,
    bigJobFactor: 1,
  },
  script: [{ atMs: 9_000, do: 'set', parameter: 'bigJobEvery', value: 0 }],
  compare: {
    first: { label: 'Spread', parameters: { nodeScoring: 'leastAllocated' } },
    second: { label: 'Pack', parameters: { nodeScoring: 'mostAllocated' } },
  },
  actions: ['jobs', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'longestWaitMs', min: 10_000 },
  question: 'Small pods use 7 of 12 CPUs, spread over 3 nodes. When does a pod that needs 4 CPUs start?',
  answers: [
    { text: 'Immediately: 5 CPUs are free.' },
    { text: 'As soon as a few small pods have ended.' },
    {
      text: 'Not while small pods keep coming.',
      right: true,
      because:
        'A pod needs all its CPUs on one node, but each new small pod goes to the emptiest node. Packing the small pods together keeps a node free.',
    },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: 30_000, min: 22_000, max: 22_000 },
    { side: 'first', figure: 'wentPending', atMs: 30_000, min: 1, max: 1 },
    { side: 'second', figure: 'wentPending', atMs: 30_000, max: 0 },
  ],
});
