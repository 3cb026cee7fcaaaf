import { bareScenario } from './define.ts';

const servers = 5;

export const elect = bareScenario('elect', {
  title: 'Five servers, no leader',
  watch: 'Watch the rings.',
  parameters: { servers, clients: 0 },
  untilMs: 1_000,
  opensAtMs: 0,
  shownWhen: { figure: 'leadersNow', min: 1 },
  question: 'Five servers start at the same time, without a leader. Which one becomes the leader?',
  answers: [
    {
      text: 'The first one to time out.',
      right: true,
      because:
        'Each server waits for a random time. The first one to time out asks the others for votes. If it gets a majority, it becomes the leader, and its heartbeats reset the others’ election timeouts.',
    },
    { text: 'The server with the lowest number.' },
    { text: 'All of them, one after the other.' },
  ],
  expects: [
    { figure: 'leader', atMs: 140, max: 0 },
    { figure: 'termsLed', atMs: 400, min: 1 },
    { figure: 'leadersNow', atMs: 1_000, min: 1, max: 1 },
    { promise: 'electionSafety', is: 'kept' },
  ],
});
