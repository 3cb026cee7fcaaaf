import type { FixTexts } from '../../../failures/failureTexts.ts';

/** The fixes that the simulation has no setting for. */
export const procedures = {
  'remove-stalls': {
    name: 'Remove the cause of the stalls',
    steps: 'Give the leader enough CPU. If you run the control plane yourself, check etcd’s disk.',
    price: 'With a managed API server, you can change only your own side.',
  },
  'stop-one-leader': {
    name: 'Stop one of the two, and copy its data',
    steps: 'Do so before you repair the network, because rejoining can erase what it wrote.',
    price: 'Its writes since the split have to be merged by hand.',
    canLoseData: true,
  },
  'repair-clock': {
    name: 'Repair the clock, and alert on drift',
    steps: 'Stop the instance on that host first, because setting the clock is a jump too.',
    price: 'It makes an overlap rare, not harmless.',
  },
  'durable-locks': {
    name: 'Keep the locks in a replicated, durable store',
    price: 'Each grant waits for a majority.',
  },
  'several-zones': {
    name: 'Run stateless parts, such as a load balancer, in several zones',
    price: 'Clients need a way to reach the other instance.',
  },
  'repair-lock-service': {
    name: 'Repair the lock service or the way to it',
    steps: 'Don’t turn the election off while more than one instance runs.',
    price: 'With a managed service, you can only wait.',
  },
  'step-down-on-stall': {
    name: 'Step down when the work stalls, and alert on progress',
    steps: 'Until you have that, restart the leader. Deleting its lease doesn’t stop it.',
    price: 'If all instances share the fault, the lead only moves around.',
  },
} as const satisfies FixTexts;
